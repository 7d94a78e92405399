/** A recipe of one's own: the example holds, and mistakes in its file are refused before a check starts. */
// runner: alone, large
import { pathToFileURL } from 'node:url'
import test from 'ava'
import { type AnyStateMachine, createMachine } from 'xstate'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { add } from '../../../spec/variants/patch.js'
import { refusalOf } from '../../../src/check/variants/refused-changes.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { engine } from '../../../src/check/io/engine.js'
import { loadModel } from '../../../src/check/io/model-file.js'
import { ownRecipeModel } from '../../../src/check/models/recipes/own-recipe.js'
import { asks } from '../../../spec/recipes/request.js'
import { runCli } from '../../support/cli.js'
import { temporaryFile } from '../../support/folders.js'
import { kept } from '../../support/output.js'
import { explore } from './explore-model.js'

const { recipe } = (await import(pathToFileURL('docs/examples/own-lock.js').href)) as {
  readonly recipe: object
}

test('the example holds', async (t) => {
  const model = await loadModel({ model: 'docs/examples/own-lock.js', bounds: { calls: 1 } })
  t.is((await explore(model)).verdict, 'holds')
})

test('bounds, calls and fields that make no sense are refused', (t) => {
  const refused = (own: object, bounds: object, message: RegExp) =>
    t.throws(() => ownRecipeModel('my.js', { ...recipe, ...own }, bounds as never), { message })
  refused({}, { clients: 0 }, /^my\.js: the bound clients is a number from 1, not 0$/)
  refused({}, { ends: 'two' }, /the bound ends is a number from 0, not two/)
  refused({}, { cleints: 3 }, /no bound cleints; did you mean clients\?/)
  refused({ calls: { LOKC: 'wants the lock' } }, {}, /no state takes the call LOKC; did you mean LOCK\?/)
  refused({ allways: {} }, {}, /a recipe has no allways; did you mean always\?/)
})

test('waiting for a change without an earlier read is an error', async (t) => {
  const machine = createMachine({
    id: 'hasty',
    initial: 'idle',
    states: {
      idle: { on: { GO: 'syncing' } },
      syncing: { meta: asks({ sync: '/' }), on: { DONE: 'waiting' } },
      waiting: { meta: asks('change'), on: { CHANGED: 'idle' } },
    },
  })
  const { violations } = await explore(
    ownRecipeModel('my.js', { machine, calls: { GO: 'begins' }, always: { 'all is well': () => true } }, {}),
  )
  t.regex(violations[0]!.violation.found, /waiting waits for a change .* but syncing read nothing/)
})

test('a recipe has bounds for its verdict, as a procedure does in a file of any case', async (t) => {
  const own = await engine.optionsOfFile('docs/examples/own-lock.js')
  t.is(own?.bounds['clients']?.default, 2)
  t.is(await engine.optionsOfFile('docs/examples/lost-update.ts'), undefined)
  const procedure = await engine.optionsOfFile('STEPS.TXT')
  t.is(procedure?.bounds['writes']?.default, 1)
  t.regex(procedure!.assumes!, /has stopped stays off/)
})

test('the verdict on a recipe names its bounds, what they exclude, and the next ones', async (t) => {
  const output = kept()
  const args = ['--model', 'docs/examples/own-lock.js', '--calls', '1', '--verbose']
  t.is(await checkWith(engine, args, output, new AbortController().signal), 0)
  t.regex(output.text(), /^holds: docs\/examples\/own-lock\.js, clients 2, lag 1, calls 1, /)
  t.regex(output.text(), /\n {2}excluded {5}abandoned\n {2}next {9}--clients 3: /)
})

test('a recipe is explored without faults first, so that a plain mistake gets a plain counterexample', async (t) => {
  const check = async (...args: string[]) => {
    const output = kept()
    const code = await checkWith(
      engine,
      ['--verbose', '--model', ...args],
      output,
      new AbortController().signal,
    )
    return [code, output.text()] as const
  }
  const [code, text] = await check('test/check/models/careless-lock.ts')
  t.is(code, 1)
  t.regex(text, /^violated: .*no faults\n/)
  t.regex(text, /\n {2}faults {7}not explored yet: this happens without any/)
  t.notRegex(text, /session of client \d ends|answer is lost/)
  const [safe, whole] = await check('docs/examples/own-lock.js', '--calls', '1')
  t.is(safe, 0)
  t.regex(whole, /\n {2}faults {7}explored first without: holds, \d+ states; then with them/)
})

test('a request where nothing makes it is refused', (t) => {
  const { machine } = recipe as { readonly machine: AnyStateMachine }
  const asks = { asks: { getChildren: '/lock' } }
  const refused = (states: object, message: RegExp) =>
    t.throws(() => ownRecipeModel('my.js', { ...recipe, machine: add({ states } as never)(machine) }, {}), {
      message,
    })
  refused(
    { more: { initial: 'inner', meta: asks, states: { inner: {} } } },
    /more asks, but has inner states/,
  )
  refused({ more: { on: { DONE: { meta: asks } } } }, /more asks in its transition on DONE/)
  const follower = add({ states: { more: { meta: asks } } } as never)(followerMachine)
  t.regex(refusalOf(follower, followerMachine)!, /machine follower: a state has a request/)
})

test('plain actions are not called, keys without an effect get a warning, and --no-faults leaves faults out', (t) => {
  const file = temporaryFile(
    t,
    'reader.mjs',
    `import { createMachine } from 'xstate'
console.log('loaded')
const work = () => { throw new Error('the application does this') }
const machine = createMachine({
  id: 'reader', initial: 'idle', entry: work, output: () => 1,
  states: {
    idle: { title: 'at rest', on: { GO: { target: 'reading', actions: { type: 'work', params: work }, gaurd: 'never' } } },
    reading: { meta: { asks: { getData: '/' } }, exit: 'work', on: { ZNODE: 'idle' } },
  },
}, { actions: { work } })
export const recipe = { machine, calls: { GO: 'begins' } }`,
  )
  const { status, stdout, stderr } = runCli(['check', '--model', file, '--no-faults', '--json'])
  t.is(status, 0, stderr)
  t.like(JSON.parse(stdout), { verdict: 'holds', request: { bounds: { faults: false } } })
  t.deepEqual(stderr.match(/(?<=^warning: .*reader\.mjs: ).*/gm), [
    'reader: the state has `output`, which changes no step',
    'reader.idle: the state has `title`, which changes no step',
    'reader.idle: the transition on GO has `gaurd`, which changes no step; did you mean guard?',
  ])
})
