/**
 * This class holds the variables of a follower or observer, and the guards and actions of `learner-machine.ts`, in the order
 * of Zab's phases. Actions do no I/O, and only append to `effects`.
 *
 * A proposal is "kept" in memory until it is applied. A learner "starts over" if it can't execute a TRUNC, which means that
 * it reconnects with the zxid 0 and is synchronized like an empty server.
 */
import { assert } from '../assert.js'
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import type { LearnerMessage } from '../wire/peer/quorum-message.js'
import { counterOf, epochOf, formatHex, makeZxid, assertLater } from '../tree/zxid.js'
import { Fifo } from '../../base/collections/fifo.js'
import type { HalfTicks } from './half-ticks.js'
import { KeptProposals } from './kept-proposals.js'
import { protocolVersion } from './learner-handler.js'
import type { LearnerEffect } from './learner-effects.js'
import type { LearnerOptions } from './hosted/learner-host.js'
import type {
  Activation,
  CommitEvent,
  InformEvent,
  LearnerEvent,
  On,
  ProposalEvent,
} from './learner-event.js'
import type { DatabaseAfter } from './leaving.js'
import { readConfiguration } from './reconfigured.js'

/**
 * Whether a configuration "moves" this server, which means that it gets another role (RECONFIGURATION-33) or another leader.
 * If so, the server must leave its current role. `nextLeader` is the leader that the commit message specifies, if any.
 */
export type IsMovedBy = (text: string, nextLeader?: bigint) => boolean

export class LearnerRole {
  /** The effects of the current step. */
  effects: LearnerEffect[] = []
  /** The leader's epoch; 0 before LEADERINFO. */
  epoch = 0
  /** The first zxid of the epoch after the leader's. Every zxid that the leader sends must be smaller. */
  private nextEpochStart: Zxid = 0n
  /** The last half tick in which a message came from the leader, or in which this server was busy with its own disk. */
  heardAt = 0
  /** Proposals that are not applied yet. */
  readonly kept: KeptProposals
  private readonly acks: Acknowledgements
  /**
   * Whether the synchronization began with DIFF. If so, committed transactions are logged before they are applied. After SNAP
   * or TRUNC, they are applied in memory, and a snapshot saves them later (BROADCAST-44).
   */
  private isDiff = false
  private readonly isObserver: boolean
  /**
   * Whether this learner reports itself to its leader as an empty server, because an earlier TRUNC failed. The next field,
   * `hasTruncateFailed`, records a failure on this connection, after which the learner reconnects as an empty server.
   */
  private isStartingOver: boolean
  private hasTruncateFailed = false
  private truncateTo: Zxid = 0n
  /**
   * The zxid that the leader sent with SNAP. The snapshot already contains all transactions up to this zxid, so they are
   * ignored if the leader sends them again. It is undefined when no such duplicates can arrive.
   */
  private snapshotZxid: Zxid | undefined
  /** The configuration in NEWLEADER, which UPTODATE activates; empty if there is none to activate. */
  private config = ''
  private whyLeft = ''

  constructor(
    private readonly options: LearnerOptions,
    private readonly clock: HalfTicks,
    /** Returns the path of the learner's current state, for log messages. */
    private readonly stateName: () => string,
    private readonly wouldMove: IsMovedBy,
  ) {
    this.isObserver = options.isObserver === true
    this.isStartingOver = options.startsOver === true
    this.kept = new KeptProposals(this.lastZxid)
    this.acks = new Acknowledgements((message) => this.send(message))
  }

  // Discovery

  /**
   * BROADCAST-20: sends the learner's first packet. `dropsLog` tells a zoospec leader that this learner discards its log
   * when it saves the leader's snapshot.
   */
  sendInfo(): void {
    const { sid, acceptedEpoch, configVersion = 0n } = this.options
    const type = this.isObserver ? 'OBSERVERINFO' : 'FOLLOWERINFO'
    this.send({ type, acceptedEpoch, sid, protocolVersion, configVersion, dropsLog: true })
  }

