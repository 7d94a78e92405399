/** `zoospec check` on changes that fail, have no effect, or never end: each gets its own verdict. Serial runs share a thread. */
// runner: alone
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { checkWith } from '../../src/cli/check/check-command.js'
import { exitCodeOf } from '../../src/check/engine/verdict.js'
import { UsageError } from '../../src/cli/usage.js'
import { engine } from '../../src/check/io/engine.js'
import { cliPath } from '../support/cli.js'
import { exampleFile } from '../support/example-variant.js'
import { temporaryFile } from '../support/folders.js'
import { kept } from '../support/output.js'
import { atNight } from '../support/skips.js'

/** A variant of a machine, in a file. */
function variantOf(t: ExecutionContext, change: string, machine = 'wire'): string {
  return temporaryFile(
    t,
    'change.ts',
    `import { defineVariant, patch, provide } from 'zoospec/variant'
import { assign } from 'xstate'
export const variant = defineVariant({
  id: 'change', title: 'a change', forbidden: [], bounds: {}, machines: { ${machine}: ${change} },
})\n`,
  )
}

async function run(...args: string[]): Promise<{ readonly code: number; readonly text: string }> {
  const output = kept()
  const code = await checkWith(
    engine,
    [...args, '--workers', '1', '--verbose'],
    output,
    new AbortController().signal,
  )
  return { code, text: output.text() }
}

test.serial('exit codes: a violation outranks a failure, which outranks an inconclusive run', (t) => {
  t.is(exitCodeOf(['holds', 'found nothing']), 0)
  t.is(exitCodeOf(['not exercised', 'unfinished']), 3)
  t.is(exitCodeOf(['holds', 'not exercised']), 0, 'one model that puts a variant to the test is enough')
  t.is(exitCodeOf(['unfinished', 'failed', 'holds']), 2)
  t.is(exitCodeOf(['failed', 'violated', 'unfinished']), 1)
})

test.serial('a run that is cut short does not hold', async (t) => {
  const few = await run('--model', 'tree', '--states', '3')
  t.is(few.code, 3)
  t.regex(few.text, /^unfinished: tree/)
  t.is((await run('--model', 'wire', '--depth', '2')).code, 3)
})

test.serial('goals are checked in every run that completes', async (t) => {
  const never = variantOf(
    t,
    'provide({ guards: { makesQuorumSynced: () => false, makesQuorumWithItself: () => false } })',
    'leader',
  )
  const small = ['--variant', never, '--model', 'ensemble', '--servers', '2', '--crashes', '0']
  const checkpoint = join(never, '../checkpoint')
  for (const more of [[], ['--states', '1000000'], ['--depth', '1000'], ['--checkpoint', checkpoint]]) {
    const { code, text } = await run(...small, ...more)
    t.is(code, 1, more.join(' '))
    t.regex(text, /BROADCAST-85/)
  }
  t.is((await run(...small, '--checkpoint', checkpoint, '--resume')).code, 1)
})

test.serial('a change that changes nothing is not exercised', async (t) => {
  t.is((await run('--variant', variantOf(t, '(machine) => machine'))).code, 3)
  const { code, text } = await run('--variant', variantOf(t, 'patch({})'))
  t.is(code, 3)
  t.regex(text, /^not exercised: wire[^]*no state shows a difference/m)
  t.regex(text, /random walks at these bounds show no difference either/)
})

test.serial('a change that reorders the actions of a step is told that they are atomic', async (t) => {
  const actions = "['loseOldest', 'catchUpWithLog', 'closeConnection']"
  const change = `patch({ states: { broadcast: { on: { DISK_ERROR: { guard: 'hasToLog', target: 'left', actions: ${actions} } } } } })`
  const flags = '--model ensemble --servers 2 --epochs 1 --crashes 0 --errors 1 --no-beyond'.split(' ')
  const { code, text } = await run('--variant', variantOf(t, change, 'follower'), ...flags)
  t.is(code, 3)
  t.regex(text, /reason: .* which are atomic\n {2}add a state between these actions/)
})

test.serial(
  'a changed transition that no model can take is not exercised, even if the rest has run',
  async (t) => {
    const flags = '--model ensemble --epochs 1 --crashes 0 --no-beyond'.split(' ')
    const closes = "{ actions: 'closeConnection' }"
    for (const [states, reason] of [
      [
        `broadcast: { on: { REVALIDATE: ${closes} } }`,
        /reason: follower broadcast: REVALIDATE.*no model sends/,
      ],
      [
        `synchronization: { states: { awaitingUptodate: { on: { PING: ${closes} } } } }`,
        /reason: follower synchronization.awaitingUptodate: PING.*leaders ping only/,
      ],
    ] as const) {
      const file = temporaryFile(
        t,
        'change.mjs',
        `import { chain, patch } from 'zoospec/variant'
      import { variant as batched } from ${JSON.stringify(new URL('../../../docs/examples/batched-acks.ts', import.meta.url).href)}
      const closing = patch({ states: { ${states} } })
      export const variant = { ...batched, machines: { ...batched.machines, follower: chain(batched.machines.follower, closing) } }`,
      )
      const { code, text } = await run('--variant', file, ...flags)
      t.is(code, 3)
      t.regex(text, reason)
    }
  },
)

