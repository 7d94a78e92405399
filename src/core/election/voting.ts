/**
 * The variables of one server's election, and the guards and actions of `election-machine.ts`.
 *
 * `heard` is the notification being handled. The "proposal" is this server's current vote. Once a quorum shares it, the server
 * waits briefly for a better vote, and then "settles" on it. A "joining" server has no vote in the active configuration.
 *
 * `tally` holds two sets of votes: those of this round, and those from "outside" the election, of servers that follow or
 * lead already (`isSettled`). Apache calls them `recvset` and `outofelection`.
 */
import { assert } from '../assert.js'
import type { PeerState } from '../wire/peer/notification.js'
import type { ElectionEvent, PeerNotification } from './election-event.js'
import type { ElectionOptions } from './election-options.js'
import type { SentNotification } from './election-steps.js'
import type { ElectionTimes } from './election-times.js'
import { isSettled, Tally } from './tally.js'
import { type History, isGreater, isSameVote, nobody, observersVote, unknownZxid, type Vote } from './vote.js'

type NotificationEvent = Extract<ElectionEvent, { readonly type: 'NOTIFICATION' }>

export class VoterState {
  /** The logical clock; 0 before the first round (ELECTION-16), and so again after a crash (ELECTION-25). */
  round = 0n
  /** While looking, the proposal; afterwards, the vote for the elected leader. */
  vote: Vote | undefined
  /** The server's history when the round began. */
  history: History = { zxid: 0n, peerEpoch: 0n }
  /** The voters that still support this server, until its epoch is established. */
  readonly supporters = new Set<bigint>()
  /** The voters that sent a vote of this round (ELECTION-49). */
  readonly voted = new Set<bigint>()
  /** The vote for the previous leader, with which a looking server answers observers (ELECTION-62). */
  private previousVote: Vote | undefined
  private readonly tally = new Tally()
  /** Whether the current step has decided on a leader. */
  hasJustDecided = false

  constructor(
    public options: ElectionOptions,
    private readonly send: (to: bigint, notification: SentNotification) => void,
    private readonly times: ElectionTimes,
  ) {}

  // --- guards ---

  /** ELECTION-62 */
  isFromNonVoter({ heard }: NotificationEvent): boolean {
    return !this.options.voters.has(heard.from)
  }

  /** ELECTION-36 */
  isFromLooking({ heard }: NotificationEvent): boolean {
    return heard.state === 'LOOKING'
  }

  /** ELECTION-33: whether the sender is in an earlier round. Its vote is stale, so it is answered and not counted. */
  isLagging({ heard }: NotificationEvent): boolean {
    return heard.state === 'LOOKING' && heard.round < this.round && !this.joinsAnyRound
  }

  /**
   * ELECTION-32: a server that may have lost its data takes no part. It could complete a quorum in which nobody has a committed
   * write.
   */
  isIgnored({ heard }: NotificationEvent): boolean {
    const { state, vote } = heard
    if (state === 'OBSERVING') return true
    if (!this.options.voters.has(vote.leader) && !this.isFromObserverAhead(heard)) return true
    return state === 'LOOKING' && (this.history.zxid === unknownZxid || vote.zxid === unknownZxid)
  }

  /** ELECTION-34: whether to switch to the sender's round. A joining server without a candidate adopts an earlier one too. */
  isOfLaterRound({ heard: { state, round } }: NotificationEvent): boolean {
    return state === 'LOOKING' && (round > this.round || (round < this.round && this.joinsAnyRound))
  }

  /** ELECTION-40 */
  isBetterProposal(event: NotificationEvent): boolean {
    return this.isFromLooking(event) && this.isBetterThanMine(event)
  }

  /** ELECTION-44 */
  isLaggingVoter(event: NotificationEvent): boolean {
    return this.isLagging(event) && !this.isFromNonVoter(event)
  }

  /** ELECTION-44: a vote that isn't better, of any round and state, changes nothing during the wait. */
  isNothingBetter(event: NotificationEvent): boolean {
    return !this.isFromNonVoter(event) && !this.isLagging(event) && !this.isBetterThanMine(event)
  }