  /** BROADCAST-24 */
  isNewEpoch({ epoch, ...info }: On<'LEADERINFO'>): boolean {
    return info.protocolVersion >= protocolVersion && epoch > this.options.acceptedEpoch
  }

  /** BROADCAST-25 */
  isAcceptedEpoch({ epoch, ...info }: On<'LEADERINFO'>): boolean {
    return info.protocolVersion >= protocolVersion && epoch === this.options.acceptedEpoch
  }

  setEpoch({ epoch }: On<'LEADERINFO'>): void {
    this.epoch = epoch
    this.nextEpochStart = makeZxid(epoch + 1)
  }

  writeAcceptedEpoch(): void {
    this.effects.push({ type: 'WRITE_ACCEPTED_EPOCH', epoch: this.epoch })
  }

  ackEpoch(): void {
    // BROADCAST-41: a leader refuses a learner that is ahead of it, comparing `currentEpoch` first and then the last zxid. A
    // learner that reconnects as an empty server ("starts over") reports the zxid 0, which would defeat that check:
    // 1. This server has the committed write (5, 9). The leader's history ends at (5, 8). Both have `currentEpoch` 5.
    // 2. This server reports epoch 5 and zxid 0, so it seems to be behind.
    // 3. The leader counts it in its quorum, and the write is lost.
    // So this server reports its `currentEpoch` plus one, here 6. Then only a leader with a `currentEpoch` above 5 counts it.
    const { currentEpoch, lastZxid } = this.options
    const hidesWrites = this.isStartingOver && epochOf(lastZxid) >= currentEpoch
    this.send({
      type: 'ACKEPOCH',
      currentEpoch: hidesWrites ? currentEpoch + 1 : currentEpoch,
      lastZxid: this.lastZxid,
    })
  }

  /**
   * Answers LEADERINFO for an epoch that this learner had already accepted. The epoch -1 tells the leader not to count this
   * learner, which may have accepted the same epoch from another leader.
   */
  ackEpochAgain(): void {
    this.send({ type: 'ACKEPOCH', currentEpoch: -1, lastZxid: this.lastZxid })
  }

  // Synchronization

  startsOver(): boolean {
    return this.isStartingOver
  }

  /** BROADCAST-40 */
  beginDiff(): void {
    this.isDiff = true
  }

  /**
   * BROADCAST-41: a learner that has reconnected as an empty server, because it couldn't execute a TRUNC, applies the DIFF
   * to an empty tree. `isDiff` stays false, so that the result will be saved as a snapshot.
   */
  beginEmpty(): void {
    this.options.committedLog.clear()
    this.snapshotZxid = 0n
    this.effects.push({ type: 'BEGIN_EMPTY' })
  }

  /**
   * BROADCAST-67: a correct leader never sends a negative zxid, or a zxid of a later epoch than its own. If this server
   * stored such a snapshot, it would reject it at its next start.
   */
  isPossibleSnapshot({ zxid }: On<'SNAP'>): boolean {
    return zxid >= 0n && zxid < this.nextEpochStart
  }

  isPossibleTruncation({ zxid }: On<'TRUNC'>): boolean {
    return zxid >= 0n
  }

  truncate({ zxid }: On<'TRUNC'>): void {
    this.truncateTo = zxid
    this.effects.push({ type: 'TRUNCATE', zxid })
  }

  /**
   * BROADCAST-41, BROADCAST-43: whether the truncation succeeded. It has failed if the log now ends before the requested
   * zxid, because transactions that the leader expects here are missing. A zxid with the counter 0 is exempt, because it
   * marks the start of an epoch and appears in no log.
   */
  isTruncated({ result }: On<'TRUNCATED'>): boolean {
    return result.isTruncated && (result.lastZxid >= this.truncateTo || counterOf(this.truncateTo) === 0n)
  }

  continueAfterTruncation({ result }: On<'TRUNCATED'>): void {
    if (result.isTruncated) this.kept.beginAfter(result.lastZxid)
  }

  startOver(): void {
    this.hasTruncateFailed = true
  }