test.serial('a change that holds at its bounds and breaks at larger ones is violated', async (t) => {
  t.timeout(900_000)
  const change = exampleFile('promise-first')
  const small = ['--variant', change, '--model', 'ensemble', '--crashes', '0', '--workers', '1']
  const output = kept()
  t.is(await checkWith(engine, small, output, new AbortController().signal), 1)
  t.regex(output.text(), /^violated: ensemble with 3 servers, /m)
  t.regex(output.text(), /\nBROADCAST-28 is violated after /)
})

const failing: readonly (readonly [what: string, guard: string, found: RegExp])[] = [
  ['throws', "() => { throw new Error('no such thing') }", /machine wire, \w+ in \w+: Error: no such thing/],
  [
    'changes what it is given',
    '({ context }) => { context.outstanding++; return true }',
    /must not change its arguments/,
  ],
  ['answers later', 'async () => false', /guard hasOutstanding gives a promise, and not true or false/],
  ['forgets to return', '() => { false }', /guard hasOutstanding gives nothing, and not true or false/],
  ['rolls dice', '() => Math.random() < 0.5', /may depend only on its arguments/],
]
for (const [what, guard, found] of failing)
  test.serial(`a guard that ${what} fails, which is no violation`, async (t) => {
    const file = variantOf(t, `provide({ guards: { hasOutstanding: ${guard} } })`)
    const { code, text } = await run('--variant', file)
    t.is(code, 2)
    t.regex(text, /^failed: wire/)
    t.regex(text.replaceAll(/\s+/g, ' '), found)
    t.regex(text, /\n +1 {2}HANDSHAKE/)
  })

test.serial('a guard that remembers what it was asked before fails', async (t) => {
  const guard = `(() => {
    let latest = 0
    return ({ context, event }) =>
      (latest = Math.max(latest, event.epoch)) === event.epoch && event.epoch > context.disk.acceptedEpoch
  })()`
  const file = variantOf(t, `provide({ guards: { isNewEpoch: ${guard} } })`, 'follower')
  const { code, text } = await run('--variant', file, '--model', 'ensemble', '--transactions', '0')
  t.is(code, 2)
  t.regex(text.replaceAll(/\s+/g, ' '), /may depend only on its arguments/)
})

test.serial('a watcher that rolls dice fails too, though its answers are remembered', async (t) => {
  const file = variantOf(t, 'provide({ guards: { succeeds: () => Math.random() < 0.5 } })', 'watcher')
  t.is((await run('--variant', file)).code, 2)
})

test.serial('a variant that changes and asks nothing is refused', async (t) => {
  const file = variantOf(t, 'patch({}) }, ...{ machines: {}')
  await t.throwsAsync(run('--variant', file), {
    message: /changes no machine and has no quorums, invariants or goals/,
  })
})

test.serial('an action that forgets to return fails: it would change nothing', async (t) => {
  const file = variantOf(t, 'provide({ actions: { reply: assign(() => {}) } })')
  const { code, text } = await run('--variant', file)
  t.is(code, 2)
  t.regex(text.replaceAll(/\s+/g, ' '), /an action gives nothing, but must return the changed fields/)
})

/** A client of a lock that leaves its znode behind after a lost answer. */
const forgetful = "{ states: { leaving: { states: { deleting: { on: { LOST: '#lock.idle' } } } } } }"

test.serial(
  'each machine that a variant changes is looked at, and the run says what it leaves to others',
  async (t) => {
    const file = variantOf(t, `patch({}), lock: patch(${forgetful})`)
    const { code, text } = await run('--variant', file)
    t.is(code, 1)
    t.regex(text, /^violated: lock/m)
    t.regex(text, /elsewhere +the change of wire: no model runs all of the variant/)
    const unseen = variantOf(t, "patch({}), 'learner-handler': patch({})")
    await t.throwsAsync(run('--variant', unseen), { message: /^no model runs the machine learner-handler/ })
  },
)

test.serial('the exit code shows that no model tested a machine', (t) => {
  const verdicts = ['holds', 'not exercised'] as const
  t.is(exitCodeOf(verdicts, [['follower'], ['election']]), 3)
  t.is(exitCodeOf(verdicts, [['follower', 'leader'], ['leader']]), 0)
})

