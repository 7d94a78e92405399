/** A command refuses input that it would ignore, and a user's file can't end it with 0. */
import { join } from 'node:path'
import test from 'ava'
import { loadModel, rejectUnreadBounds } from '../../src/check/io/model-file.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { conformArguments } from '../support/conform-cases.js'
import { runCli } from '../support/cli.js'
import { temporaryFile, temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'
import { smallEngine } from '../support/small-engine.js'

const check = (...args: string[]) => checkWith(smallEngine([]), args, kept(), new AbortController().signal)

test('a variant that ends the process, or never loads, is an error', (t) => {
  for (const text of ['process.exit(0)', 'await new Promise(() => {})']) {
    const { status, stderr } = runCli(['prove', '--variant', temporaryFile(t, 'change.mjs', text)])
    t.is(status, 2, text)
    t.regex(stderr, /ended without a result/)
  }
})

test('a model is refused for a misspelt field, an unread bound, or a recipe beside it', async (t) => {
  const parts =
    'name: 0, processes: [], invariants: [], initial() {}, actions() {}, next() {}, tell() {}, show() {}'
  const load = async (source: string, bounds = {}) => {
    const request = { model: temporaryFile(t, 'own.mjs', `export const model = ${source}`), bounds }
    await loadModel(request)
    await rejectUnreadBounds(request)
  }
  await t.throwsAsync(load(`{ ${parts}, goals: [] }`), { message: /no field goals; did you mean goal\?/ })
  await t.throwsAsync(load(`{ ${parts} }`, { size: 1 }), { message: /reads no bound size/ })
  await t.throwsAsync(load(`({ size }) => ({ ${parts} })`, { sise: 1 }), { message: /reads no bound sise/ })
  await t.throwsAsync(load(`{ ${parts} }, recipe = {}`), { message: /found both/ })
  await t.notThrowsAsync(load(`(all) => ({ ...all, ${parts} })`, { size: 1 }))
  await t.notThrowsAsync(load(`(all) => ({ ${parts}, helper: () => all.size })`, { size: 1 }))
})

test("a folder's variant under another name is refused, unless another variant imports it", async (t) => {
  const source = (name: string) => `import { defineVariant, patch } from 'zoospec/variant'
export const ${name} = defineVariant({ id: 'a', title: 'a', forbidden: [], bounds: {}, machines: { session: patch({}) } })`
  const run = (first: string) =>
    check(
      '--variant',
      temporaryFolder(t, { 'a.mjs': first, 'b.mjs': source('varient') }),
      '--depth',
      '1',
      '--workers',
      '1',
    )
  await t.throwsAsync(run(source('variant')), { message: /b\.mjs: .*found exports varient/ })
  await t.notThrowsAsync(run(`import './b.mjs'\n${source('variant')}`))
})

test('a flag that would do nothing beside --compare is refused', (t) => {
  const folder = temporaryFolder(t)
  const files = ['--waive', '--junit', '--tap', '--html'].map((name) => [name, join(folder, 'file')])
  for (const flags of [['--json'], ['--minutes', '1'], ...files])
    t.throws(() => conformArguments(['1', '--compare', '2', ...flags]), {
      message: `${flags[0]} can't be combined with --compare`,
    })
})

test('check refuses each flag that can have no effect', async (t) => {
  // These paths may contain spaces, so they are inserted after the arguments are split.
  const paths: Record<string, string> = { DIR: temporaryFolder(t), FILE: temporaryFile(t, 'own.mjs', '') }
  const check = (args: string) => {
    const words = args.split(' ').map((word) => paths[word] ?? word)
    return checkWith(smallEngine([]), words, kept(), new AbortController().signal)
  }
  for (const [args, message] of Object.entries({
    '--walk --checkpoint DIR --resume': /with --checkpoint/,
    '--walk --max-memory 500': /with --max-memory/,
    '--walk --guided --workers 2': /^--workers has no effect/,
    '--lease --no-lease': /^--lease has no effect/,
    '--model FILE --raise-bounds --minutes 1': /^--raise-bounds has no effect/,
  }))
    await t.throwsAsync(check(args), { message }, args)
  for (const args of [
    '--checkpoint DIR --resume --max-memory 500 --workers 2 --all',
    '--walk --guided --workers 1',
    '--json --all --verbose --no-beyond',
  ])
    t.is(await check(args), 0, args)
})
