/** The timeouts of a run with a liveness phase, and the bounds that the rules derive from them. The server's own constants aren't used. */
import type { Limits } from '../../server/limits.js'
import type { Schedule } from '../ensemble/fault.js'

/** Milliseconds. WIRE-92 has no shorter ticks. */
export const tickTime = 2000
const initLimit = 5
const syncLimit = 3

export const livenessKeys = { tickTime, initLimit, syncLimit, maxSessionTimeout: 5 * tickTime }

/** The session timeout of probes. */
export const probeTimeout = 3 * tickTime

/** WIRE-92: the bytes per second at which a client has not stalled. At full scale that is 64 KiB. */
export const minRate = (limits: Limits): number => limits.outputChunk

/** Milliseconds. */
export interface Bounds {
  /** BROADCAST-86: until a write commits under a healthy leader. */
  readonly commit: number
  /** BROADCAST-86: the time that failing leaders and the election can add. */
  readonly failover: number
  /** Until a server notices that a connection is silent. */
  readonly detection: number
  /** SESSION-57, WIRE-86: until a dead client's session expires, beyond its timeout. */
  readonly expiry: number
  /** WIRE-86: the time that a client gets beyond that, if it is behind with its output. */
  readonly readLag: number
  /** SESSION-57: the time that a learner outside the quorum can add. */
  readonly lateReports: number
  /** WIRE-92: until a connection makes progress or is closed. */
  readonly answer: number
}

export function deriveBounds({ servers, observers }: Pick<Schedule, 'servers' | 'observers'>): Bounds {
  const faultyVoters = Math.floor((servers - 1) / 2)
  const detection = (syncLimit + 1) * tickTime
  return {
    commit: (4 + ((faultyVoters + observers) * syncLimit) / 3) * tickTime,
    // Both ends of a dropped election connection may have to notice it.
    failover: Math.max(1, faultyVoters) * 2 * (initLimit + syncLimit) * tickTime + 2 * detection,
    detection,
    expiry: (6 + 2) * tickTime,
    readLag: 3 * tickTime,
    lateReports: 2 * detection,
    answer: (20 + 1) * tickTime,
  }
}
