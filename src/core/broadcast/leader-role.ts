/**
 * This class holds the variables of a leader, and the guards and actions of `leader-machine.ts`, in the order of Zab's
 * phases. Actions do no I/O, and only append to `effects`. A learner's `stage` is its state in `learner-handler-machine.ts`.
 *
 * The stages are `connected`, `informed` (the learner has sent its info), `offered` (it was sent LEADERINFO), `waiting`
 * (until a quorum accepts the epoch), `synchronizing`, `newLeader` (it was sent NEWLEADER), `acked` and `uptodate`. `advance`
 * moves a learner to its next stage, and sends that stage's message. The clock counts half ticks, so limits that are given in
 * ticks are doubled.
 */
import { assert } from '../assert.js'
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import type { LeaderMessage, LearnerMessage } from '../wire/peer/quorum-message.js'
import { assertAtMost, counterOf, lastCounter, makeZxid } from '../tree/zxid.js'
import {
  acceptedBy,
  zxidToContinue,
  aheadText,
  outdatedText,
  silenceText,
  unexpectedText,
} from './admission.js'
import { Commits } from './commits.js'
import type { HalfTicks } from './half-ticks.js'
import type { Arrival, Info, LeaderEvent, On } from './leader-event.js'
import type { LeaderEffect } from './leader-effects.js'
import { defaultBacklogLimit, type LeaderOptions, type LeaderQueries } from './hosted/leader-host.js'
import type { Leaving } from './leaving.js'
import { type LearnerHandler, type LearnersLeader, stages } from './learner-handler.js'
import type { LearnerHandlerEvent } from './learner-handler-machine.js'
import { Learners } from './learners.js'
import type { Proposals } from './proposals.js'
import { choose } from './synchronize.js'
import { VotersSet } from './quorums.js'

/**
 * RECONFIGURATION-35: if a write still needs the ACK of a voter of the previous configuration, this is how many ticks that
 * voter may be silent before the leader steps down.
 */
const earlierVoterTicks = 2

export class LeaderRole implements LearnersLeader {
  /** The effects of the current step. */
  effects: LeaderEffect[] = []
  /** The new epoch that this leader proposes. */
  epoch = 0
  readonly learners = new Learners()
  readonly commits: Commits
  /**
   * These three sets hold the voters that have sent FOLLOWERINFO, ACKEPOCH, and the ACK of NEWLEADER, respectively. The
   * leader needs a quorum in each set, one after the other.
   */
  readonly connected: VotersSet
  readonly accepted: VotersSet
  readonly synced: VotersSet
  /** The half tick in which discovery or synchronization began. */
  private phaseBegan = 0
  isEstablished = false

  constructor(
    private readonly options: LeaderOptions,
    private readonly queries: LeaderQueries,
    private readonly clock: HalfTicks,
  ) {
    const { quorums } = options
    this.commits = new Commits(
      (effect) => void this.effects.push(effect),
      options,
      queries,
      this.learners,
      (learners, message) => this.forward(learners, message),
      () => this.sendUptodate(),
    )
    this.connected = new VotersSet(quorums)
    this.accepted = new VotersSet(quorums)
    this.synced = new VotersSet(quorums)
  }

  get proposals(): Proposals {
    return this.commits.proposals
  }

  // The members below implement `LearnersLeader`, the interface through which each `LearnerHandler` uses its leader.

  get config(): string | null {
    const { config = null } = this.options
    return typeof config === 'function' ? config(this.epoch) : config
  }

  send(id: number, message: LeaderMessage): void {
    this.effects.push({ type: 'SEND', to: id, message })
  }

  sizeOf(transaction: Transaction): number {
    return this.queries.sizeOf?.(transaction) ?? 0
  }

  get lastCommitted(): Zxid {
    return this.proposals.lastCommitted
  }

  get pendingReconfiguration(): Zxid | undefined {
    return this.commits.pendingReconfiguration
  }

  isVoter(sid: bigint): boolean {
    return this.options.quorums.isVoter(sid)
  }

  gainsVote(sid: bigint): boolean {
    return this.isVoter(sid) && this.options.quorums.active?.isVoter(sid) === false
  }

  // Discovery

  /**
   * BROADCAST-21: the new epoch must exceed the accepted epoch of each server in a quorum. It then also exceeds every epoch
   * that was ever established.
   */
  beginLeading(): void {
    this.proposeEpochAfter(this.options.acceptedEpoch)
    this.connected.add(this.options.sid)
  }

