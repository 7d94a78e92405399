/**
 * This class holds the variables of one server's election, and the guards and actions of `election-machine.ts`.
 *
 * `heard` is the notification being handled. The "proposal" is this server's current vote. Once a quorum shares that vote,
 * the server waits briefly for a better one, and then "settles", which makes the vote final. A "joining" server has no vote
 * in the active configuration.
 *
 * `tally` holds two sets of votes. One is for this round. The other is for votes from "outside" the election, sent by servers
 * that already follow or lead. Apache calls the two sets `recvset` and `outofelection`.
 */
import { assert } from '../assert.js'
import type { PeerState } from '../wire/peer/notification.js'
import type { ElectionEvent, PeerNotification } from './election-event.js'
import type { ElectionOptions } from './election-options.js'
import type { SentNotification } from './election-steps.js'
import type { ElectionTimes } from './election-times.js'
import { Tally } from './tally.js'
import {
  type History,
  isGreater,
  isSameVote,
  nobody,
  observersVote,
  type OwnHistory,
  unknownZxid,
  type Vote,
} from './vote.js'

type NotificationEvent = Extract<ElectionEvent, { readonly type: 'NOTIFICATION' }>

export class VoterState {
  /** The election's logical clock. It is 0 before the first round (ELECTION-16), and is 0 again after a crash (ELECTION-25). */
  round = 0n
  /** This server's current vote while it looks for a leader, and afterwards its vote for the elected leader. */
  vote: Vote | undefined
  /** This server's epoch and last zxid at the beginning of the round. */
  history: OwnHistory = { zxid: 0n, peerEpoch: 0n }
  /**
   * The voters that elected the leader and haven't switched to another candidate. The set only matters if that leader is
   * this server, and only until its epoch is established.
   */
  supporters = new Set<bigint>()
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

  /** ELECTION-62: whether the sender is an observer, or is not in this server's configuration. */
  isFromNonVoter({ heard }: NotificationEvent): boolean {
    return !this.options.voters.has(heard.from)
  }

  /** ELECTION-36 */
  isFromLooking({ heard }: NotificationEvent): boolean {
    return heard.state === 'LOOKING'
  }

  /**
   * ELECTION-22: whether an empty server learns that its ensemble has had a leader before. That doesn't matter if the
   * candidate has every committed write (HISTORY-32).
   */
  disprovesNewEnsemble({ heard: { vote, candidate } }: NotificationEvent): boolean {
    return this.history.origin === 'empty' && vote.peerEpoch > 0n && candidate !== 'isInEveryQuorum'
  }

  /** ELECTION-33: whether the sender is in an earlier round. Its vote is stale, so it is answered and not counted. */
  isLagging({ heard }: NotificationEvent): boolean {
    return heard.state === 'LOOKING' && heard.round < this.round && !this.joinsAnyRound
  }

  /**
   * ELECTION-32: whether a notification is ignored. A server that may have lost its data takes no part in a round, because it
   * could complete a quorum in which every server lacks some committed write.
   */
  isIgnored({ heard }: NotificationEvent): boolean {
    const { state, vote } = heard
    if (state === 'OBSERVING') return true
    if (!this.options.voters.has(vote.leader) && !this.isFromObserverAhead(heard)) return true
    if (this.endangersCommitted(heard)) return true
    return state === 'LOOKING' && (this.history.zxid === unknownZxid || vote.zxid === unknownZxid)
  }

  /**
   * ELECTION-34: whether to switch to the sender's round. That round must be later than this server's, except that a joining
   * server which still votes for nobody also adopts an earlier round.
   */
  isOfLaterRound({ heard: { state, round } }: NotificationEvent): boolean {
    return state === 'LOOKING' && (round > this.round || (round < this.round && this.joinsAnyRound))
  }

  /** ELECTION-40 */
  isBetterProposal(event: NotificationEvent): boolean {
    return this.isFromLooking(event) && this.isBetterThanMine(event)
  }

  /** ELECTION-44 */
  isLaggingVoter(event: NotificationEvent): boolean {
    return this.isLagging(event) && !this.isFromNonVoter(event) && !this.disprovesNewEnsemble(event)
  }