  /**
   * ELECTION-52: whether a quorum of this round supports the sender's leader, which is known to lead. If that leader is
   * this server, it confirms that itself. Any other must have announced LEADING.
   */
  isDecidedInRound({ heard }: NotificationEvent): boolean {
    if (!isSettled(heard.state) || heard.round !== this.round) return false
    const supporters = this.tally.supportersInRound(heard)
    if (!this.options.isObserver && isSameVote(this.vote!, heard.vote)) supporters.add(this.options.sid)
    return (
      this.options.isQuorum(supporters) &&
      (this.confirmsOwnLeadership(heard) ?? this.tally.hasLeaderInRound(heard))
    )
  }

  /** ELECTION-54, RECONFIGURATION-44: whether a quorum already follows the sender's leader, in whatever round. */
  isDecidedOutside({ heard }: NotificationEvent): boolean {
    if (!isSettled(heard.state)) return false
    const supporters = this.tally.supportersOutside(heard)
    if (!(this.options.isActiveQuorum?.(supporters) ?? this.options.isQuorum(supporters))) return false
    return this.confirmsOwnLeadership(heard) ?? this.tally.hasLeaderOutside(heard)
  }

  /**
   * ELECTION-42, ELECTION-43: whether a quorum shares the proposal. It is false on a server that may have lost its data
   * (ELECTION-22). An observer doesn't count itself (ELECTION-60).
   */
  hasQuorum(): boolean {
    return this.history.zxid !== unknownZxid && this.options.isQuorum(this.supportersOfProposal())
  }

  /** ELECTION-47 */
  isElected(): boolean {
    return this.vote!.leader === this.options.sid
  }

  /** ELECTION-47 */
  isVoter(): boolean {
    return !this.options.isObserver
  }

  // --- actions ---

  /** ELECTION-23 */
  beginRound({ history }: { readonly history: History }): void {
    const first = this.initialVote(history)
    this.previousVote = this.options.hasObservers ? (this.vote ?? first) : undefined
    this.round++
    this.history = history
    this.vote = first
    this.tally.clear()
    this.voted.clear()
    this.times.beginRound()
    this.sendToAll()
  }

  /** ELECTION-77: the round is over without a leader. */
  abandonRound(): void {
    this.vote = this.previousVote
  }

  /** ELECTION-31 */
  sendToAll(): void {
    for (const sid of this.options.voters)
      if (sid !== this.options.sid) this.send(sid, this.notification('LOOKING', this.vote!))
  }

  /** ELECTION-26: a joining server that has found no candidate proposes itself. */
  nominate(): void {
    const { isObserver, sid } = this.options
    if (!isObserver && this.vote!.leader === nobody) this.vote = { ...this.vote!, leader: sid }
  }

  /** ELECTION-40 */
  adopt(event: NotificationEvent): void {
    assert(this.isBetterThanMine(event), 'ELECTION-80', 'a proposal only gets better within a round')
    this.record(event)
    this.vote = event.heard.vote
    this.sendToAll()
  }

  /** ELECTION-41 */
  record({ heard }: NotificationEvent): void {
    this.tally.record(heard)
  }

  /** ELECTION-34: drops the votes of the earlier round, and takes the better of the received and its own first vote. */
  joinRound({ heard }: NotificationEvent): void {
    const first = this.initialVote(this.history)
    this.round = heard.round
    this.vote = this.isBetter(heard.vote, first) ? heard.vote : first
    this.tally.clearRound()
    this.voted.clear()
    this.tally.record(heard)
    this.times.beginRound()
    this.sendToAll()
  }

  /** ELECTION-33 */
  answerLagging({ heard }: NotificationEvent): void {
    this.send(heard.from, this.notification('LOOKING', this.vote!))
  }

  /** ELECTION-36: the answer has the state of the server's role (ELECTION-15). */
  answerAsLeader({ heard }: NotificationEvent): void {
    this.send(heard.from, this.notification('LEADING', this.vote!))
  }

  /** ELECTION-36: a reconfiguration can give a learner a vote, or take it away, after the election. */
  answerAsLearner({ heard }: NotificationEvent): void {
    this.send(heard.from, this.notification(this.isVoter() ? 'FOLLOWING' : 'OBSERVING', this.vote!))
  }

  /** ELECTION-62: a looking server answers an observer with the vote for its previous leader. */
  answerNonVoter({ heard }: NotificationEvent): void {
    this.send(heard.from, this.notification('LOOKING', this.previousVote ?? this.initialVote(this.history)))
  }

