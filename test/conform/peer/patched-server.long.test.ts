/** `conform peer --variant` passes a server with the variant's change, and fails one without it, or with a wrong patch. */
// runner: alone
import test, { type ExecutionContext } from 'ava'
import { loadVariant } from '../../../src/check/io/variant-file.js'
import { variantWalks } from '../../../src/cli/conform-peer/conform-peer-syntax.js'
import { runSchedules } from '../../../src/conform/peer/schedules/run-schedules.js'
import { PeerVariant } from '../../../src/conform/peer/schedules/variant/peer-variant.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { runsWholeLists } from '../../support/runs.js'
import { rotate } from '../../support/skips.js'
import { mutatedServer } from '../mutated-server.js'
import { patches, slipsOfCumulativeAcks, slowEpochs, variantFile } from './patches.js'
import { conformPeer, zoospec } from './run-command.js'

const seed = 2

/** Runs the default number of schedules until one fails. Returns its rule and code. */
async function findFailure(t: ExecutionContext, command: string, id: string): Promise<string> {
  t.timeout(600_000)
  const variant = new PeerVariant(await loadVariant(variantFile(t, id)))
  const ended = ({ case: { name }, deviation }: Result) => {
    if (deviation === undefined) return
    t.log(name)
    throw new Error(`${deviation.rule} ${deviation.code}`)
  }
  const options = { command, tickTime: 200, replyTimeout: 5000, atOnce: 1, schedules: variantWalks }
  return (await t.throwsAsync(runSchedules({ ...options, variant, seed, ended }))).message
}

const changes = [
  ['cumulative-acks', /^ {2}observed +leader broadcast: ACK/m, /^BROADCAST-54 packet-missing COMMIT/],
  [
    'always-snap',
    /^ {2}observed +leader discovery\S+ ACKEPOCH/m,
    /^BROADCAST-31 wrong-kind (DIFF|TRUNC)\/SNAP/,
  ],
  ['silent-uptodate', /^ {2}observed +follower \S+ UPTODATE/m, /^BROADCAST-\d+ not-silent ACK/],
] as const

for (const [declare, [id, observed, failure]] of rotate(test.serial, changes, 3)) {
  declare(`a server with the patch passes ${id}`, async (t) => {
    t.timeout(600_000)
    const flags = [
      '--variant',
      variantFile(t, id),
      '--seed',
      `${seed}`,
      ...(runsWholeLists ? [] : ['--walks', '7']),
    ]
    const { code, text } = await conformPeer(await mutatedServer(t, patches[id]), ...flags)
    t.is(code, 0, text)
    t.regex(text, observed)
    t.log(text)
  })

  declare(`an unpatched server fails ${id}`, async (t) => {
    t.regex(await findFailure(t, zoospec, id), failure)
  })
}

for (const [declare, [slip, patch]] of rotate(test.serial, Object.entries(slipsOfCumulativeAcks), 3))
  declare(`the schedules find that ${slip}`, async (t) => {
    const failure = await findFailure(t, await mutatedServer(t, patch), 'cumulative-acks')
    t.regex(failure, /^BROADCAST-(54 \S+ COMMIT|52 ack-missing)/)
  })

test.serial('a schedule waits for the LEADERINFO of a leader with a slow disk', async (t) => {
  t.timeout(300_000)
  const launch = await mutatedServer(t, [...patches['always-snap'], slowEpochs])
  const flags = ['--variant', variantFile(t, 'always-snap'), '--seed', `${seed}`, '--walks', '2']
  const { text } = await conformPeer(launch, ...flags)
  t.regex(text, / 2 cases passed, 0 failed/)
})

test.serial('a server that sends SNAP more often than its variant fails', async (t) => {
  const launch = await mutatedServer(t, patches['always-snap'])
  t.is(await findFailure(t, launch, 'snap-if-behind'), 'BROADCAST-31 wrong-kind SNAP/DIFF')
})

test.serial('a change that the batching of the log can hide leaves the verdict incomplete', async (t) => {
  t.timeout(300_000)
  const flags = ['--variant', variantFile(t, 'fewer-acks'), '--seed', `${seed}`, '--walks', '3']
  const { code, text } = await conformPeer(zoospec, ...flags)
  t.is(code, 2, text)
  t.regex(
    text,
    /^ {2}not observed +follower broadcast: LOG \(BROADCAST-52\): it depends on how the server batches/m,
  )
  t.regex(text, /: incomplete \(variant fewer-acks\)\. 3 cases passed/)
})