  isQuorumAlone(): boolean {
    return this.options.quorums.isQuorum(new Set([this.options.sid]))
  }

  makesQuorumConnected({ learner }: Info): boolean {
    return this.connected.isQuorumWith(learner.voter)
  }

  addLearner(event: Info): void {
    const { learner, message } = event
    this.keepLearner(event)
    this.proposeEpochAfter(message.acceptedEpoch)
    this.connected.add(learner.voter)
  }

  /**
   * Records that a learner has identified itself. Unlike `addLearner`, it neither raises the new epoch nor counts the
   * learner toward a quorum.
   */
  keepLearner({ learner }: Info): void {
    this.advance(learner, 'INFO')
  }

  /** Registers a learner that connects after the leader has written the new epoch to disk, and sends it LEADERINFO at once. */
  addLateLearner(event: Info): void {
    this.keepLearner(event)
    this.advance(event.learner, 'OFFER')
  }

  /** BROADCAST-22 */
  writeAcceptedEpoch(): void {
    assert(this.epoch > this.options.acceptedEpoch, 'BROADCAST-21', 'a leader proposes a new epoch')
    this.effects.push({ type: 'WRITE_ACCEPTED_EPOCH', epoch: this.epoch })
  }

  /** BROADCAST-23: the leader accepts its own epoch, and proposes it to the connected learners. */
  offerEpoch(): void {
    this.accepted.add(this.options.sid)
    for (const learner of this.learners.all())
      if (learner.stage === stages.informed) this.advance(learner, 'OFFER')
  }

  isOffered({ learner }: { readonly learner: LearnerHandler }): boolean {
    return learner.stage === stages.offered
  }

  /** BROADCAST-27: whether the learner is ahead of this leader. If so, synchronizing it could delete committed writes. */
  isAhead(event: On<'ACKEPOCH'>): boolean {
    const { currentEpoch, lastZxid } = event.message
    const { currentEpoch: own, lastZxid: last, quorums } = this.options
    // RECONFIGURATION-45: a server without a vote in the active configuration is accepted even if it is ahead, because the
    // pending configuration may have no quorum without it. So is one without a vote in the remembered lists (HISTORY-31).
    const { sid } = event.learner
    if (!this.isOffered(event) || quorums.active?.isVoter(sid) === false || quorums.isNewVoter?.(sid))
      return false
    return currentEpoch > own || (currentEpoch === own && lastZxid > last)
  }

  refuseAhead({ learner, message }: On<'ACKEPOCH'>): void {
    this.drop(learner, aheadText(learner.sid, message, this.options))
  }

  makesQuorumAccepted(event: On<'ACKEPOCH'>): boolean {
    return this.isOffered(event) && this.accepted.isQuorumWith(acceptedBy(event))
  }

  /**
   * BROADCAST-28: counts an ACKEPOCH toward the quorum that must accept the new epoch, and makes the learner wait for that
   * quorum. A voter that had already accepted this epoch before is not counted (BROADCAST-25).
   */
  acceptLearner(event: On<'ACKEPOCH'>): void {
    const { learner, message } = event
    this.accepted.add(acceptedBy(event))
    learner.lastZxid = zxidToContinue(message)
    this.advance(learner, 'WAIT')
  }

  // Synchronization

  beginPhase(): void {
    this.phaseBegan = this.clock.count
  }

  synchronizeWaiting(): void {
    for (const learner of this.learners.all()) if (learner.stage === stages.waiting) this.synchronize(learner)
  }

  synchronizeLate({ learner, message }: On<'ACKEPOCH'>): void {
    learner.lastZxid = zxidToContinue(message)
    this.synchronize(learner)
  }

  isSynchronizing({ learner }: On<'SNAPSHOT_SENT'>): boolean {
    return learner.isReceivingSnapshot
  }

  finishSynchronization({ learner }: On<'SNAPSHOT_SENT'>): void {
    if (this.wouldSkipMembers(learner)) this.drop(learner, outdatedText(learner, this.options))
    else this.advance(learner, 'SENT')
  }

