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
    import { reload } from 'zoospec/spec/broadcast/store'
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
  'a violation that a repair causes names that repair, and the guards that refuse a packet',
  async (t) => {
    // A follower acknowledges NEWLEADER twice. The leader takes the second ACK for that of UPTODATE, unless it holds UPTODATE back.
    const twice =
      'provide({ actions: { ackNewLeader: does((f) => f.sentMembers === null ? spec.ackNewLeader(spec.ackNewLeader(f)) : spec.ackNewLeader(f)) } })'
    const bounds = { model: 'reconfiguration', epochs: 0, transactions: 0, crashes: 1, leaving: 0 }
    const { code, text } = await run(t, variantFile(t, bounds, twice))
    t.is(code, 1)
    t.regex(text, /has no rule for ACK .*, because isNewLeaderAck, isUptodateAck, .* are false/)
    t.regex(text, /zoospec's repair causes this violation, .*\(RECONFIGURATION-40\)/)
  },
)

test.serial('no repair is blamed for a plain bug', async (t) => {
  const { code, text } = await run(t, exampleFile('ack-early'))
  t.is(code, 1)
  t.notRegex(text, /repair|Apache/)
})