  /** ELECTION-51, ELECTION-55 */
  recordEstablished({ heard }: NotificationEvent): void {
    this.tally.recordEstablished(heard)
    if (heard.round === this.round) this.tally.record(heard)
  }

  /** ELECTION-44 */
  restartWait(): void {
    this.times.restartWait()
  }

  /** ELECTION-46 */
  settle(): void {
    this.supporters.clear()
    for (const sid of this.supportersOfProposal()) this.supporters.add(sid)
    this.endRound()
  }

  noteDecision(): void {
    this.hasJustDecided = true
  }

  /** ELECTION-52, ELECTION-56: adopts the leader that a quorum has elected in this round. */
  followRound({ heard }: NotificationEvent): void {
    this.supporters.clear()
    this.vote = heard.vote
    this.endRound()
  }

  /** ELECTION-54, ELECTION-56: adopts the leader that a quorum follows already, and the round of its election. */
  followEstablished({ heard }: NotificationEvent): void {
    this.supporters.clear()
    this.vote = heard.vote
    this.round = heard.round
    this.endRound()
  }

  /** ELECTION-58: puts the leader's new epoch into the vote, so that a joining server gets matching answers from all. */
  updateEpoch({ peerEpoch }: { readonly peerEpoch: bigint }): void {
    this.vote = { ...this.vote!, peerEpoch }
  }

  /**
   * RECONFIGURATION-32: adopts the successor that the outgoing leader has named in a reconfiguration. No votes were cast,
   * so every voter counts as a supporter until it votes otherwise (ELECTION-48).
   */
  voteForNamed({ leader }: { readonly leader: bigint }): void {
    const { zxid, peerEpoch } = this.vote ?? this.history
    this.vote = { leader, zxid, peerEpoch }
    this.supporters.clear()
    for (const voter of this.options.voters) this.supporters.add(voter)
    this.endRound()
  }

  /**
   * ELECTION-27: whether this server adopts even an earlier round. A joining server begins with a vote for `nobody`. The
   * others ignore that vote, and so never move up to its round. If it rejected their votes as stale too, neither side would
   * count the other.
   */
  private get joinsAnyRound(): boolean {
    return this.options.isJoining && this.vote!.leader === nobody
  }

  /** ELECTION-28: whether an observer that doesn't know of its pending promotion has begun a later round. */
  private isFromObserverAhead({ from, state, vote, round }: PeerNotification): boolean {
    const isFirstVote = state === 'LOOKING' && vote.zxid === observersVote.zxid
    return isFirstVote && round > this.round && !this.options.isActive(from)
  }

  private endRound(): void {
    this.previousVote = undefined
    this.tally.clear()
  }

  private supportersOfProposal(): Set<bigint> {
    const supporters = this.tally.supportersOf(this.vote!)
    if (!this.options.isObserver) supporters.add(this.options.sid)
    return supporters
  }

  /** ELECTION-20, ELECTION-21, ELECTION-26 */
  private initialVote({ zxid, peerEpoch }: History): Vote {
    const { sid, isObserver, isJoining } = this.options
    return isObserver ? observersVote : { leader: isJoining ? nobody : sid, zxid, peerEpoch }
  }

  private isBetterThanMine({ heard }: NotificationEvent): boolean {
    return this.isBetter(heard.vote, this.vote!)
  }

  /** ELECTION-13, ELECTION-14, ELECTION-26: the order of votes. Between equal histories, a voter of the active configuration wins. */
  private isBetter(vote: Vote, than: Vote): boolean {
    const { options } = this
    if (!options.canLead(vote.leader)) return false
    const isActive = options.isActive(vote.leader)
    const isSameHistory = vote.peerEpoch === than.peerEpoch && vote.zxid === than.zxid
    return isSameHistory && isActive !== options.isActive(than.leader) ? isActive : isGreater(vote, than)
  }

  /**
   * ELECTION-53: whether this server accepts that others follow it, which it does only in its own round. Undefined if the vote
   * is for another server.
   */
  private confirmsOwnLeadership({ vote, round }: PeerNotification): boolean | undefined {
    return vote.leader === this.options.sid ? round === this.round : undefined
  }

  /** ELECTION-30 */
  private notification(state: PeerState, vote: Vote): SentNotification {
    return { state, ...vote, round: this.round, config: this.options.configText }
  }
}
