/** A streaming filter for traces that are too long to animate: selects elections, faults, and the events soon after them. */
import type { TraceEvent } from '../../../server/trace/trace-event.js'

/** The maximum number of events in an animation. */
export const animated = 2000
/** How many events after an election or a fault belong to it. */
const aftermath = 150

/** Steps of servers and clients that begin something unusual. */
const unusual: ReadonlySet<string> = new Set(['START', 'LOOK', 'GIVE_UP', 'CLOSED', 'closed', 'disconnect'])

export class Highlights {
  private leftInAftermath = 0
  private budget = animated

  /** Whether an event is an election or a fault, or soon after one. */
  isNear({ input }: TraceEvent): boolean {
    if (unusual.has(input.type)) this.leftInAftermath = aftermath
    if (this.leftInAftermath === 0 || this.budget === 0) return false
    this.leftInAftermath--
    this.budget--
    return true
  }
}