  /**
   * Sends DIFF, TRUNC or SNAP. A follower is also sent the outstanding proposals. From now on, new writes are forwarded to
   * the learner too (BROADCAST-36).
   */
  beginSynchronization(learner: LearnerHandler): void {
    const { committedLog, forceSnapSync = false } = this.options
    const choice = choose(
      { lastProcessed: this.commits.lastProcessed, committedLog, forceSnapSync, host: this.queries },
      learner.lastZxid,
    )
    if (
      choice.type === 'SNAP' &&
      !learner.isFollower &&
      learner.voter === undefined &&
      this.sendsManySnapshots
    )
      return this.drop(learner, 'too many learners are being sent snapshots (leader.maxConcurrentSnapSyncs)')
    if (choice.type !== 'SNAP' && this.wouldSkipMembers(learner))
      return this.drop(learner, outdatedText(learner, this.options))
    const { sid, isFollower, isVoter, lastZxid } = learner
    this.effects.push({ type: 'SYNCHRONIZES', learner: { sid, isFollower, isVoter, lastZxid }, by: choice })
    if (choice.type === 'SNAP') {
      learner.isReceivingSnapshot = true
      this.effects.push({ type: 'SEND_SNAPSHOT', to: learner.id, upTo: choice.upTo })
    } else learner.sendChosen(choice)
    if (!learner.isFollower) return
    for (const transaction of this.proposals.list()) learner.sendOutstanding(transaction)
  }

  /**
   * BROADCAST-30: elections compare `currentEpoch` first. If the new epoch weren't on disk, a server with an older history
   * could beat this one in an election after a crash.
   */
  writeCurrentEpoch(): void {
    this.effects.push({ type: 'WRITE_CURRENT_EPOCH', epoch: this.epoch })
  }

  addItselfSynced(): void {
    this.synced.add(this.options.sid)
  }

  makesQuorumWithItself(): boolean {
    return this.synced.isQuorumWith(this.options.sid)
  }

  /** BROADCAST-38: NEWLEADER is acknowledged with the zxid (epoch, 0). */
  isNewLeaderAck({ learner, message }: On<'ACK'>): boolean {
    return learner.stage === stages.newLeader && message.zxid === makeZxid(this.epoch, 0n)
  }

  makesQuorumSynced(event: On<'ACK'>): boolean {
    return this.isNewLeaderAck(event) && this.synced.isQuorumWith(event.learner.voter)
  }

  addSynced({ learner }: On<'ACK'>): void {
    this.advance(learner, 'ACKED')
    learner.synchronizationSize = 0
    this.synced.add(learner.voter)
  }

  // Broadcast

  /** BROADCAST-39: begins the epoch. The leader's history becomes the ensemble's history, and zxids restart at (epoch, 0). */
  establish(): void {
    const zxid = makeZxid(this.epoch, 0n)
    this.commits.begin(zxid)
    this.isEstablished = true
    this.effects.push({ type: 'ESTABLISHED', epoch: this.epoch })
  }

  /**
   * RECONFIGURATION-40: UPTODATE makes a learner activate the configuration that its NEWLEADER carried. So the leader sends
   * UPTODATE only once that configuration is committed.
   */
  sendUptodate(): void {
    for (const learner of this.learners.all())
      if (
        learner.stage === stages.acked &&
        (learner.awaitedReconfiguration ?? 0n) <= this.proposals.lastCommitted
      )
        this.advance(learner, 'UPTODATE')
  }

  /**
   * BROADCAST-51: whether this epoch has run out of zxids. If a zxid's counter overflowed into its epoch bits, this leader
   * would use the zxids of the next leader.
   */
  isCounterUsedUp(): boolean {
    return counterOf(this.proposals.lastProposed) + 1n >= (this.options.counterLimit ?? lastCounter)
  }

  propose({ build }: On<'PROPOSE'>): void {
    assert(this.isEstablished, 'BROADCAST-39', 'only an established leader proposes')
    this.commits.propose(build)
  }

  ackOwn({ zxid }: On<'LOGGED'>): void {
    this.proposals.ackOwn(zxid)
  }

  /**
   * Whether an ACK is for the oldest uncommitted proposal that this learner hasn't acknowledged yet. A learner must not skip
   * a proposal, because an ACK also counts for all earlier proposals.
   */
  isOutstandingAck({ learner, message }: On<'ACK'>): boolean {
    const { lastCommitted, lastProposed } = this.proposals
    const last = learner.acknowledged > lastCommitted ? learner.acknowledged : lastCommitted
    return learner.stage === stages.uptodate && message.zxid === last + 1n && message.zxid <= lastProposed
  }

