/** Follows a member from role to role, so that the deadlines of each role apply only while it lasts. */
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import type { Rejection } from '../rejection.js'
import type { Coverage } from '../rule-coverage.js'
import type { RoleDuties } from './duty.js'
import { type BeginEvent, RoleDeadlines } from './role-deadlines.js'
import { maxBusyMs } from './trace-clock.js'

/** These events of an election imply that no role runs. A crash ends a role without a step, and so does a failure to connect. */
const withoutRole = new Set(['ENSEMBLE', 'START', 'LOOK', 'NAMED'])

export class MemberDeadlines {
  private role: RoleDeadlines | undefined
  /** Since when the member has neither looked nor run a role; Infinity once that is reported. */
  private idleSince: number | undefined

  constructor(private readonly coverage?: Coverage) {}

  begin(event: BeginEvent, duties: RoleDuties): void {
    this.role = new RoleDeadlines(event, duties, this.coverage)
  }

  /** Takes any event of the server but BEGIN. @param peerEpoch that of the vote on which it has settled */
  accept(event: TraceEvent, peerEpoch: number | undefined): Rejection | undefined {
    const { seq, input, after, time } = event
    if (seq === 1) this.end()
    if (after === 'left' || withoutRole.has(input.type)) this.role = undefined
    const rejection = this.role?.accept(event, peerEpoch)
    // BROADCAST-20b, BROADCAST-63: it may be connecting, or waiting for its disk.
    if (time - (this.idleSince ?? time) > maxBusyMs) {
      this.coverage?.recordUnchecked('why a member was slow to begin a role or an election')
      this.idleSince = Infinity
    }
    const isIdle = peerEpoch !== undefined && this.role?.isRunning !== true
    this.idleSince = isIdle ? (this.idleSince ?? time) : undefined
    return rejection
  }

  /** The events of one process end. */
  end(): void {
    this.role?.end()
    this.role = this.idleSince = undefined
  }
}