  /** BROADCAST-42 */
  receiveSnapshot({ zxid }: On<'SNAP'>): void {
    this.options.committedLog.clear()
    this.kept.beginAfter(zxid)
    this.snapshotZxid = zxid
    this.effects.push({ type: 'RECEIVE_SNAPSHOT', zxid })
  }

  isInSnapshot(event: ProposalEvent | CommitEvent): boolean {
    if (this.snapshotZxid === undefined) return false
    return ('transaction' in event ? event.transaction.header.zxid : event.zxid) <= this.snapshotZxid
  }

  /**
   * BROADCAST-43: whether a proposal directly follows the last one. If this server accepted a gap, it would lack a
   * transaction although its last zxid suggests otherwise. No proposal can follow the unknown zxid -1 (ELECTION-22), so a
   * server with that zxid needs SNAP.
   */
  isNextProposal({ transaction }: ProposalEvent): boolean {
    const { kept } = this
    return kept.isNext(transaction) && kept.lastZxid >= 0n && transaction.header.zxid < this.nextEpochStart
  }

  isNextInform(event: InformEvent): boolean {
    return this.isObserver && this.kept.isAllCommitted && this.isNextProposal(event)
  }

  isDiffAndNextInform(event: InformEvent): boolean {
    return this.isDiff && this.isNextInform(event)
  }

  /** BROADCAST-44, BROADCAST-55: a COMMIT must be for the oldest proposal that isn't committed yet. */
  isNextCommit({ zxid }: CommitEvent): boolean {
    return this.kept.nextCommit === zxid
  }

  isDiffAndNextCommit(event: CommitEvent): boolean {
    return this.isDiff && this.isNextCommit(event)
  }

  keepProposal({ transaction }: ProposalEvent): void {
    this.kept.keep(transaction)
  }

  keepCommit(): void {
    this.kept.markCommitted()
  }

  /** Commits the oldest proposal that the learner has received but not yet applied. */
  commitOldest(): void {
    const transaction = this.kept.take()
    assert(transaction !== undefined, 'BROADCAST-55', 'a commit follows its proposal')
    this.commit(transaction)
  }

  /** BROADCAST-47 */
  isOfEpoch({ epoch }: On<'NEWLEADER'>): boolean {
    return epoch === this.epoch
  }

  needsSnapshot(event: On<'NEWLEADER'>): boolean {
    return this.isOfEpoch(event) && !this.isDiff
  }

  /** Whether the learner has committed transactions from a DIFF, which it must log before it acknowledges NEWLEADER. */
  hasCommitted(event: On<'NEWLEADER'>): boolean {
    return this.isOfEpoch(event) && this.kept.committedCount > 0
  }

  /** BROADCAST-102: stores the configuration of NEWLEADER as proposed, and remembers it for UPTODATE to activate. */
  keepConfiguration({ config }: On<'NEWLEADER'>): void {
    this.config = config ?? ''
    if (this.config === '') return
    this.effects.push({ type: 'CONFIGURED', text: this.config })
    // RECONFIGURATION-40: the configuration may belong to a reconfiguration that isn't committed yet, and Apache's leaders
    // send UPTODATE without waiting for that commit. In that case UPTODATE must not activate the configuration. It is
    // activated later, when the reconfiguration is committed.
    const proposed = this.kept.list().slice(this.kept.committedCount)
    if (proposed.some((each) => readConfiguration(each) === this.config)) this.config = ''
  }

  /**
   * BROADCAST-45: after SNAP or TRUNC, the new history is only in memory. It must be saved now, because the ACK of NEWLEADER
   * promises that it is on disk.
   */
  writeSnapshot(): void {
    this.effects.push({ type: 'WRITE_SNAPSHOT' })
  }

  continueAfterSnapshot(): void {
    this.isStartingOver = false
  }

  /** BROADCAST-46: the DIFF is logged before NEWLEADER is acknowledged. Otherwise a crash could lose writes that the leader serves. */
  logCommitted(): void {
    for (const transaction of this.kept.list(this.kept.committedCount))
      this.effects.push({ type: 'APPEND', transaction })
  }

