/** A change of the broadcast is also checked on Apache's protocol, which lacks some of zoospec's repairs. */
// runner: alone
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { repairsOffInBase } from '../../../spec/variants/apache.js'
import { engine } from '../../../src/check/io/engine.js'
import { oneThread } from '../../../src/check/engine/engine-options.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { replayWith } from '../../../src/cli/replay/replay-command.js'
import { exampleFile } from '../../support/example-variant.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { kept } from '../../support/output.js'

const { signal } = new AbortController()

async function run(t: ExecutionContext, file: string, ...flags: string[]) {
  t.timeout(300_000)
  const output = kept()
  const code = await checkWith(
    engine,
    ['--variant', file, '--workers', '1', '--no-beyond', ...flags],
    output,
    signal,
  )
  return { code, text: output.text().replaceAll(/\s+/g, ' ') }
}

for (const [model, bounds] of [
  ['ensemble', { servers: 2, epochs: 3, transactions: 2, crashes: 2, snapshots: 1 }],
  ['ensemble', { epochs: 1, transactions: 2, crashes: 0, errors: 1 }],
  ['ensemble', {}],
  ['broadcast', {}],
  ['broadcast', { servers: 2, committed: 2, uncommitted: 2, crashes: 1 }],
  ['reconfiguration', { leaving: 2 }],
] as const)
  test.serial(`Apache's protocol holds by itself in ${model} with ${JSON.stringify(bounds)}`, async (t) => {
    t.timeout(300_000)
    const usual = defaultsOf(engine.models.find(({ name }) => name === model)!)
    const request = { model, bounds: { ...usual, ...bounds, without: repairsOffInBase.join() } }
    t.like(await engine.runCheck(request, oneThread, () => {}, signal), { verdict: 'holds' })
  })

