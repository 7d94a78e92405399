/** Runs the spec's timers of a leader on its trace, and tracks the packets that it owes each learner. */
import {
  firstLeaderTimers,
  forgetLearner,
  hearLearner,
  type LeaderState,
  learnersToDrop,
  learnersToPing,
  mustStopLeading,
  passHalfTick,
  restartTimers,
  type TickLimits,
} from '../../../../spec/broadcast/broadcast-timers.js'
import { learnerOf } from '../../../../spec/broadcast/leader-context.js'
import type { Sid } from '../../../../spec/broadcast/zxid.js'
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import type { Coverage } from '../rule-coverage.js'
import { type Duty, finishWrite, type RoleDuties, snapshotExcuse } from './duty.js'
import { OpenRequests } from './open-requests.js'

/** Its times are half ticks. */
interface Connection {
  readonly sid: Sid
  readonly name: string
  readonly requests: OpenRequests
  /** The learner has served since the last half tick, and has got no PING. */
  lacksPing: boolean
  newLeaderAt: number
  /** BROADCAST-62b: UPTODATE may be on its way until then. */
  inTransitUntil: number
}

interface Vars {
  readonly sent?: readonly { readonly to: number; readonly type: string }[]
  readonly progress?: readonly number[]
  readonly queued?: boolean
}

const backPressure = 'whether a learner was silent, or its leader had stopped reading'

export class LeaderDuties implements RoleDuties {
  private timers = firstLeaderTimers
  private readonly connections = new Map<number, Connection>()
  /** Whether requests wait in the leader's queue. Only a HALF_TICK event can show that. */
  private isQueued: boolean | undefined
  private proposedAt = -Infinity

  /** @param tracesWaits whether HALF_TICK events show back pressure, and the progress of snapshots */
  constructor(
    private leader: LeaderState,
    private readonly tracesWaits: boolean,
    private readonly coverage?: Coverage,
  ) {}

  get epoch(): number | undefined {
    return this.leader.value === 'broadcast' ? this.leader.context.epoch : undefined
  }

  get owesAnswer(): boolean {
    return [...this.connections.values()].some(({ requests }) => !requests.isEmpty)
  }

  open(id: number, sid: Sid, name: string): void {
    const requests = new OpenRequests(name)
    this.connections.set(id, { sid, name, requests, lacksPing: false, newLeaderAt: 0, inTransitUntil: -1 })
  }

  close(id: number, sid: Sid): void {
    this.connections.delete(id)
    this.timers = forgetLearner(this.timers, sid)
  }

  /** Takes a step that the spec has allowed, and the spec's state after it. */
  turn({ input, vars }: TraceEvent<'leader'>, leader: LeaderState): void {
    const { sent = [], progress = [], queued = false } = (vars ?? {}) as Vars
    this.timers = restartTimers(this.timers, this.leader, leader)
    this.leader = leader
    this.isQueued = this.tracesWaits && input.type === 'HALF_TICK' ? queued : undefined
    if (input.type === 'PROPOSE') this.proposed()
    if ('learner' in input) this.received(input.learner, input.type)
    for (const { to, type } of sent) this.sent(to, type)
    for (const id of progress) this.progressed(id)
  }

  halfTick(limits: TickLimits): readonly Duty[] {
    const { value, context } = this.leader
    for (const { sid, inTransitUntil } of this.connections.values())
      if (this.timers.now <= inTransitUntil) this.timers = hearLearner(this.timers, sid)
    this.timers = passHalfTick(this.timers)
    const silent = learnersToDrop(this.timers, context, limits)
    const pinged = learnersToPing(context)
    const duties = [...finishWrite(context.toLog[0]?.zxid)]
    for (const connection of this.connections.values()) {
      const { sid, name, requests, lacksPing } = connection
      if (silent.includes(sid))
        duties.push({
          rule: 'BROADCAST-62',
          action: `drop ${name} for its silence`,
          excuse: this.excuseSilence(sid),
        })
      if (lacksPing) duties.push({ rule: 'BROADCAST-59', action: `send PING to ${name}`, isLate: true })
      connection.lacksPing = pinged.includes(sid)
      duties.push(...requests.halfTick(context, this.isQueued))
    }
    if (mustStopLeading(this.timers, this.leader, limits))
      duties.push({ rule: 'BROADCAST-62', action: `leave ${value} for lack of a quorum` })
    return duties
  }

  private proposed(): void {
    this.proposedAt = this.timers.now
    for (const { requests } of this.connections.values()) requests.proposed()
  }

  private received(id: number, type: string): void {
    const connection = this.connections.get(id)
    if (connection === undefined) return
    this.timers = hearLearner(this.timers, connection.sid)
    connection.requests.received(type)
    if (type === 'PING') connection.inTransitUntil = -1
  }

  private sent(id: number, type: string): void {
    const connection = this.connections.get(id)
    if (connection === undefined) return
    const { now } = this.timers
    connection.requests.sent(type)
    if (type === 'PING') connection.lacksPing = false
    if (type === 'NEWLEADER') connection.newLeaderAt = now
    // The allowance is doubled, because a server can measure it with another clock than its half ticks.
    if (type === 'UPTODATE') connection.inTransitUntil = now + 2 * (now - connection.newLeaderAt + 1)
  }

  /** WIRE-86: the learner has read a part of its snapshot, or the leader has left its packets unread. */
  private progressed(id: number): void {
    const sid = this.connections.get(id)?.sid
    if (sid === undefined) return
    const isSilent = this.timers.heardAt.get(sid) !== this.timers.now
    if (isSilent && !this.getsSnapshot(sid)) this.coverage?.recordUnchecked(backPressure)
    this.timers = hearLearner(this.timers, sid)
  }

  /** A leader that works off a learner's requests may leave its further packets unread. */
  private excuseSilence(sid: Sid): string | undefined {
    if (this.tracesWaits) return undefined
    if (this.getsSnapshot(sid)) return snapshotExcuse
    return this.proposedAt > this.timers.heardAt.get(sid)! ? backPressure : undefined
  }

  private getsSnapshot(sid: Sid): boolean {
    return learnerOf(this.leader.context, sid)?.stage === 'synchronizing'
  }
}