  isCommittedLogged({ zxid }: On<'LOGGED'>): boolean {
    const last = this.kept.list(this.kept.committedCount).at(-1)
    return last !== undefined && zxid >= last.header.zxid
  }

  commitLogged(): void {
    for (const transaction of this.kept.takeCommitted()) this.commit(transaction)
  }

  writeCurrentEpoch(): void {
    this.effects.push({ type: 'WRITE_CURRENT_EPOCH', epoch: this.epoch })
  }

  ackNewLeader(): void {
    this.acks.epochWritten(this.epoch)
  }

  // Broadcast

  /** UPTODATE is acknowledged like NEWLEADER, with the zxid (epoch, 0). */
  ackUptodate(): void {
    this.acks.epochWritten(this.epoch)
  }

  /**
   * Whether UPTODATE activates a configuration in which this server has another role, or its leader is no longer a voter. If
   * UPTODATE activates several configurations, only the newest is checked.
   */
  isMisplaced(): boolean {
    const later = this.kept.list(this.kept.committedCount)
    const config = [this.config || undefined, ...later.map(readConfiguration)].findLast(
      (each) => each !== undefined,
    )
    return config !== undefined && this.wouldMove(config)
  }

  /**
   * BROADCAST-49: at UPTODATE, logs the proposals that were buffered during synchronization, and applies the committed ones.
   * An observer logs only the committed ones.
   */
  takeKept(): void {
    // BROADCAST-103: a reconfiguration that was proposed since NEWLEADER stays pending.
    if (this.config !== '') this.effects.push({ type: 'ACTIVATED', text: this.config })
    const committed = this.kept.takeCommitted()
    // RECONFIGURATION-22: if there are several committed reconfigurations, each is activated before the next is stored as
    // pending.
    for (const transaction of committed) {
      this.log(transaction)
      this.activateFrom(transaction)
    }
    if (!this.isObserver) for (const transaction of this.kept.list()) this.log(transaction)
    for (const transaction of committed) this.commit(transaction)
  }

  startServing(): void {
    this.effects.push({ type: 'ESTABLISHED', epoch: this.epoch })
  }

  isFollowerAndNextProposal(event: On<'PROPOSAL'>): boolean {
    return !this.isObserver && this.isNextProposal(event)
  }

  /** BROADCAST-52 */
  logProposal({ transaction }: On<'PROPOSAL'>): void {
    this.kept.keep(transaction)
    this.log(transaction)
  }

  ackLogged({ zxid }: On<'LOGGED'>): void {
    this.acks.logged(zxid)
  }

  /**
   * BROADCAST-67: only a follower accepts COMMIT. An observer doesn't log a proposal that is still uncommitted at UPTODATE,
   * so it must not apply that proposal either (SERVICE-26).
   */
  isFollowerAndNextCommit(event: CommitEvent): boolean {
    return !this.isObserver && this.isNextCommit(event)
  }

  isNextActivationThatMoves(event: On<'COMMITANDACTIVATE'>): boolean {
    return this.isFollowerAndNextCommit(event) && this.isMovedBy(this.kept.oldest, event)
  }

  isInformThatMoves(event: On<'INFORMANDACTIVATE'>): boolean {
    return this.isNextInform(event) && this.isMovedBy(event.transaction, event)
  }

  private isMovedBy(transaction: Transaction | undefined, { nextLeader }: Activation): boolean {
    const config = transaction && readConfiguration(transaction)
    return config !== undefined && this.wouldMove(config, nextLeader)
  }

  /** RECONFIGURATION-24: activates a committed configuration. This runs before the reconfig's transaction is applied. */
  activate(event: Activation): void {
    this.activateFrom(event.type === 'INFORMANDACTIVATE' ? event.transaction : this.kept.oldest)
  }

  private activateFrom(transaction: Transaction | undefined): void {
    const config = transaction && readConfiguration(transaction)
    if (config !== undefined) this.effects.push({ type: 'ACTIVATED', text: config })
  }