  /**
   * BROADCAST-57: whether an ACK is redundant and can be ignored. It is redundant if its zxid is already committed, was
   * already acknowledged by this learner, or is at most (epoch, 0).
   */
  isKnownAck({ learner, message }: On<'ACK'>): boolean {
    const { zxid } = message
    if (!learner.isForwarded || learner.stage === stages.synchronizing) return false
    const { lastCommitted } = this.proposals
    return zxid <= makeZxid(this.epoch, 0n) || zxid <= lastCommitted || zxid <= learner.acknowledged
  }

  addAck({ learner, message }: On<'ACK'>): void {
    assertAtMost(
      message.zxid,
      this.proposals.lastProposed,
      'BROADCAST-54',
      'an ACK counts only after its proposal',
    )
    learner.acknowledged = message.zxid
  }

  commitAcked(): void {
    this.commits.commitAcked()
  }

  /** Whether the learner serves clients, and may forward their requests. */
  serves({ learner }: On<'REQUEST' | 'SYNC' | 'REVALIDATE' | 'PING'>): boolean {
    return learner.stage === stages.uptodate
  }

  passToHost({ learner, message }: On<'REQUEST' | 'SYNC' | 'REVALIDATE' | 'PING'>): void {
    this.effects.push({ type: 'RECEIVED', from: learner.id, message })
  }

  /** BROADCAST-59 */
  pingLearners(): void {
    const ping: LeaderMessage = { type: 'PING', zxid: this.proposals.lastProposed }
    for (const learner of this.learners.all())
      if (learner.stage === stages.uptodate) this.send(learner.id, ping)
  }

  // Leaving

  isPhaseOver(): boolean {
    return this.clock.count - this.phaseBegan > 2 * this.options.initLimit
  }

  /**
   * Whether the leader must step down because it can no longer commit. The usual cause is that too few voters are connected.
   *
   * A reconfiguration adds two more causes. Proposals that were made while it was pending also need a quorum of the old
   * voters, which `canCommitWith` checks. Those voters may have left or become observers, or they may be connected but
   * silent. In both cases, all later writes are blocked. The next leader needs only a quorum of the new voters, so it can
   * commit those proposals.
   */
  hasLostQuorum(): boolean {
    const { learners, proposals } = this
    const { quorums, sid } = this.options
    if (
      !quorums.isQuorum(new Set(this.presentVoters)) ||
      !proposals.canCommitWith(learners.acknowledging(sid))
    )
      return true
    // If the old voters are merely silent, step down only if a quorum of the new voters has responded recently.
    const responsive = learners.acknowledging(sid, this.clock.count - 2 * earlierVoterTicks)
    return !proposals.canCommitWith(responsive) && quorums.isQuorum(responsive)
  }

  /**
   * BROADCAST-61: removes a learner, so that its ACKs no longer count. If it reconnects, a TRUNC may remove the acknowledged
   * proposals from its log.
   */
  dropLearner({ learner }: { readonly learner: LearnerHandler }): void {
    this.learners.remove(learner)
  }

  /** Ends a learner's connection. */
  drop(learner: LearnerHandler, why: string): void {
    this.dropLearner({ learner })
    this.effects.push({ type: 'CLOSE', to: learner.id, why })
  }

  /** BROADCAST-67 */
  refuseMessage({ learner, message }: Arrival<LearnerMessage>): void {
    this.drop(learner, unexpectedText(learner, message))
  }

  /** BROADCAST-62: drops each learner from which the leader expects a message, and which has been silent for too long. */
  dropSilent(): void {
    for (const learner of this.learners.all()) {
      const why = silenceText(learner, this.clock.count, this.options)
      if (why !== undefined) this.drop(learner, why)
    }
  }

  /**
   * BROADCAST-69: whether a slow learner stays connected although its unsent bytes exceed `backlogLimit`. With
   * `stallTimeout` set, the server delays writes for such a learner, as long as the learner shows signs of life.
   */
  isAwaited({ stage, heardAt }: LearnerHandler): boolean {
    const { stallTimeout, tickTime } = this.options
    if (stallTimeout === undefined) return false
    // A learner can't answer while it saves a snapshot, so during synchronization only `initLimit` applies.
    if (stage !== stages.uptodate) return true
    // The current half tick has only begun, so it doesn't count as silence.
    const silentMs = (this.clock.count - heardAt - 1) * (tickTime / 2)
    return silentMs < stallTimeout
  }

