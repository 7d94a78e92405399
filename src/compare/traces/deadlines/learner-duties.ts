/** Runs the spec's timer of a learner on its trace. The machine itself demands the answer to a PING. */
import {
  countSilence,
  mustLeaveLeader,
  type TickLimits,
} from '../../../../spec/broadcast/broadcast-timers.js'
import type { FollowerContext } from '../../../../spec/broadcast/follower-actions.js'
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import { leaderPackets } from '../member-inputs.js'
import { type Duty, finishWrite, type RoleDuties, snapshotExcuse } from './duty.js'

export class LearnerDuties implements RoleDuties {
  readonly owesAnswer = false
  private state = 'elected'
  private context: FollowerContext | undefined
  private waitsForDisk = false
  private silence = 0

  /** @param tracesWaits whether the trace shows the progress of a snapshot */
  constructor(private readonly tracesWaits: boolean) {}

  get epoch(): number | undefined {
    return this.state === 'broadcast' ? this.context?.epoch : undefined
  }

  /** Takes a step that the spec has allowed. */
  turn(
    { input, after = '', vars }: TraceEvent<'learner'>,
    context: FollowerContext,
    waitsForDisk: boolean,
  ): void {
    // BROADCAST-95b: a part of a snapshot counts like a packet.
    const hasProgress = input.type === 'SNAPSHOT_RECEIVED' || (this.isReceiving && vars?.progress === true)
    if (hasProgress || leaderPackets.has(input.type)) this.silence = 0
    this.state = after
    this.context = context
    this.waitsForDisk = waitsForDisk
  }

  halfTick(limits: TickLimits): readonly Duty[] {
    const { state, waitsForDisk } = this
    this.silence = countSilence(this.silence, waitsForDisk)
    const writes = finishWrite(waitsForDisk ? state : this.context?.toLog[0]?.zxid)
    if (!mustLeaveLeader(state, this.silence, limits)) return writes
    const excuse = this.isReceiving && !this.tracesWaits ? snapshotExcuse : undefined
    return [{ rule: 'BROADCAST-60', action: 'leave its silent leader', excuse }, ...writes]
  }

  private get isReceiving(): boolean {
    return this.state === 'synchronization.receivingSnapshot'
  }
}
