/**
 * Runs the spec's timers of an election on its trace. A timeout that is late by the timestamps may be due to a pause. It is rejected
 * only if the server has run meanwhile: by its own `runningMs`, or because it kept handling notifications.
 */
import {
  type ElectionTimers,
  firstElectionTimers,
  nextTimeout,
  type ResendIntervals,
  restartTimers,
  type TakenStep,
  type Timeout,
} from '../../../../spec/election/election-timers.js'
import type { ElectionEvent } from '../../../../spec/election/election-types.js'
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import type { Coverage } from '../rule-coverage.js'
import { maxBusyMs } from './trace-clock.js'

/** The precision that is expected of a timer. A longer gap between two events may be a pause. */
const toleranceMs = 150

export class ElectionDeadlines {
  private byTimestamps: ElectionTimers
  private byRunningTime: ElectionTimers
  /** Whether every step of the searches so far has had `runningMs`. */
  private hasRunningTime = true
  private lastTime = 0
  /** How long the server has handled other events since a timeout was due; undefined if none is due. */
  private busyMs: number | undefined

  /** @param intervals they can be configured, so no RESEND is demanded without them */
  constructor(
    private readonly intervals: ResendIntervals | undefined,
    private readonly coverage?: Coverage,
  ) {
    this.byTimestamps = this.byRunningTime = firstElectionTimers(intervals)
  }

  /** Takes any event of the server. @returns the timeout that it has omitted in the state `value` */
  findOmitted({ subsystem, time, vars }: TraceEvent, value: string): Timeout | undefined {
    const timeout = nextTimeout(this.byTimestamps, value)
    if (timeout === undefined || time <= timeout.at + toleranceMs) return (this.busyMs = undefined)
    if (this.busyMs === undefined)
      this.coverage?.recordUnchecked(`why an election's ${timeout.type} was late`)
    this.busyMs ??= 0
    // A server that stops ends its election first, so other subsystems prove nothing.
    if (subsystem !== 'election' || (timeout.type === 'RESEND' && this.intervals === undefined))
      return undefined
    this.busyMs += Math.min(time - this.lastTime, toleranceMs)
    const ranUntil = this.hasRunningTime ? Number(vars?.runningMs ?? 0) : 0
    const hasRun = ranUntil > nextTimeout(this.byRunningTime, value)!.at + toleranceMs
    return hasRun || this.busyMs > maxBusyMs ? timeout : undefined
  }

  /** Takes a step that the spec has allowed. */
  turn({ time, vars }: TraceEvent, event: ElectionEvent, step: TakenStep): void {
    const dueBefore = nextTimeout(this.byTimestamps, step.value)?.at
    this.lastTime = time
    this.byTimestamps = restartTimers(this.byTimestamps, event, step, time)
    if (nextTimeout(this.byTimestamps, step.value)?.at !== dueBefore) this.busyMs = undefined
    if (typeof vars?.runningMs === 'number')
      this.byRunningTime = restartTimers(this.byRunningTime, event, step, vars.runningMs)
    else if (step.value.startsWith('looking')) this.hasRunningTime = false
  }
}
