/** Measures write downtime in the simulation's liveness phase, and detects the conditions under which BROADCAST-86 sets no deadline. */
import type { Fault, Schedule } from '../ensemble/fault.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { SimulatedMember } from '../ensemble/simulated-member.js'
import type { Ensemble } from '../overload/overload.js'
import { deriveBounds, sampleInterval, tickTime, timingOf } from './bounds.js'
import { faultTimes, isLoad } from './phase.js'
import { probeLoads } from './probe-loads.js'

/** The longest gap, in ms, between the writes of a probe (a test client) that doesn't count as an outage. */
const usualGap = probeLoads.shortWriter.maxRest + tickTime / 2

/** The elections of one server that interruptions excuse, until a write commits or another fault begins. */
const maxExcusedElections = 3
/** Milliseconds of the phase without a write, after which an operator stops a leader whose faults excuse that. */
const operatorDelay = 10 * tickTime

/** The downtime of a run, measured up to the time `end`. */
export interface Downtime {
  readonly end: number
  /** The times of the samples without a recent write. */
  readonly samples: readonly number[]
}

export class Outages {
  readonly samples: number[] = []
  /** The total milliseconds in which no deadline applied. */
  unboundedMs = 0
  /** The last time at which no deadline applied. */
  excusedAt = 0
  private writtenAt = 0
  private faultyAt = 0
  /** The times of each server's elections since `stalledSince`. */
  private readonly elections = new Map<SimulatedMember, Set<number>>()

  constructor(
    private readonly ensemble: Ensemble,
    private readonly quorum: readonly number[],
  ) {}

  written(): void {
    this.writtenAt = this.ensemble.queue.now
  }

  sample(): void {
    const { members, queue, schedule } = this.ensemble
    const quorum = members.filter(({ sid }) => this.quorum.includes(Number(sid)))
    const leaders = quorum
      .flatMap(({ elected }) => (elected ? [members[elected.leader - 1]!] : []))
      .filter(({ isUp }) => isUp)
    // These outages depend on chance. They aren't counted, because they would blur `compareDowntime`.
    const isUnlucky =
      quorum.filter((each) => this.isExcused(each)).length > 0 ||
      leaders.some((each) => this.isBadlyLinked(each))
    if (!isUnlucky && queue.now - this.writtenAt > usualGap) this.samples.push(queue.now)
    // A server has no `core` until it serves clients. So this leader has a slow disk, and is still establishing its epoch.
    const isTooSlow = ({ diskFactor, server }: SimulatedMember) =>
      diskFactor > 1 && server!.core === undefined
    if (!isUnlucky && !leaders.some(isTooSlow)) return
    this.excusedAt = queue.now
    this.unboundedMs += sampleInterval
    // Schedules without settings replay without the operator.
    if (schedule.settings === undefined || queue.now - this.stalledSince < operatorDelay) return
    for (const leader of leaders.filter((each) => this.isBadlyLinked(each) || isTooSlow(each)))
      leader.crash('kill')
  }

  /** The last write, or start of a fault, in the phase. Before the phase it lies ahead. */
  private get stalledSince(): number {
    const { queue, schedule } = this.ensemble
    return Math.max(
      this.writtenAt,
      schedule.duration,
      ...faultTimes(schedule).filter((at) => at <= queue.now),
    )
  }

  /** BROADCAST-86: a permanent fault doesn't excuse one failed election after the other. */
  private isExcused(member: SimulatedMember): boolean {
    const times = [...(this.elections.get(member) ?? []), member.elected?.at ?? 0]
    const counted = new Set(times.filter((at) => at >= this.stalledSince))
    this.elections.set(member, counted)
    return counted.size <= maxExcusedElections && this.isInterrupted(member)
  }

  /** Before the phase: writes resume whenever all faults have ended. */
  checkResumed(): void {
    const { faults, members, network, queue, schedule } = this.ensemble
    const isFaulty = (member: SimulatedMember) =>
      !member.isUp ||
      members.some(({ sid }) => faults.affecting(Number(member.sid), Number(sid), queue.now).length > 0)
    if (members.some(isFaulty) || network.names!.failing.size > 0) this.faultyAt = queue.now
    const bound = deriveBounds(schedule).oneFailover + usualGap
    if (queue.now - Math.max(this.faultyAt, this.excusedAt, this.writtenAt) > bound)
      throw new Violation('BROADCAST-86', `all faults have ended, but no write commits within ${bound} ms`)
  }

  /** Whether a fault has hit a server's discovery or synchronization, so that it may wait for `initLimit`, as Apache does. */
  isInterrupted(member: SimulatedMember): boolean {
    const { faults, members, network, queue, schedule } = this.ensemble
    const { elected, server } = member
    const { initLimit, tickTime: tick } = timingOf(schedule)
    if (elected === undefined || server === undefined || server.core !== undefined) return false
    if (!/^(leading|following|observing)\./.test(server.state)) return false
    // Discovery and synchronization each have that timeout.
    if (queue.now - elected.at > 2 * (initLimit + 1) * tick) return false
    // The election may have counted votes that were a tick old, so faults from then on matter.
    const since = elected.at - tickTime
    // The leader waits for its quorum, so the fault of any voter counts, unless a cut has kept it out of this election.
    const { host } = members[elected.leader - 1]!
    const isOutside = (each: SimulatedMember) =>
      network.isCut(each.host, host) && (each.elected?.at ?? -Infinity) < since
    const involved = members.filter(
      (each) => each === member || (each.sid <= schedule.servers && !isOutside(each)),
    )
    return involved.some(
      ({ sid, stoppedAt }) =>
        stoppedAt >= since || faults.affecting(Number(sid), elected.leader, since).some(isInterruption),
    )
  }

  /** Whether a server's votes get out, but its links to the quorum are slow or partly cut. */
  private isBadlyLinked(leader: SimulatedMember): boolean {
    const { members, network } = this.ensemble
    const others = members.filter((each) => each !== leader && each.isUp)
    const { host } = leader
    const isLinked = (other: SimulatedMember) =>
      network.isIntact(host, other.host) && network.isIntact(other.host, host)
    const isHeard = others.some((other) => !network.isCut(host, other.host))
    return isHeard && !others.filter(({ sid }) => this.quorum.includes(Number(sid))).every(isLinked)
  }
}

/**
 * Checks that the servers' stall watchdogs add at most one `detection` time of downtime for each fault. `baseline` is a run of
 * the same schedule without watchdogs.
 */
export function compareDowntime(schedule: Schedule, own: Downtime, baseline: Downtime): void {
  // A fault of all members is one fault.
  const starts = [...new Set(schedule.faults.filter(({ fault }) => !isLoad(fault)).map(({ at }) => at))]
  for (const now of own.samples.filter((at) => at <= baseline.end)) {
    const count = (times: readonly number[]) => times.filter((at) => at <= now).length
    const [ms, usualMs] = [count(own.samples) * sampleInterval, count(baseline.samples) * sampleInterval]
    if (ms > usualMs + count(starts) * deriveBounds(schedule).detection)
      throw new Violation(
        'BROADCAST-87',
        `until ${now / 1000} s, writes stop for ${ms} ms, but only for ${usualMs} ms without the watchdogs`,
      )
  }
}

/** A disk delays only its own server, and a leader resigns for it (BROADCAST-87). */
const isInterruption = ({ type }: Fault): boolean => !['hungDisk', 'slowDisk', 'clockRate'].includes(type)
