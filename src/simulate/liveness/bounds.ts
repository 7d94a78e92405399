/** The deadlines of the simulation's liveness checks. They are derived from the spec's rules, independently of the server's constants. */
import type { Limits } from '../../server/limits.js'
import type { Schedule, Timing } from '../ensemble/fault.js'

/** The tick in which deadlines are counted, in ms. BROADCAST-86 and WIRE-92 use it even if the servers' `tickTime` is shorter. */
export const tickTime = 2000
export const sampleInterval = tickTime / 2

/** Settings that are in use: the official image's, Apache's sample, two that are common beside ClickHouse, and a quick one. */
export const realTimings: readonly Timing[] = [
  { tickTime, initLimit: 5, syncLimit: 2 },
  { tickTime, initLimit: 10, syncLimit: 5 },
  { tickTime, initLimit: 300, syncLimit: 10 },
  { tickTime, initLimit: 30_000, syncLimit: 10 },
  { tickTime: 200, initLimit: 10, syncLimit: 5 },
]

/** The part of a schedule that the bounds depend on. */
export type Setting = Pick<Schedule, 'servers' | 'observers' | 'liveness'>

export const timingOf = ({ liveness }: Setting): Timing =>
  liveness?.timing ?? { tickTime, initLimit: 5, syncLimit: 3 }

export const livenessKeys = (setting: Setting): Readonly<Record<string, number>> => ({
  ...timingOf(setting),
  minSessionTimeout: 2 * tickTime,
  maxSessionTimeout: 5 * tickTime,
})

/** The session timeout of probes, the test clients whose progress is timed. */
export const probeTimeout = 3 * tickTime

/** WIRE-92: the bytes per second at which a client has not stalled. At full scale that is 64 KiB. */
export const minRate = (limits: Limits): number => limits.outputChunk

/** The deadlines, in milliseconds. */
export interface Bounds {
  /** BROADCAST-86: until a write commits under a healthy leader. */
  readonly commit: number
  /** BROADCAST-86: the time that one failing leader can add. `failover` is the total if every voter outside the quorum does. */
  readonly oneFailover: number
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

/** The numbers of ticks come from the rules that `Bounds` names. For example, a failover may take 2 × (`syncLimit` + 3) ticks. */
export function deriveBounds(setting: Setting): Bounds {
  const timing = timingOf(setting)
  const faultyVoters = Math.floor((setting.servers - 1) / 2)
  const detection = timing.syncLimit * timing.tickTime + tickTime
  // Both ends of a dropped election connection may have to notice it.
  const oneFailover = 2 * detection + 4 * tickTime
  return {
    commit: (4 + faultyVoters + setting.observers) * tickTime,
    oneFailover,
    failover: Math.max(1, faultyVoters) * oneFailover,
    detection,
    expiry: (6 + 2) * tickTime,
    readLag: 20 * tickTime,
    lateReports: 2 * detection,
    answer: (20 + 1) * tickTime,
  }
}
