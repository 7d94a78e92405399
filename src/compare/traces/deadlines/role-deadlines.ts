/** Trace validation of one role's deadlines: asks for its duties in each half tick, and rejects those that stay undone. */
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import type { Rejection } from '../rejection.js'
import type { Coverage } from '../rule-coverage.js'
import type { Duty, RoleDuties } from './duty.js'
import { TraceClock } from './trace-clock.js'
import type { RoleBegins, Timeouts } from '../../../server/trace/member-input.js'

/** A server may check its timeouts only once a tick, as Apache's leader does. */
const graceHalfTicks = 2
const noLimits = { initLimit: Infinity, syncLimit: Infinity }

export interface BeginEvent extends Pick<TraceEvent, 'subsystem' | 'instance'> {
  readonly input: RoleBegins
}

export class RoleDeadlines {
  private readonly timeouts: Timeouts | undefined
  /** Undefined until the role's first step: a learner has no timers while it connects. */
  private clock: TraceClock | undefined
  /** The half ticks since each undone action became due. */
  private delays = new Map<string, number>()

  constructor(
    private readonly begin: BeginEvent,
    private readonly duties: RoleDuties,
    private readonly coverage?: Coverage,
  ) {
    this.timeouts = begin.input.timeouts
    if (this.timeouts === undefined)
      coverage?.recordUnchecked('the deadlines of a role whose BEGIN has no timeouts')
  }

  get isRunning(): boolean {
    return this.clock !== undefined
  }

  /** Takes each later event of the server, after the spec has replayed it. @param peerEpoch that of the server's vote */
  accept(event: TraceEvent, peerEpoch: number | undefined): Rejection | undefined {
    const { subsystem, instance } = this.begin
    if (event.subsystem === subsystem)
      this.clock ??= new TraceClock(this.timeouts?.tickTime, event.time, this.coverage)
    if (this.clock?.advance(event) !== true) return undefined
    const due = [...this.duties.halfTick(this.timeouts ?? noLimits), ...this.updateVote(peerEpoch)]
    this.delays = new Map(due.map(({ action }) => [action, (this.delays.get(action) ?? -1) + 1]))
    for (const { rule, action, isLate, excuse } of due) {
      const overdue = this.delays.get(action)! - (isLate ? 0 : graceHalfTicks)
      if (overdue < 0) continue
      if (excuse === undefined)
        return {
          event,
          rule,
          why: `${subsystem} ${instance}: it does not ${action} in time`,
          allowed: [`to ${action}`],
        }
      if (overdue === 0) this.coverage?.recordUnchecked(excuse)
    }
    return undefined
  }

  /** The trace ends during the role, so the server may still do what is due. */
  end(): void {
    if (this.delays.size > 0 || this.duties.owesAnswer)
      this.coverage?.recordUnchecked("a member's unfinished work at the end of its trace")
  }

  private updateVote(peerEpoch: number | undefined): readonly Duty[] {
    const { epoch } = this.duties
    if (epoch === undefined || peerEpoch === undefined || peerEpoch === epoch) return []
    return [{ rule: 'ELECTION-58', action: `put epoch ${epoch} into its vote` }]
  }
}