  /**
   * ELECTION-44: whether a notification is dropped while this server waits for a better vote. A voter's vote that isn't
   * better is dropped even if it is from a later round or from a leader.
   */
  isNothingBetter(event: NotificationEvent): boolean {
    return (
      !this.isFromNonVoter(event) &&
      !this.disprovesNewEnsemble(event) &&
      !this.isLagging(event) &&
      !this.isBetterThanMine(event)
    )
  }

  /**
   * ELECTION-52: whether a quorum of this round supports the sender's leader, and that leader is known to lead. If the leader
   * is this server, it can confirm that itself. Any other leader must have sent a notification with the state LEADING.
   */
  isDecidedInRound({ heard }: NotificationEvent): boolean {
    if (heard.round !== this.round) return false
    const supporters = this.tally.supportersInRound(heard)
    if (!this.options.isObserver && isSameVote(this.vote!, heard.vote)) supporters.add(this.options.sid)
    return (
      this.options.isQuorum(supporters) &&
      (this.confirmsOwnLeadership(heard) ?? this.tally.hasLeaderInRound(heard))
    )
  }

  /** ELECTION-54, RECONFIGURATION-44: whether a quorum already follows the sender's leader, in whatever round. */
  isDecidedOutside({ heard }: NotificationEvent): boolean {
    const supporters = this.tally.supportersOutside(heard)
    if (!(this.options.isQuorumToJoin?.(supporters) ?? this.options.isQuorum(supporters))) return false
    return this.confirmsOwnLeadership(heard) ?? this.tally.hasLeaderOutside(heard)
  }

  /**
   * ELECTION-42, ELECTION-43: whether a quorum has sent the same vote as this server's current one. It is false on a server
   * that may have lost its data (ELECTION-22). An observer doesn't count itself (ELECTION-60).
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

  /**
   * ELECTION-23: begins the next round. The server drops the votes that it has received, and sends its first vote to the
   * other voters.
   */
  beginRound({ history }: { readonly history: OwnHistory }): void {
    const first = this.initialVote(history)
    this.previousVote = this.options.hasObservers ? (this.vote ?? first) : undefined
    this.round++
    this.history = history
    this.vote = first
    this.tally.clear()
    this.voted.clear()
    this.supporters.clear()
    this.times.beginRound()
    this.sendToAll()
  }

  /**
   * ELECTION-77: gives up the current round. It restores the vote for the previous leader, so that the next round still
   * answers observers with it.
   */
  abandonRound(): void {
    this.vote = this.previousVote
  }

  /** ELECTION-22: begins the next round as a server that may have lost its data. */
  beginRoundAsEmpty(): void {
    this.abandonRound()
    this.beginRound({ history: { zxid: unknownZxid, peerEpoch: 0n } })
  }

  /** ELECTION-31: sends this server's current vote to every other voter. */
  sendToAll(): void {
    for (const sid of this.options.voters)
      if (sid !== this.options.sid) this.send(sid, this.notification('LOOKING', this.vote!))
  }

  /**
   * ELECTION-26: a server that a reconfiguration is adding first votes for nobody. If it still does at a timeout, it
   * proposes itself.
   */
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

  /**
   * ELECTION-34: joins the sender's round, and drops the votes of the old round. The server then proposes either the received
   * vote or its own first vote, whichever is better.
   */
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

  /** ELECTION-33: sends this server's round and vote to a sender that is in an earlier round, so that it can catch up. */
  answerLagging({ heard }: NotificationEvent): void {
    this.send(heard.from, this.notification('LOOKING', this.vote!))
  }

  /** ELECTION-36: a leader answers with its final vote and the state LEADING (ELECTION-15). */
  answerAsLeader({ heard }: NotificationEvent): void {
    this.send(heard.from, this.notification('LEADING', this.vote!))
  }

  /**
   * ELECTION-36: answers with this server's final vote, and the state FOLLOWING or OBSERVING. That state depends on the
   * current configuration, because a reconfiguration can turn a follower into an observer, or the reverse, after the
   * election.
   */
  answerAsLearner({ heard }: NotificationEvent): void {
    this.send(heard.from, this.notification(this.isVoter() ? 'FOLLOWING' : 'OBSERVING', this.vote!))
  }

  /** ELECTION-62: a looking server answers an observer with the vote for its previous leader. */
  answerNonVoter({ heard }: NotificationEvent): void {
    this.send(heard.from, this.notification('LOOKING', this.previousVote ?? this.initialVote(this.history)))
  }

