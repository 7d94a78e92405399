/** Computes the timing of a simulation's liveness phase, in which faults persist but spare a quorum, and which faults it allows. */
import type { Fault, Schedule, Timed } from '../ensemble/fault.js'
import { deriveBounds, probeTimeout, type Setting, tickTime } from './bounds.js'

/** The faults of clients. They are load: they keep their own length, and extend no bound. */
export const isLoad = (fault: Fault): boolean =>
  'client' in fault || ['rudeClients', 'probeClients', 'restartXids'].includes(fault.type)

/** Milliseconds in which each bound can run out after the last fault. */
export function observationTime(setting: Setting): number {
  const { failover, expiry, lateReports } = deriveBounds(setting)
  return failover + probeTimeout + expiry + lateReports + tickTime
}

/** The start of the phase, and of each later fault of the servers. */
export function faultTimes({ duration, faults }: Schedule): readonly number[] {
  return [duration, ...faults.filter(({ at, fault }) => at > duration && !isLoad(fault)).map(({ at }) => at)]
}

/** The time at which all faults end. */
export function endOfFaults(schedule: Schedule): number {
  return schedule.liveness === undefined
    ? schedule.duration
    : Math.max(...faultTimes(schedule)) + observationTime(schedule)
}

/** A schedule's faults, of which those that reach its liveness phase last until the end. */
export function extendFaults(schedule: Schedule): readonly Timed[] {
  if (schedule.liveness === undefined) return schedule.faults
  const end = endOfFaults(schedule)
  return schedule.faults.map(({ at, fault }) => {
    if (!('for' in fault) || isLoad(fault) || at + fault.for < schedule.duration) return { at, fault }
    // The leader may be in the quorum, and healing can't end its pause.
    return { at, fault: { ...fault, for: (fault.type === 'pauseLeader' ? schedule.duration : end) - at } }
  })
}

/** Whether a quorum stays healthy and connected under a fault. It can replace connections, and knows its members' addresses. */
export function sparesQuorum(fault: Fault, quorum: readonly number[]): boolean {
  if (isLoad(fault)) return true
  if ('sid' in fault) return !quorum.includes(fault.sid)
  if (fault.type === 'cut') return !quorum.includes(fault.from) || !quorum.includes(fault.to)
  if (fault.type === 'split') return new Set(quorum.map((sid) => fault.side.includes(sid))).size === 1
  return ['reset', 'dropConnections', 'failLookups'].includes(fault.type)
}
