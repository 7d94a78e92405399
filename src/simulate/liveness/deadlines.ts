/** The simulation's liveness oracle: commits, expiries and replies must meet the deadlines of BROADCAST-86, SESSION-57 and WIRE-92. */
import type { EventQueue } from '../ensemble/event-queue.js'
import type { Schedule } from '../ensemble/fault.js'
import { Violation } from '../ensemble/oracle/violation.js'
import { type Bounds, deriveBounds, tickTime } from './bounds.js'
import { faultTimes } from './phase.js'

const rules = { commit: 'BROADCAST-86', expiry: 'SESSION-57', answer: 'WIRE-92' }

type Wait = keyof typeof rules

/** The waits of one rule: how many have ended, and the ticks of the longest. */
export interface WaitSummary {
  count: number
  longest: number
}

export class Deadlines {
  readonly waits: Readonly<Record<Wait, WaitSummary>> = {
    commit: { count: 0, longest: 0 },
    expiry: { count: 0, longest: 0 },
    answer: { count: 0, longest: 0 },
  }
  readonly bounds: Bounds
  private readonly faultTimes: readonly number[]
  private ledSince = Infinity
  private excusedAt = 0

  constructor(
    schedule: Schedule,
    private readonly queue: Pick<EventQueue, 'now'>,
  ) {
    this.bounds = deriveBounds(schedule)
    this.faultTimes = faultTimes(schedule)
  }

  /** The time from which the quorum follows a healthy leader, and has noticed all faults. Infinity without such a leader. */
  get stableSince(): number {
    return Math.max(this.ledSince, this.lastFault + this.bounds.detection)
  }

  /** @param isLed whether the quorum follows a healthy leader @param excusedAt the last time at which BROADCAST-86 gave no bound */
  observe(isLed: boolean, excusedAt = this.excusedAt): void {
    this.excusedAt = excusedAt
    this.ledSince = isLed ? Math.min(this.ledSince, this.queue.now) : Infinity
  }

  /**
   * Throws a {@link Violation} if an unfinished wait is overdue. Only an answer needs no leader, since closing the connection counts.
   * @param bound milliseconds under a healthy leader @param describe says what hasn't happened
   */
  check(wait: Wait, since: number, bound: number, describe: () => string): void {
    const { now } = this.queue
    const start = Math.max(since, this.lastFault, wait === 'answer' ? 0 : this.excusedAt)
    // The deadline is extended by the time until a stable leader exists, but at most by the bound for a failover.
    const failover =
      wait === 'answer' ? 0 : Math.min(Math.max(0, this.stableSince - start), this.bounds.failover)
    this.waits[wait].longest = Math.max(this.waits[wait].longest, toTicks(now - start))
    if (now - start > failover + bound)
      throw new Violation(rules[wait], `${describe()} within ${toTicks(failover + bound)} ticks`)
  }

  private get lastFault(): number {
    return Math.max(this.faultTimes[0]!, ...this.faultTimes.filter((at) => at <= this.queue.now))
  }
}

const toTicks = (ms: number): number => Math.round(ms / tickTime)