  /**
   * ELECTION-51, ELECTION-55: stores the vote of a sender that already leads or follows. If the sender is in this server's
   * round, the vote also counts in that round.
   */
  recordEstablished({ heard }: NotificationEvent): void {
    this.tally.recordEstablished(heard)
    if (heard.round === this.round) this.tally.record(heard)
  }

  /** ELECTION-44 */
  restartWait(): void {
    this.times.restartWait()
  }

  /** ELECTION-46: makes this server's current vote final, and remembers which voters share it. */
  settle(): void {
    this.supporters = this.supportersOfProposal()
  }

  noteDecision(): void {
    this.hasJustDecided = true
  }

  /** ELECTION-52, ELECTION-56: adopts the leader that a quorum has elected in this round. */
  followRound({ heard }: NotificationEvent): void {
    this.vote = heard.vote
  }

  /** ELECTION-54, ELECTION-56: adopts the leader that a quorum follows already, and the round of its election. */
  followEstablished({ heard }: NotificationEvent): void {
    this.vote = heard.vote
    this.round = heard.round
  }

  /**
   * ELECTION-58: puts the leader's new epoch into the vote, so that a server that joins later receives the same vote from
   * every member of the ensemble.
   */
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
    this.supporters = new Set(this.options.voters)
  }

  /**
   * ELECTION-27: whether this server adopts a sender's round even if that round is earlier. A server that a reconfiguration
   * is adding begins with a vote for `nobody`. The other servers ignore that vote, so they never move up to its round. If it
   * also rejected their votes as stale, neither side would count the other's votes.
   */
  private get joinsAnyRound(): boolean {
    return this.options.isJoining && this.vote!.leader === nobody
  }

  /**
   * ELECTION-28: whether a notification is the first vote of a later round, sent by an observer that doesn't know yet that
   * the pending configuration makes it a voter.
   */
  private isFromObserverAhead({ from, state, vote, round }: PeerNotification): boolean {
    const isFirstVote = state === 'LOOKING' && vote.zxid === observersVote.zxid
    return isFirstVote && round > this.round && !this.options.isActive(from)
  }

  /** HISTORY-22: whether a vote could make this server follow a leader that lacks its last committed change. */
  private endangersCommitted({ state, vote, candidate }: PeerNotification): boolean {
    if (candidate !== 'lacksCommitted') return false
    return state !== 'LOOKING' || isGreater(vote, this.initialVote(this.history))
  }

  private supportersOfProposal(): Set<bigint> {
    const supporters = this.tally.supportersOf(this.vote!)
    if (!this.options.isObserver) supporters.add(this.options.sid)
    return supporters
  }

  /**
   * Returns this server's first vote in a round. A voter votes for itself (ELECTION-20). An observer (ELECTION-21), and a
   * server that a reconfiguration is adding (ELECTION-26), vote for nobody.
   */
  private initialVote({ zxid, peerEpoch }: History): Vote {
    const { sid, isObserver, isJoining } = this.options
    return isObserver ? observersVote : { leader: isJoining ? nobody : sid, zxid, peerEpoch }
  }

  private isBetterThanMine({ heard }: NotificationEvent): boolean {
    return this.isBetter(heard.vote, this.vote!)
  }

  /**
   * ELECTION-13, ELECTION-14, ELECTION-26: whether one vote beats another. If their histories are equal, a candidate that
   * votes in the active configuration beats one that doesn't.
   */
  private isBetter(vote: Vote, than: Vote): boolean {
    const { options } = this
    if (!options.canLead(vote.leader)) return false
    const isActive = options.isActive(vote.leader)
    const isSameHistory = vote.peerEpoch === than.peerEpoch && vote.zxid === than.zxid
    return isSameHistory && isActive !== options.isActive(than.leader) ? isActive : isGreater(vote, than)
  }

  /**
   * ELECTION-53: if a vote is for this server, returns whether this server accepts the leadership, which it does only if the
   * vote is from its current round. Returns undefined if the vote is for another server.
   */
  private confirmsOwnLeadership({ vote, round }: PeerNotification): boolean | undefined {
    return vote.leader === this.options.sid ? round === this.round : undefined
  }

  /** ELECTION-30 */
  private notification(state: PeerState, vote: Vote): SentNotification {
    return { state, ...vote, round: this.round, config: this.options.configText }
  }
}