test.serial('a change that needs a repair is violated, names the repair, and replays', async (t) => {
  const out = temporaryFolder(t)
  const { code, text } = await run(t, exampleFile('apply-diff-early'), '--model', 'ensemble', '--out', out)
  t.is(code, 1)
  t.regex(text, /safe on zoospec [^.]*, but not on Apache, which [^(]*\(BROADCAST-64\) npx/)
  t.regex(readFileSync(join(out, 'report.md'), 'utf8'), /not on Apache/)
  const saved = readdirSync(out).find((name) => name.endsWith('.txt'))!
  t.is(await replayWith(engine, [join(out, saved)], kept()), 1)
})

test.serial('--no-apache skips the run, and the pass says so', async (t) => {
  const { code, text } = await run(t, exampleFile('apply-diff-early'), '--model', 'ensemble', '--no-apache')
  t.is(code, 0)
  t.regex(text, /covers only zoospec's protocol/)
})

test.serial('a pass names both protocols, and what is not modelled', async (t) => {
  const { code, text } = await run(t, exampleFile('negotiated-acks'), '--model', 'ensemble')
  t.is(code, 0)
  t.regex(text, /covers zoospec's protocol and Apache's. Not modelled: /)
})

const variantFile = (t: ExecutionContext, bounds: object, follower: string) =>
  temporaryFile(
    t,
    'change.mjs',
    `import * as spec from 'zoospec/spec/broadcast/follower-actions'
    import { applyAll, reload } from 'zoospec/spec/broadcast/store'
    import { named } from 'zoospec/spec/notation/named'
    import { add, chain, provide } from 'zoospec/variant'
    import { variant as early } from ${JSON.stringify(new URL('../../../../docs/examples/apply-diff-early.ts', import.meta.url).href)}
    const { does } = named()
    export const variant = { ...early, bounds: { ...early.bounds, ...${JSON.stringify(bounds)} }, machines: { follower: ${follower} } }`,
  )

const forgetting = (action: string) =>
  `chain(early.machines.follower, provide({ actions: { forgetSynchronization: does(${action}) } }))`

test.serial("an imported action doesn't bring the repair back, but the variant's own fix does", async (t) => {
  const imported = await run(
    t,
    variantFile(t, { model: 'ensemble' }, forgetting('(f) => spec.forgetSynchronization(f)')),
  )
  t.regex(imported.text, /not on Apache/)
  const fixed = await run(
    t,
    variantFile(t, { model: 'ensemble' }, forgetting('(f) => reload(spec.forgetSynchronization(f))')),
  )
  t.deepEqual([imported.code, fixed.code], [1, 0])
})

test.serial(
  'a violation that a repair causes names the guards that refuse a packet, and --only-apache passes',
  async (t) => {
    // A follower acknowledges NEWLEADER twice. The leader takes the second ACK for that of UPTODATE, unless it holds UPTODATE back.
    const twice =
      'provide({ actions: { ackNewLeader: does((f) => f.sentMembers === null ? spec.ackNewLeader(spec.ackNewLeader(f)) : spec.ackNewLeader(f)) } })'
    const bounds = { model: 'reconfiguration', epochs: 0, transactions: 0, crashes: 1, leaving: 0 }
    const { code, text } = await run(t, variantFile(t, bounds, twice))
    t.is(code, 1)
    t.regex(text, /has no rule for ACK .*, because isNewLeaderAck, isUptodateAck, .* are false/)
    const alone = await run(t, variantFile(t, bounds, twice), '--only-apache', '--model', 'reconfiguration')
    t.is(alone.code, 0)
    t.regex(alone.text, /covers only Apache's protocol/)
  },
)

test.serial('no repair is blamed for a plain bug', async (t) => {
  const { code, text } = await run(t, exampleFile('ack-early'))
  t.is(code, 1)
  t.notRegex(text, /repair|Apache/)
})

const failovers = { model: 'ensemble', servers: 2, epochs: 3, transactions: 2, crashes: 2 }

test.serial('a change that a repair hides is still checked, and the verdict names that repair', async (t) => {
  const leaving = (action: string) =>
    variantFile(t, failovers, `provide({ actions: { forgetSynchronization: does((f) => ${action}) } })`)
  const unsafe = await run(
    t,
    leaving('spec.forgetSynchronization(applyAll(f, f.notLogged.slice(0, f.committed)))'),
    '--model',
    'ensemble',
  )
  t.is(unsafe.code, 1)
  t.regex(unsafe.text, /violated, BROADCAST-77.* not on Apache, which [^(]*\(BROADCAST-64\) .* --only-apache/)
  const safe = await run(t, leaving('spec.forgetSynchronization(reload(f))'), '--model', 'ensemble')
  t.is(safe.code, 0)
  t.regex(safe.text, /has an effect only on Apache, which [^(]*\(BROADCAST-64\) $/)
})

/** A leader that sends TRUNC to the learner's last zxid in place of a DIFF, if the condition holds. */
const truncating = (t: ExecutionContext, condition: string) =>
  temporaryFile(
    t,
    'truncating.mjs',
    `import { usualSync } from 'zoospec/spec/broadcast/leader-actions'
    import { counterOf } from 'zoospec/spec/broadcast/zxid'
    import { chooseSync } from 'zoospec/variant'
    const leader = chooseSync((context, learner) => {
      const { packets, upTo } = usualSync(context, learner)
      const [{ type } = {}, ...rest] = packets ?? []
      const zxid = learner.lastZxid
      return { packets: type === 'DIFF' && ${condition} ? [{ type: 'TRUNC', zxid }, ...rest] : packets, upTo }
    })
    export const variant = { id: 'truncating', title: 'TRUNC for DIFF', forbidden: [], bounds: ${JSON.stringify(failovers)}, machines: { leader } }`,
  )

test.serial("BROADCAST-41c: Apache's learner exits at a TRUNC without a log", async (t) => {
  const { code, text } = await run(t, truncating(t, 'zxid === 0'), '--model', 'ensemble', '--only-apache')
  t.is(code, 1)
  t.regex(text, /unsafe on Apache, which exits at a TRUNC if it has no log \(BROADCAST-41c\) npx/)
})

test.serial("BROADCAST-64: among two servers, Apache's learner keeps its memory after TRUNC", async (t) => {
  const file = truncating(t, 'counterOf(zxid) > 0 && rest.length > 0')
  const { code, text } = await run(t, file, '--model', 'ensemble', '--only-apache')
  t.is(code, 1)
  t.regex(text, /violated, BROADCAST-77.* unsafe on Apache, which [^(]*\(BROADCAST-64\) npx/)
})

/** A change that no other server notices. */
const unnoticed = (t: ExecutionContext, name: string, fields = '') =>
  temporaryFile(
    t,
    'unnoticed.mjs',
    `import { changes } from ${JSON.stringify(new URL('../upgrade/changes.js', import.meta.url).href)}
    import { variant as early } from ${JSON.stringify(new URL('../../../../docs/examples/apply-diff-early.ts', import.meta.url).href)}
    export const variant = { ...changes.${name}, ${fields} }`,
  )

test.serial("an upgrade is checked on Apache's protocol too", async (t) => {
  // Only the old version has the bug, and only without the repair.
  const file = unnoticed(t, 'local', `from: early, bounds: ${JSON.stringify(failovers)}`)
  const { code, text } = await run(
    t,
    file,
    ...'--model ensemble --upgrade --observers 0 --forwarded 0'.split(' '),
  )
  t.is(code, 1)
  t.regex(text, /unsafe on Apache, which [^(]*\(BROADCAST-64\) upgrade: .*on Apache's protocol/)
})

test.serial("a change of the election says that Apache's election was not checked", async (t) => {
  const { code, text } = await run(t, unnoticed(t, 'localVote'), '--model', 'election', '--servers', '2')
  t.is(code, 0)
  t.regex(text, /checked only on zoospec's election, and not on Apache's/)
})

test("--only-apache is refused for a change that Apache's protocol doesn't run", async (t) => {
  await t.throwsAsync(run(t, exampleFile('watch-limit'), '--only-apache'), {
    message: /^--only-apache has no effect here/,
  })
})
