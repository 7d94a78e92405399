/**
 * The simulation's oracle for needless failovers (WIRE-87). A running server may lose its role only through a fault of its own or
 * of its link to the leader, with its leader or quorum, or by a reconfiguration.
 */
import type { EnsembleConfig } from '../../../server/config/ensemble-config.js'
import type { SimulatedMember } from '../simulated-member.js'
import type { ActiveMembers } from './active-members.js'
import { type InjectedFaults, isMild } from './injected-faults.js'
import { Violation } from './violation.js'

/** A server's time as the leader, or as a learner of one leader. */
export interface Term {
  readonly member: SimulatedMember
  /** The identity of the member's process. A restart replaces it. */
  readonly server: object
  readonly epoch: number
  /** The sid of the epoch's leader. */
  readonly leader: number
  /** The server's stored configuration when the term began. */
  readonly config: EnsembleConfig
}

export class Roles {
  private readonly terms = new Map<number, Term>()
  /** The leader's sid by epoch. The other maps are by sid. */
  private readonly leaders = new Map<number, number>()
  private readonly lastEpochs = new Map<number, number>()
  private readonly endTimes = new Map<number, number>()

  constructor(
    private readonly faults: InjectedFaults,
    private readonly active: ActiveMembers,
  ) {}

  established(member: SimulatedMember, epoch: number, isLeader: boolean): void {
    const sid = Number(member.sid)
    if (isLeader) this.leaders.set(epoch, sid)
    this.lastEpochs.set(sid, epoch)
    this.terms.set(sid, {
      member,
      server: member.server!,
      epoch,
      leader: this.leaderOf(epoch),
      config: member.kept.active,
    })
  }

  leaderOf(epoch: number): number {
    return this.leaders.get(epoch)!
  }

  /** Undefined while the server doesn't serve. */
  termOf(sid: number): Term | undefined {
    const term = this.terms.get(sid)
    return term !== undefined && isServing(term) ? term : undefined
  }

  /** The last epoch in which a server has served. */
  epochOf(sid: number): number {
    return this.lastEpochs.get(sid) ?? 0
  }

  /** SESSION-53: whether a leader of an epoch before `epoch` still serves, and server `sid` may be following it. */
  hasLeaderBefore(sid: number, epoch: number): boolean {
    return [...this.leaders.keys()].some((led) => this.epochOf(sid) <= led && led < epoch && this.isLed(led))
  }

  /** Whether a term continues under the newest leader, and no fault keeps its session heartbeats from that leader. */
  isUndisturbed(term: Term | undefined): boolean {
    if (term === undefined) return false
    const sid = Number(term.member.sid)
    return (
      this.termOf(sid) === term &&
      this.isCurrent(term) &&
      this.faults.affecting(sid, term.leader).every(isMild)
    )
  }

  /** Whether a server has served the current leader since some time, with no fault on either of them or between them. */
  isFaultlessSince(sid: number, since: number): boolean {
    const term = this.termOf(sid)
    if (term === undefined || !this.isCurrent(term) || (this.endTimes.get(sid) ?? -Infinity) >= since)
      return false
    return [sid, term.leader].every((each) => this.faults.affecting(each, term.leader, since).length === 0)
  }

  /** Called after every event. @param needsCause whether an end without a cause throws a {@link Violation} */
  endTerms(now: number, needsCause: boolean): void {
    for (const [sid, term] of this.terms) {
      if (isServing(term)) continue
      this.terms.delete(sid)
      this.endTimes.set(sid, now)
      if (needsCause && term.member.server === term.server && !this.hasCause(sid, term))
        throw new Violation('WIRE-87', `server ${sid} has lost its role, although no fault justifies that`)
    }
  }

  private hasCause(sid: number, term: Term): boolean {
    const { epoch, leader } = term
    // Whether a reconfiguration ends the term.
    const isDisplaced = ({ member, config }: Term) =>
      this.active.displaces(member.sid, BigInt(leader), config)
    const isFaulty = (each: number) =>
      this.faults.affecting(each, leader).some(({ type }) => type !== 'clockRate' && type !== 'reconfigure')
    if (isFaulty(sid) || isDisplaced(term)) return true
    if (sid !== leader) return !this.isLed(epoch) || isDisplaced(this.termOf(leader)!)
    const followers = [...this.terms.keys()].filter(
      (each) => this.termOf(each)?.epoch === epoch && !observes(this.termOf(each)!) && !isFaulty(each),
    )
    return !this.active.isQuorum([sid, ...followers])
  }

  private isLed(epoch: number): boolean {
    return this.termOf(this.leaderOf(epoch))?.epoch === epoch
  }

  private isCurrent({ epoch }: Term): boolean {
    return this.isLed(epoch) && epoch === Math.max(...this.lastEpochs.values())
  }
}

/** An observer acknowledges nothing, even if a pending configuration gives it a vote. */
const observes = ({ member, config }: Term): boolean => config.members.get(member.sid)?.role === 'observer'

/** Whether the term's process still runs and serves clients. It has a `core` only then. */
const isServing = ({ member, server }: Term): boolean =>
  member.server === server && member.server.core !== undefined