  /**
   * BROADCAST-69: drops a learner if its unsent bytes (`waiting`) exceed the backlog limit. The limit is raised by the number
   * of bytes that were sent to synchronize that learner.
   */
  checkBacklog(learner: LearnerHandler, waiting: number): void {
    if (this.isAwaited(learner)) return
    const { backlogLimit = defaultBacklogLimit } = this.options
    if (waiting > backlogLimit + learner.synchronizationSize)
      this.drop(learner, `server ${learner.sid} reads too slowly: ${waiting} bytes are waiting`)
  }

  leave(event: LeaderEvent): void {
    for (const { id } of this.learners.all())
      this.effects.push({ type: 'CLOSE', to: id, why: 'this server stops leading' })
    const { nextLeader } = this.commits
    const leaving: Leaving = { why: explainLeaving(event, this), database: 'withLog', nextLeader }
    this.effects.push({ type: 'LEFT', leaving })
  }

  /** The sids of this server and of the connected voters from which it can expect ACKs. */
  get presentVoters(): readonly bigint[] {
    const { learners, options } = this
    return [...learners.acknowledging(options.sid)].filter((sid) => sid === options.sid || this.isVoter(sid))
  }

  private proposeEpochAfter(acceptedEpoch: number): void {
    this.epoch = Math.max(this.epoch, acceptedEpoch + 1)
  }

  /**
   * RECONFIGURATION-46: whether a learner has missed a reconfig, and can't learn of it from a NEWLEADER sent now. That is the
   * case while this leader isn't established, or another reconfig is pending.
   */
  private wouldSkipMembers({ info }: LearnerHandler): boolean {
    const { lastReconfig } = this.options
    if (lastReconfig === undefined || info!.configVersion >= lastReconfig) return false
    return !this.isEstablished || this.pendingReconfiguration !== undefined
  }

  /**
   * Whether the leader is already sending the maximum number of snapshots. If so, it refuses only those observers that no
   * quorum needs (RECONFIGURATION-47).
   */
  private get sendsManySnapshots(): boolean {
    const sent = this.learners.all().filter(({ isReceivingSnapshot }) => isReceivingSnapshot)
    return sent.length >= (this.options.maxSnapshots ?? Infinity)
  }

  /**
   * Synchronizes a learner. The event SYNCHRONIZE calls `beginSynchronization`, which may drop the learner. A DIFF or TRUNC
   * is sent in full during that call, so SENT can follow at once.
   */
  private synchronize(learner: LearnerHandler): void {
    this.advance(learner, 'SYNCHRONIZE')
    if (this.learners.get(learner.id) === undefined) return
    this.learners.updateLists()
    if (!learner.isReceivingSnapshot) this.advance(learner, 'SENT')
  }

  /** Moves a learner to its next stage, and restarts its timeout. */
  private advance(learner: LearnerHandler, type: LearnerHandlerEvent['type']): void {
    learner.step({ type })
    learner.heardAt = this.clock.count
  }

  private forward(learners: readonly LearnerHandler[], message: LeaderMessage): void {
    for (const learner of learners) {
      learner.forward(message)
      if (learner.isQueueing) this.checkBacklog(learner, learner.queuedSize)
    }
  }
}

/** The leader's state when it left its role. */
interface LastState {
  readonly epoch: number
  readonly isEstablished: boolean
  /** The sids of this server and of the connected voters from which it can expect ACKs. */
  readonly presentVoters: readonly bigint[]
  /** The voters that have sent FOLLOWERINFO, ACKEPOCH, and the ACK of NEWLEADER, respectively. */
  readonly connected: VotersSet
  readonly accepted: VotersSet
  readonly synced: VotersSet
}

/** Why a server stopped leading, for the log. */
function explainLeaving(event: LeaderEvent, state: LastState): string {
  const { epoch, isEstablished, presentVoters, connected, accepted, synced } = state
  switch (event.type) {
    case 'GIVE_UP':
    case 'LOG_FAILED':
      return event.why
    case 'PROPOSE':
      return `epoch ${epoch} has used all its zxids`
    default:
      return isEstablished
        ? `lost the quorum: left are servers ${presentVoters.join(', ')}`
        : `no quorum in time: connected ${connected.toString()}; ` +
            `accepted epoch ${epoch}: ${accepted.toString()}; synchronized: ${synced.toString()}`
  }
}
