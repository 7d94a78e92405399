/** Helpers for the cases of `zoospec conform peer` in which the server under test leads: they connect and synchronize scripted learners. */
import { epochOf, formatHex, makeZxid } from '../../core/tree/zxid.js'
import type { Transaction } from '../../core/tree/txn.js'
import { electServer, dropLeader } from './electing.js'
import type { LeaderConnection } from './leader-connection.js'
import type { LearnerOptions } from './scripted-member.js'
import type { Stage } from './stage.js'
import { followLeader, logProposals } from './synchronizing.js'
import { placesIn } from '../suite/oracle/failure-code.js'

/** A learner's history. */
interface LearnerState {
  readonly currentEpoch: number
  readonly lastZxid: bigint
}

/** Elects the server with a history of epoch 1, whose `logged` transactions are not committed. */
export async function electWithHistory(
  stage: Stage,
  committed: readonly Transaction[] = [],
  logged: readonly Transaction[] = [],
): Promise<void> {
  if (committed.length + logged.length > 0) {
    const learner = await followLeader(stage, 1, committed)
    await logProposals(learner, logged)
    dropLeader(stage, learner)
  }
  await electServer(stage)
}

/** Some scripted members connect as learners and accept the offered epoch. */
export async function connectLearners(
  stage: Stage,
  sids: readonly number[],
  newest: LearnerState = { currentEpoch: 0, lastZxid: 0n },
  asks: LearnerOptions = { acceptedEpoch: newest.currentEpoch },
): Promise<{ readonly epoch: number; readonly learners: readonly LeaderConnection[] }> {
  const learners: LeaderConnection[] = []
  for (const sid of sids) learners.push(await stage.other(sid).follow('ELECTION-47', asks))
  let epoch = 0
  for (const learner of learners) {
    epoch = (await learner.next('BROADCAST-23', 'LEADERINFO')).epoch
    learner.send({ type: 'ACKEPOCH', ...newest })
  }
  return { epoch, learners }
}

/** The learners acknowledge NEWLEADER, which establishes the leader. */
export async function establishLeader(learners: readonly LeaderConnection[], epoch: number): Promise<void> {
  for (const learner of learners) await learner.synchronized(epoch, [])
  for (const learner of learners) learner.send({ type: 'ACK', zxid: makeZxid(epoch, 0) })
  for (const learner of learners) {
    await learner.next('BROADCAST-39', 'UPTODATE')
    learner.send({ type: 'ACK', zxid: makeZxid(epoch, 0) })
  }
}

/** The server is elected without a history, and established with these learners. */
export async function startServing(
  stage: Stage,
  sids: readonly number[],
): Promise<{ readonly epoch: number; readonly learners: readonly LeaderConnection[] }> {
  await electServer(stage)
  const found = await connectLearners(stage, sids)
  await establishLeader(found.learners, found.epoch)
  return found
}

const zxidsOf = (history: readonly Transaction[]): readonly bigint[] =>
  history.map(({ header }) => header.zxid)

/** A learner with `history` joins an established leader and must have `wanted` after its synchronization. */
export function expectSynchronized(
  stage: Stage,
  rule: string,
  history: readonly Transaction[],
  wanted: readonly Transaction[],
): Promise<void> {
  return expectEachSynchronized(stage, rule, [history], wanted)
}

/** The same for learners with different histories, one after the other. */
export async function expectEachSynchronized(
  stage: Stage,
  rule: string,
  histories: readonly (readonly Transaction[])[],
  wanted: readonly Transaction[],
): Promise<void> {
  const last = zxidsOf(wanted).at(-1)!
  const has = { currentEpoch: epochOf(last), lastZxid: last }
  // The server under test is 2 of 3. Member 1 completes its quorum, and member 3 then joins with each history.
  const { epoch, learners } = await connectLearners(stage, [1], has)
  await establishLeader(learners, epoch)
  for (const history of histories) {
    const lastZxid = zxidsOf(history).at(-1) ?? 0n
    const late = (await connectLearners(stage, [3], { currentEpoch: epochOf(lastZxid), lastZxid }))
      .learners[0]!
    const found = (await late.synchronized(epoch, zxidsOf(history))).has
    if (found.join() !== zxidsOf(wanted).join())
      stage.deviates(
        rule,
        `wrong-history ${placesIn(zxidsOf(wanted), found)}`,
        `the learner has ${formatZxids(found)}`,
        [formatZxids(zxidsOf(wanted))],
      )
    late.close()
  }
}

/** Long runs of consecutive zxids are written as ranges. */
function formatZxids(zxids: readonly bigint[]): string {
  const runs: bigint[][] = []
  for (const zxid of zxids) {
    const run = runs.at(-1)
    if (run?.at(-1) === zxid - 1n) run.push(zxid)
    else runs.push([zxid])
  }
  const format = (run: readonly bigint[]) =>
    run.length > 6 ? `${formatHex(run[0]!)} to ${formatHex(run.at(-1)!)}` : run.map(formatHex).join(', ')
  return runs.map(format).join(', ') || 'nothing'
}
