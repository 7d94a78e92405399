/** The simulation's oracle for SERVICE-27: a server must stop serving if its leader or quorum is silent, as measured by the network. */
import { verifierOf } from '../../../server/config/ensemble-config.js'
import type { End } from '../connection.js'
import type { Timing } from '../fault.js'
import type { SimulatedNetwork } from '../network.js'
import type { SimulatedMember } from '../simulated-member.js'
import type { Roles, Term } from './roles.js'
import { Violation } from './violation.js'

/** One tick for the server's timer, and one for the interval of this check. */
const slackTicks = 2

/** A server's contact with another one. */
interface Contact {
  heardAt: number
  /** The time until which the other server's silence is allowed. */
  deadline: number
}

export class Timeliness {
  /** A term is a server's time in one role under one leader. Each term starts with fresh contacts. */
  private readonly contacts = new WeakMap<Term, Map<SimulatedMember, Contact>>()
  private dueAt = 0

  constructor(
    private readonly network: SimulatedNetwork,
    private readonly roles: Roles,
    private readonly timing: Timing,
  ) {}

  /** Called after every event, and works once a tick. Throws a {@link Violation}. */
  check(members: readonly SimulatedMember[]): void {
    const { now } = this.network.queue
    if (now < this.dueAt) return
    this.dueAt = now + this.timing.tickTime
    const ends = this.network.serverEnds
    for (const member of members) {
      const term = this.roles.termOf(Number(member.sid))
      if (term === undefined) continue
      const heard = members.filter(
        (other) => other === member || now <= this.extendDeadline(term, other, ends),
      )
      const sids = new Set(heard.map(({ sid }) => sid))
      if (leads(term) ? verifierOf(member.kept.active).isQuorum(sids) : sids.has(BigInt(term.leader)))
        continue
      const silent = leads(term) ? 'no quorum' : 'no leader'
      throw new Violation(
        'SERVICE-27',
        `server ${member.sid} still serves, although it has heard from ${silent} for more than ${this.timing.syncLimit} ticks`,
      )
    }
  }

  /** Updates and returns the time until which a server may rely on another one. */
  private extendDeadline(term: Term, other: SimulatedMember, ends: readonly End[]): number {
    const { queue, pausedUntil } = this.network
    const { tickTime, initLimit, syncLimit } = this.timing
    const { host, clockError } = term.member
    const contacts = this.contacts.get(term) ?? new Map<SimulatedMember, Contact>()
    const known = contacts.get(other)
    const mayBeJoining = leads(term) && this.roles.termOf(Number(other.sid))?.epoch !== term.epoch
    // Silence doesn't count before the first check, while the server's own clock is slow, or while it is paused.
    const heardAt = Math.max(
      known === undefined || clockError.rate < 1 ? queue.now : 0,
      pausedUntil.get(host) ?? 0,
      // A follower that reads its snapshot sends nothing, but the leader sees the bytes leave.
      ...ends
        .filter((end) => end.host === host && end.peer === other.host)
        .map((end) => Math.max(end.heardAt, mayBeJoining ? end.other.heardAt : 0)),
    )
    if (known !== undefined && heardAt <= known.heardAt) return known.deadline
    const ticks = syncLimit + slackTicks + (mayBeJoining ? initLimit : 0)
    const deadline = Math.max(known?.deadline ?? 0, heardAt + ticks * tickTime)
    this.contacts.set(term, contacts.set(other, { heardAt, deadline }))
    return deadline
  }
}

const leads = ({ member, leader }: Term): boolean => Number(member.sid) === leader
