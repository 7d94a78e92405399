/** Changes of sessions and of the service get a verdict about what they really do, and a report that shows it. */
// runner: alone
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { temporaryFile } from '../../support/folders.js'
import { kept } from '../../support/output.js'

async function check(t: ExecutionContext, ...args: string[]) {
  t.timeout(300_000)
  const output = kept()
  const code = await checkWith(engine, [...args, '--workers', '1'], output, new AbortController().signal)
  return { code, text: output.text().replaceAll(/\s+/g, ' ') }
}

/** Checks a variant with the given fields in one model. */
function checkVariant(t: ExecutionContext, model: string, fields: string, ...flags: string[]) {
  const source = `import { named } from 'zoospec/spec/notation/named'
    import { failing, serveWrite } from 'zoospec/spec/service/serve-requests'
    import { standardSubmodels } from 'zoospec/spec/service/standard-service'
    import { bring, chain, patch, provide } from 'zoospec/variant'
    const { does, when } = named()
    export const variant = { id: 'mine', title: 'a change', forbidden: [], bounds: {}, ${fields} }`
  return check(
    t,
    '--variant',
    temporaryFile(t, 'mine.mjs', source),
    '--model',
    model,
    '--no-beyond',
    ...flags,
  )
}

const onDisconnect = (
  action: string,
  replaces: string,
) => `replaces: [${replaces}], machines: { session: chain(
  bring({ actions: { mine: does(${action}) } }),
  patch({ states: { attached: { on: { DISCONNECT: { actions: ['detach', 'mine'] } } } } })) }`

const shortens = `({ timeOut, expiresAt, settings: { minSessionTimeout: least, tickTime } }) => {
  const cut = Math.floor((timeOut - least) / tickTime) * tickTime
  return { timeOut: timeOut - cut, expiresAt: expiresAt - cut }
}`

test.serial(
  'a shorter timeout after a lost connection keeps the rules of a session, but breaks a lease',
  async (t) => {
    const fields = onDisconnect(shortens, "'SESSION-46'")
    t.is((await checkVariant(t, 'session', fields)).code, 0)
    t.regex((await checkVariant(t, 'lease', fields)).text, /violated, SESSION-85/)
  },
)

test.serial('an action that alters nothing is not exercised', async (t) => {
  const { code, text } = await checkVariant(t, 'session', onDisconnect('() => ({})', ''), '--sessions', '1')
  t.is(code, 3)
  t.regex(text, /verdict on mine: not exercised/)
})

test.serial('DISCONNECT has the time', async (t) => {
  const restarts = '({ timeOut }, { now }) => ({ expiresAt: now + timeOut + 2000 - (now + timeOut) % 2000 })'
  const { text } = await checkVariant(
    t,
    'session',
    onDisconnect(restarts, "'SESSION-30', 'SESSION-46'"),
    '--sessions',
    '1',
  )
  t.regex(text, /with another deadline .* deadline \d+, not \d+.*verdict on mine: holds/)
})

test.serial('a step that violates a rule is not also reported as a mere difference', async (t) => {
  const { text } = await checkVariant(
    t,
    'session',
    'machines: { session: provide({ guards: { isOverdue: () => true } }) }',
  )
  t.regex(text, /SESSION-83 is violated/)
  t.notRegex(text, /violates no rule|replaces/)
})

test.serial('the advice on replaces says if its search ended early', async (t) => {
  const keeps =
    "machines: { session: patch({ states: { attached: { on: { RENEW: { '#2': { target: 'attached', actions: ['refuse'] } } } } } }) }"
  const { text } = await checkVariant(t, 'session', keeps, '--sessions', '3', '--connections', '3')
  t.regex(text, /add replaces: \['SESSION-41'\] to the variant. The search .* ended after 20,000 states/)
})

/** The service counts its writes in a variable, and refuses all but the first. */
const counting = (invariant: string) => `replaces: ['ONCE-1'],
  machines: { service: chain(patch({ context: { writers: new Set() } }), provide({ actions: { serveWrite: does((service, event) => {
    const served = serveWrite(service, event, standardSubmodels)
    return { ...served, writers: new Set([...service.writers, service.connections.get(event.connection).session]) }
  }) } })) },
  invariants: [{ model: 'service', rule: 'ONCE-2', name: 'few sessions write', broken: ({ writers }) => (${invariant} ? 'too many' : null) }]`

test.serial('a variable of the service lasts from step to step', async (t) => {
  const bounds = ['--sessions', '2', '--requests', '2']
  for (const scenes of [[], ['--no-scenes']]) {
    const { text } = await checkVariant(t, 'service', counting('writers.size > 1'), ...bounds, ...scenes)
    t.regex(text, /writers .*\[[12], [12]\].*violated, ONCE-2/)
  }
  t.is(
    (
      await checkVariant(
        t,
        'service',
        counting('writers.size > 1'),
        '--sessions',
        '1',
        '--requests',
        '1',
        '--no-scenes',
      )
    ).code,
    0,
  )
})

test.serial('the example of an excused difference shows the znodes that the request finds', async (t) => {
  const refuses = `replaces: ['ONCE-1'], machines: { service: provide({ actions: { serveWrite: does((service, event) =>
    service.connections.get(event.connection).waiting[0].request.op === 'delete'
      ? failing(-127, 'ONCE-1')(service, event) : serveWrite(service, event, standardSubmodels)) } }) }`
  const { text } = await checkVariant(
    t,
    'service',
    refuses,
    '--sessions',
    '1',
    '--requests',
    '1',
    '--no-scenes',
  )
  t.regex(text, /excused ONCE-1: .*Example: delete [^,]*, on \//)
})

test.serial('by default, a server crashes during a procedure', async (t) => {
  const steps =
    'members 1 2 3\nstop 3\nwipe 3\nwait until 1 2 have a leader\nstart 3 with 1 2 3\nwait until 3 serves\n'
  const file = temporaryFile(t, 'wipe.txt', steps)
  t.deepEqual(
    [(await check(t, '--model', file)).code, (await check(t, '--model', file, '--bounds', 'crashes=0')).code],
    [1, 0],
  )
})

test.serial("a user's model lists its undecided rules, and its large values are shortened", async (t) => {
  const source = `const below = (rule, limit) => ({ rule, name: 'small', broken: (n) => (n < limit ? null : '7'.repeat(5000)) })
    export const model = { name: 'two', processes: [], initial: () => [0], actions: (n) => (n < 4 ? ['add'] : []), next: (n) => n + 1,
      mayEnd: () => true, invariants: [below('ONE-1', 2), below('TWO-1', 3)], tell: () => ({ text: 'adds' }),
      show: (n) => ({ list: Array(2000).fill(n).join(' ') }) }`
  const file = temporaryFile(t, 'two.mjs', source)
  const { text } = await check(t, '--model', file)
  t.regex(text, /undecided TWO-1: .*--max-violations/)
  t.true(text.length < 5000)
  t.regex((await check(t, '--model', file, '--max-violations', '2')).text, /TWO-1 is violated/)
})