  /** BROADCAST-56 */
  logInform(event: InformEvent): void {
    this.keepProposal(event)
    this.log(event.transaction)
    this.commitOldest()
  }

  /** BROADCAST-50 */
  forward({ request }: On<'FORWARD'>): void {
    this.send(request)
  }

  /** BROADCAST-59 */
  answerPing(): void {
    this.effects.push({ type: 'ANSWER_PING' })
  }

  reportSynced(): void {
    this.effects.push({ type: 'SYNCED' })
  }

  reportRevalidated({ sessionId, isValid }: On<'REVALIDATE'>): void {
    this.effects.push({ type: 'REVALIDATED', sessionId, isValid })
  }

  // Leaving

  /**
   * BROADCAST-60: whether the leader has been silent for more than `initLimit` ticks. The limit is doubled because the clock
   * counts half ticks.
   */
  isSilentForInitLimit(): boolean {
    return this.clock.count - this.heardAt > 2 * this.options.initLimit
  }

  /** SERVICE-27: a learner that no longer hears from its leader must leave, so that it stops serving stale data. */
  isSilentForSyncLimit(): boolean {
    return this.clock.count - this.heardAt > 2 * this.options.syncLimit
  }

  /** Closes the connection if it is open, and logs the reason. */
  closeConnection(event: LearnerEvent): void {
    const { clock, heardAt, truncateTo, epoch, kept } = this
    const { acceptedEpoch } = this.options
    this.whyLeft = explainLeaving(event, {
      epoch,
      acceptedEpoch,
      truncateTo,
      kept,
      silentTicks: (clock.count - heardAt) / 2,
      state: this.stateName(),
    })
    if (event.type !== 'CLOSED') this.effects.push({ type: 'CLOSE', why: this.whyLeft })
  }

  /** Ends the role during discovery. That phase doesn't change the tree, so the tree in memory stays as it is. */
  leaveKept(): void {
    this.leave('kept')
  }

  /**
   * BROADCAST-64: leaves during synchronization. The tree may contain transactions that are not on disk, so it is reloaded.
   * The server reconnects as an empty server only if a TRUNC has failed on this connection (BROADCAST-41).
   */
  leaveFromDisk(): void {
    this.isStartingOver = this.hasTruncateFailed
    this.leave('fromDisk')
  }

  /**
   * BROADCAST-63: leaves during broadcast, and applies the entire log. The server's next vote must cover every proposal that
   * it has acknowledged, because the leader may have committed any of them.
   */
  leaveWithLog(): void {
    this.leave('withLog')
  }

  /**
   * Ends the role because a reconfiguration gives this server another leader or role. As in `leaveWithLog`, the entire log
   * is applied.
   */
  moveOn(event: Activation | On<'UPTODATE'>): void {
    this.whyLeft = 'the new configuration gives this server another leader or role'
    this.effects.push({ type: 'CLOSE', why: this.whyLeft })
    this.leave('withLog', event.type === 'UPTODATE' ? undefined : event.nextLeader)
  }

  private leave(database: DatabaseAfter, nextLeader?: bigint): void {
    const named = nextLeader === undefined ? {} : { nextLeader }
    this.effects.push({
      type: 'LEFT',
      leaving: { why: this.whyLeft, database, startsOver: this.isStartingOver, ...named },
    })
  }

  /** The learner's last zxid, or 0 if it has reconnected as an empty server after a failed TRUNC (BROADCAST-41). */
  private get lastZxid(): Zxid {
    return this.isStartingOver ? 0n : this.options.lastZxid
  }

  private send(message: LearnerMessage): void {
    this.effects.push({ type: 'SEND', message })
  }

  /** Appends a transaction to the log. A follower acknowledges it once it is durable, but an observer sends no ACK. */
  private log(transaction: Transaction): void {
    const config = readConfiguration(transaction)
    // RECONFIGURATION-22: a proposed configuration is stored before its ACK is sent. That ACK may commit the configuration,
    // and the next election then needs a quorum of it.
    if (config !== undefined && !this.isObserver) this.effects.push({ type: 'CONFIGURED', text: config })
    if (!this.isObserver) this.acks.expect(transaction.header.zxid)
    this.effects.push({ type: 'APPEND', transaction })
  }

