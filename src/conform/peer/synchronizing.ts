/** Helpers for peer cases: a scripted leader takes the server under test through discovery and synchronization, from FOLLOWERINFO to UPTODATE. */
import { formatHex, makeZxid } from '../../core/tree/zxid.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { LearnerMessage } from '../../core/wire/peer/quorum-message.js'
import { DeviationError } from '../suite/oracle/deviation.js'
import { joinLeader } from './electing.js'
import type { LearnerConnection } from './learner-connection.js'
import type { Stage } from './stage.js'
import { holdsWithin } from '../suite/wait-until.js'

type Answer<Type> = Extract<LearnerMessage, { readonly type: Type }>

/** Sends LEADERINFO, and expects the server to accept the epoch. */
export async function acceptEpoch(learner: LearnerConnection, epoch: number): Promise<Answer<'ACKEPOCH'>> {
  await learner.next('BROADCAST-20', learner.isObserver ? 'OBSERVERINFO' : 'FOLLOWERINFO')
  learner.send({ type: 'LEADERINFO', epoch, protocolVersion: 0x1_0000 })
  return learner.next('BROADCAST-24', 'ACKEPOCH')
}

/** Sends DIFF and committed transactions. */
export function sendDiff(
  learner: LearnerConnection,
  transactions: readonly Transaction[],
  zxid: bigint,
): void {
  learner.send({ type: 'DIFF', zxid: transactions.at(-1)?.header.zxid ?? zxid })
  sendCommitted(learner, transactions)
}

export function sendCommitted(learner: LearnerConnection, transactions: readonly Transaction[]): void {
  for (const transaction of transactions) {
    learner.propose(transaction)
    learner.commit(transaction)
  }
}

/** Sends NEWLEADER, which the server acknowledges when everything before it is on disk. */
export async function acknowledgeNewLeader(
  learner: LearnerConnection,
  epoch: number,
  config: string | null = null,
): Promise<void> {
  learner.send({ type: 'NEWLEADER', epoch, config })
  await learner.expectAck('BROADCAST-47', makeZxid(epoch, 0))
}

/** Sends UPTODATE. Its ACK has the same zxid as that of NEWLEADER, so this waits for the second such ACK. */
export async function becomeUpToDate(learner: LearnerConnection, epoch: number): Promise<void> {
  learner.sendUpToDate()
  await learner.expectAck('BROADCAST-49', makeZxid(epoch, 0), 2)
}

/** NEWLEADER and UPTODATE, after which the server is synchronized. */
export async function finishSynchronization(
  learner: LearnerConnection,
  epoch: number,
  config: string | null = null,
): Promise<void> {
  await acknowledgeNewLeader(learner, epoch, config)
  await becomeUpToDate(learner, epoch)
}

/** A leader with `history` synchronizes the server from the zxid that it has reported (BROADCAST-31 to 33). */
export async function synchronizeFrom(
  learner: LearnerConnection,
  epoch: number,
  lastZxid: bigint,
  history: readonly Transaction[],
): Promise<void> {
  const later = history.filter(({ header }) => header.zxid > lastZxid)
  const common = history.findLast(({ header }) => header.zxid <= lastZxid)?.header.zxid
  // `history` omits the transactions of sessions, so a zxid after its end needs no TRUNC.
  if (common === undefined || common === lastZxid || later.length === 0) sendDiff(learner, later, lastZxid)
  else {
    learner.send({ type: 'TRUNC', zxid: common })
    sendCommitted(learner, later)
  }
  await finishSynchronization(learner, epoch)
}

/** The server joins a leader and accepts its epoch. */
export async function joinEpoch(stage: Stage, epoch: number): Promise<LearnerConnection> {
  const learner = await joinLeader(stage)
  await acceptEpoch(learner, epoch)
  return learner
}

/** The server joins a leader of an epoch and gets all committed transactions. */
export async function followLeader(
  stage: Stage,
  epoch: number,
  committed: readonly Transaction[] = [],
): Promise<LearnerConnection> {
  const learner = await joinLeader(stage)
  const { lastZxid } = await acceptEpoch(learner, epoch)
  sendDiff(learner, committed, lastZxid)
  await finishSynchronization(learner, epoch)
  // A server that logs these late (BROADCAST-46) has a case of its own, and must not fail others now and then.
  const last = committed.at(-1)?.header.zxid ?? 0n
  if (last > lastZxid) await holdsWithin(() => learner.acks.includes(last), 500)
  return learner
}

/** Sends proposals, which the server logs, without committing them. */
export async function logProposals(
  learner: LearnerConnection,
  transactions: readonly Transaction[],
): Promise<void> {
  learner.propose(...transactions)
  for (const { header } of transactions) await learner.expectAck('BROADCAST-52', header.zxid)
  // The ACKs of NEWLEADER and UPTODATE have the counter 0, and belong to no proposal.
  const acks = learner.acks.filter((zxid) => (zxid & 0xffff_ffffn) !== 0n)
  const wrong = acks.findIndex((zxid, at) => at > 0 && zxid <= acks[at - 1]!)
  if (wrong > 0)
    throw new DeviationError(
      'BROADCAST-52',
      'acks-out-of-order',
      `ACK ${formatHex(acks[wrong]!)} arrives after ACK ${formatHex(acks[wrong - 1]!)}`,
      ['ACKs in the order of the proposals'],
    )
}
