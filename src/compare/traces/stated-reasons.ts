/** Trace validation of why a leader or learner quit: checks a claimed timeout against the timestamps, and counts unverifiable reasons. */
import { limitOf } from '../../../spec/broadcast/broadcast-timers.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import { leaderPackets } from './member-inputs.js'
import type { Rejection } from './rejection.js'
import type { Coverage } from './rule-coverage.js'
import type { Timeouts } from '../../server/trace/member-input.js'

export class StatedReasons {
  private timeouts: Timeouts | undefined
  /** When the role began, or a learner last heard from its leader. */
  private waitsSince = 0

  constructor(private readonly coverage?: Coverage) {}

  accept(event: TraceEvent<'leader' | 'learner'>): Rejection | undefined {
    const { subsystem, input, time, before, after } = event
    const isLearner = subsystem === 'learner'
    if (input.type === 'BEGIN') this.timeouts = input.timeouts
    if (input.type === 'BEGIN' || (isLearner && leaderPackets.has(input.type))) this.waitsSince = time
    // `before` and `after` are the machine's states. Only the step into `left`, which ends the role, is checked.
    if (after !== 'left' || before === 'left') return undefined
    // HALF_TICK is the timer. A leader in `broadcast` isn't checked: it also quits if its learners answer, but lag.
    if (input.type === 'HALF_TICK' && this.timeouts !== undefined && (isLearner || before !== 'broadcast'))
      return this.checkTimeout(event, this.timeouts)
    if (['HALF_TICK', 'GIVE_UP', 'LOG_FAILED'].includes(input.type))
      this.coverage?.recordUnchecked(`why a ${subsystem} gave up`)
    return undefined
  }

  private checkTimeout(event: TraceEvent, timeouts: Timeouts): Rejection | undefined {
    const { subsystem, instance, time, before } = event
    const limit = limitOf(before === 'broadcast')
    const waited = Math.ceil(time - this.waitsSince)
    // A server counts ticks, and the first one can come at once.
    if (waited >= (timeouts[limit] - 1) * timeouts.tickTime) return undefined
    return {
      event,
      rule: subsystem === 'learner' ? 'BROADCAST-60' : 'BROADCAST-62',
      why: `${subsystem} ${instance}: it times out after ${waited} ms`,
      allowed: [`a timeout after ${limit}, which is ${timeouts[limit] * timeouts.tickTime} ms`],
    }
  }
}