test.serial('an invariant that no model would ask is refused, or told where a model is named', async (t) => {
  const own = "{ model: 'tree', rule: 'OWN-1', name: 'never', broken: () => 'always' }"
  const file = variantOf(t, `patch({}) }, invariants: [${own}], ...{`)
  await t.throwsAsync(run('--variant', file), {
    message: /OWN-1 for the model tree, but would be checked by wire/,
  })
  t.regex((await run('--variant', file, '--model', 'wire')).text, /elsewhere +the variant's OWN-1/)
})

test.serial('a model that does not run the changed machine says nothing of the change', async (t) => {
  const file = variantOf(t, 'patch({})')
  await t.throwsAsync(run('--variant', file, '--model', 'tree'), {
    instanceOf: UsageError,
    message: 'the model tree does not run the machine wire, which the variant change changes; use wire',
  })
})

test.serial('more servers than can be explored are a usage error', async (t) => {
  await t.throwsAsync(run('--servers', '99'), {
    instanceOf: UsageError,
    message: '--servers is "99"; expected a whole number of 1 to 7',
  })
})

test.serial('a second Ctrl-C ends a run whose action never ends', async (t) => {
  const loops = "() => { process.getBuiltinModule('node:fs').writeSync(2, 'looping'); for (;;); }"
  const file = variantOf(t, `provide({ guards: { hasOutstanding: ${loops} } })`)
  const args = ['check', '--variant', file, '--workers', '1']
  const child = spawn(process.execPath, [cliPath, ...args], { stdio: 'pipe' })
  t.teardown(() => child.kill('SIGKILL'))
  const exit = once(child, 'exit') as Promise<[number | null, string | null]>
  t.is(String(await once(child.stderr, 'data')), 'looping')
  child.kill('SIGINT')
  await new Promise((resolve) => setTimeout(resolve, 200))
  t.is(child.signalCode, null)
  child.kill('SIGINT')
  const [code] = await exit
  // 2: the run has found out by then that the function never returns.
  t.true(code === 130 || code === 2, String(code))
})

test.serial('--raise-bounds raises the bounds until something is violated', async (t) => {
  const late = variantOf(
    t,
    `provide({ guards: { isLastOutstanding: ({ context }) => context.outstanding === 1 || context.outstanding === 3 } })`,
  )
  const { code, text } = await run('--variant', late, '--outstanding', '1', '--raise-bounds')
  t.is(code, 1)
  t.regex(text, /^so far: no difference from the spec in all \d+ states of wire/)
  t.regex(text, /\nviolated: wire with --outstanding 3/)
  t.regex(text, /largest bounds explored completely: --outstanding 2\n/)
})

atNight(test.serial)(
  'where a change makes no difference, the bounds are named that its transitions ask for',
  async (t) => {
    const restored = variantOf(t, 'provide({ guards: { isOfLaterEpoch: () => false } })', 'restoration')
    const small = ['--model', 'restoration', '--servers', '2', '--transactions', '0', '--crashes', '0']
    const { code, text } = await run('--variant', restored, ...small)
    t.is(code, 1)
    t.regex(text, /^violated: restoration with --.* --later\n/m)
    const failing = variantOf(t, 'patch({ states: { broadcast: { on: { DISK_ERROR: null } } } })', 'follower')
    const disk = await run('--variant', failing, '--model', 'ensemble', '--servers', '2', '--crashes', '0')
    t.is(disk.code, 3)
    t.regex(disk.text, /\n {2}try {10}--errors 1: the variant differs from the spec there/)
  },
)

test.serial('a change that needs a second crash is found beyond its bounds', async (t) => {
  t.timeout(900_000)
  const change = exampleFile('epoch-twice')
  const { code, text } = await run('--variant', change, '--model', 'ensemble', '--crashes', '1')
  t.is(code, 1)
  t.regex(text, /^violated: ensemble with --crashes 2\n/m)
})

atNight(test.serial)(
  'a goal without repairs is judged within its own faults, and the total has the whole time',
  async (t) => {
    t.timeout(900_000)
    const began = performance.now()
    const { code, text } = await run('--variant', exampleFile('goals'))
    const seconds = (performance.now() - began) / 1000
    t.is(code, 1)
    t.deepEqual([...new Set(text.match(/MINE-\d(?= is violated)|(?<=^violated:.*)MINE-\d/gm))], ['MINE-2'])
    const [, minutes = 0, rest] =
      /^4 models: 3 hold, 1 violated; (?:(\d+) min )?([\d.]+) s$/m.exec(text) ?? []
    t.true(60 * Number(minutes) + Number(rest) > 0.8 * seconds - 1, text)
  },
)

test.serial('--no-beyond judges a variant within its bounds only', async (t) => {
  const { text } = await run('--variant', exampleFile('goals'), '--no-beyond')
  t.regex(text, /^4 models: 3 hold, 1 violated/m)
  t.notRegex(text, /^ {2}beyond|at larger bounds/m)
  await t.throwsAsync(run('--no-beyond', '--raise-bounds'), { message: /can't be combined/ })
})
