/** Computes the timing of a simulation's liveness phase, in which faults persist but spare a quorum, and which faults it allows. */
import type { Fault, Schedule, TimedFault } from '../ensemble/fault.js'
import { deriveBounds, probeTimeout, type Setting, tickTime } from './bounds.js'

/** Whether a fault only affects clients. Such a fault counts as load: it isn't extended, and postpones no deadline. */
export const isLoad = (fault: Fault): boolean =>
  'client' in fault || ['rudeClients', 'probeClients', 'restartXids'].includes(fault.type)

/**
 * The milliseconds that the run continues after the last fault begins, so that a missed deadline (`bounds.ts`) can show. It is
 * the time for a failover, then for a dead test client's session to time out and be expired, plus one tick.
 */
export function observationTime(setting: Setting): number {
  const { failover, expiry, lateReports } = deriveBounds(setting)
  return failover + probeTimeout + expiry + lateReports + tickTime
}

/** The start of the phase, and of each server fault in it. The phase begins when the schedule's `duration` has passed. */
export function faultTimes({ duration: phaseStart, faults }: Schedule): readonly number[] {
  return [
    phaseStart,
    ...faults.filter(({ at, fault }) => at > phaseStart && !isLoad(fault)).map(({ at }) => at),
  ]
}

/** The time at which all faults end. */
export function endOfFaults(schedule: Schedule): number {
  return schedule.liveness === undefined
    ? schedule.duration
    : Math.max(...faultTimes(schedule)) + observationTime(schedule)
}

/**
 * A schedule's faults, with each server fault that is active in the liveness phase extended to the phase's end. `at` is a fault's
 * start, and `for` its length. With a phase from 60 s to 130 s, a fault at 50 s for 15 s gets 80 s; one for 5 s is unchanged.
 */
export function extendFaults(schedule: Schedule): readonly TimedFault[] {
  if (schedule.liveness === undefined) return schedule.faults
  const end = endOfFaults(schedule)
  return schedule.faults.map(({ at, fault }) => {
    if (!('for' in fault) || isLoad(fault) || at + fault.for < schedule.duration) return { at, fault }
    // The quorum is healed when the phase begins, but a pause can't be ended early. So the leader's pause ends there.
    return { at, fault: { ...fault, for: (fault.type === 'pauseLeader' ? schedule.duration : end) - at } }
  })
}

/** Whether the servers of `quorum` stay healthy and connected to each other under a fault. */
export function sparesQuorum(fault: Fault, quorum: readonly number[]): boolean {
  if (isLoad(fault)) return true
  if ('sid' in fault) return !quorum.includes(fault.sid)
  if (fault.type === 'cut') return !quorum.includes(fault.from) || !quorum.includes(fault.to)
  if (fault.type === 'split') return new Set(quorum.map((sid) => fault.side.includes(sid))).size === 1
  // These are harmless: servers replace broken connections, know each other's addresses, and don't wait for housekeeping.
  return ['reset', 'dropConnections', 'failLookups', 'slowHousekeeping'].includes(fault.type)
}