  private commit(transaction: Transaction): void {
    this.snapshotZxid = undefined // BROADCAST-42: duplicates of the snapshot's transactions can't follow a later commit
    this.options.committedLog.add(transaction)
    this.effects.push({ type: 'COMMIT', transaction })
  }
}

/** The learner's state when it left its role. */
interface LastState {
  /** The leader's epoch; 0 before LEADERINFO. */
  readonly epoch: number
  readonly acceptedEpoch: number
  readonly truncateTo: Zxid
  readonly kept: Pick<KeptProposals, 'nextCommit' | 'lastZxid'>
  /** Ticks since the leader's last message. */
  readonly silentTicks: number
  readonly state: string
}

/** Why a learner left its leader, for the log. */
function explainLeaving(event: LearnerEvent, last: LastState): string {
  const { epoch, acceptedEpoch, truncateTo, silentTicks, state } = last
  switch (event.type) {
    case 'CLOSED':
      return 'the connection to the leader closed'
    case 'GIVE_UP':
    case 'LOG_FAILED':
      return event.why
    case 'HALF_TICK':
      return `no message from the leader for ${silentTicks} ticks`
    case 'TRUNCATED':
      return `can't truncate the log to ${formatHex(truncateTo)}, as the leader requests: synchronizing again as an empty server`
    default:
      return epoch === 0 && event.type === 'LEADERINFO'
        ? `the leader proposes epoch ${event.epoch} with protocol version 0x${event.protocolVersion.toString(16)}; ` +
            `expected epoch ${acceptedEpoch} or later, and version 0x${protocolVersion.toString(16)} or later`
        : `unexpected ${describe(event)} from the leader in ${state}: ${expected(last)}`
  }
}

function expected({ kept, epoch }: LastState): string {
  const { nextCommit, lastZxid } = kept
  const due = nextCommit === undefined ? 'no commit is due' : `the next commit is ${formatHex(nextCommit)}`
  return `the last proposal was ${formatHex(lastZxid)}, ${due}, the epoch is ${epoch}`
}

function describe(event: LearnerEvent): string {
  if (event.type === 'PROPOSAL' || event.type === 'INFORM')
    return `${event.type} ${formatHex(event.transaction.header.zxid)}`
  if ('zxid' in event) return `${event.type} ${formatHex(event.zxid)}`
  return 'epoch' in event ? `${event.type} of epoch ${event.epoch}` : event.type
}

/**
 * Sends a learner's ACKs, each only once the proposal or the epoch that it acknowledges is on disk (BROADCAST-47, 52). No
 * other code sends ACKs.
 */
export class Acknowledgements {
  private readonly waiting = new Fifo<Zxid>()
  private last: Zxid = 0n

  constructor(private readonly send: (message: LearnerMessage) => void) {}

  /** Registers a proposal that is being written to the log, so that `logged` acknowledges it later. */
  expect(zxid: Zxid): void {
    assertLater(zxid, this.last, 'BROADCAST-52', 'proposals are acknowledged in order')
    this.last = zxid
    // The leader would mistake an ACK with the counter 0 for that of NEWLEADER.
    if (counterOf(zxid) !== 0n) this.waiting.push(zxid)
  }

  /** Call this when the log is on disk up to the zxid `durable`. It acknowledges the waiting proposals up to that zxid, in order. */
  logged(durable: Zxid): void {
    for (let zxid = this.waiting.peek(); zxid !== undefined && zxid <= durable; zxid = this.waiting.peek()) {
      this.waiting.shift()
      this.send({ type: 'ACK', zxid })
    }
  }

  /** Sends the ACK with the zxid (epoch, 0). Call it only once `currentEpoch` and the synchronized history are on disk. */
  epochWritten(epoch: number): void {
    this.send({ type: 'ACK', zxid: makeZxid(epoch, 0n) })
  }
}
