/**
 * What the spec expects of a follower or an observer. The machine and its timers decide wherever they apply. This file adds
 * the rules that only the prose has: unexpected packets, and packets that wait for the disk.
 */
import { countSilence, mustLeaveLeader } from '../../../spec/broadcast/broadcast-timers.js'
import type { Disk, Ensemble, LearnerPacket, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { noEffects } from '../../../spec/broadcast/effects.js'
import {
  type FollowerContext,
  type FollowerEvent,
  followerOf,
  isForOtherRole,
  isObserver,
  isSafe,
} from '../../../spec/broadcast/follower-actions.js'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { counterOf } from '../../../spec/broadcast/zxid.js'
import { compilePure } from '../../../src/core/machine/compile-pure.js'
import { weigh } from '../../../src/core/tree/txn-size.js'
import { concrete } from '../../core/broadcast/transactions.js'
import { type Fact, type Model, requireFacts } from './comparison.js'
import { formatZxid, limits, loadStore, type Time } from './disks.js'

export interface LearnerSetup {
  readonly ensemble: Ensemble
  readonly disk: Disk
  readonly startsOver: boolean
}

export type LearnerInput =
  | FollowerEvent
  /** One sync covers all waiting transactions. */
  | { readonly type: 'LOG_ALL' }
  | Time
  /** A LEADERINFO with a protocol version before 0x10000. */
  | { readonly type: 'OLD_LEADERINFO'; readonly epoch: number }

/** The effects of one input. */
interface LearnerTrace {
  readonly sends: LearnerPacket[]
  /** What the learner reports to its own server, in order. */
  readonly reports: string[]
  closes: number
}

export const emptyTrace = (): LearnerTrace => ({ sends: [], reports: [], closes: 0 })

export const own = 2
export const leader = 3

const spec = compilePure(followerMachine)

export class LearnerModel implements Model<LearnerInput, LearnerModel> {
  inputs: readonly LearnerInput[] = []
  value = 'elected'
  context: FollowerContext
  /** The machine takes a snapshot in one step. Its stream takes time, and WRITE ends it. */
  isReceiving = false
  /** "While a learner waits for its disk, it reads no packets." */
  unread: readonly FollowerEvent[] = []
  /** Half ticks since the learner read a packet. */
  private silence = 0
  private nextLeader: number | undefined
  private trace = emptyTrace()
  /** BROADCAST-67: what our learner's log must state when it leaves. */
  private facts: Fact[] = []

  constructor({ ensemble, disk, startsOver }: LearnerSetup) {
    this.context = followerOf(loadStore(own, ensemble, disk, startsOver), leader)
  }

  get isBusy(): boolean {
    return this.isReceiving || spec.can(this.value, this.context, { type: 'WRITE' })
  }

  /** The proposals that the learner keeps and that are not committed, oldest first. */
  get uncommitted(): readonly Txn[] {
    const { notLogged, committed, pending } = this.context
    return [...notLogged.slice(committed), ...pending]
  }

  after(input: LearnerInput): LearnerModel {
    const next = Object.assign(Object.create(LearnerModel.prototype) as LearnerModel, this)
    next.inputs = [...this.inputs, input]
    next.trace = emptyTrace()
    next.facts = []
    next.take(input)
    while (next.unread.length > 0 && !next.isBusy && next.value !== 'left') next.readOldest()
    return next
  }

  expected({ log }: { readonly log: readonly string[] }): object {
    const { context, value } = this
    const { ensemble } = context
    const kept = [...context.notLogged, ...context.pending]
    return {
      trace: this.trace,
      log: requireFacts(log, this.facts),
      keptBytes: value === 'left' ? null : kept.reduce((sum, txn) => sum + weigh(concrete(txn)), 0),
      state: this.isReceiving ? 'synchronization.receivingSnapshot' : value,
      isBusy: this.isBusy,
      leaving: value === 'left' ? { startsOver: context.startsOver, nextLeader: this.nextLeader } : null,
      active: ensemble.version,
      // RECONFIGURATION-22: a follower must have stored the members when it can acknowledge them.
      pending:
        /broadcast|awaitingUptodate/.test(value) && !isObserver(context)
          ? ensemble.pending?.version
          : undefined,
      disk: context.disk,
      // The machine appends the committed transactions of a DIFF in one step.
      toLog:
        value === 'synchronization.loggingCommitted'
          ? context.notLogged.slice(0, context.committed)
          : context.toLog,
      ...context.database,
    }
  }

  private take(input: LearnerInput): void {
    switch (input.type) {
      case 'WRITE':
        return this.write()
      case 'LOG_ALL':
        while (this.step({ type: 'LOG' }));
        return
      case 'TIME':
        for (let passed = 0; passed < input.halfTicks && this.value !== 'left'; passed++) this.halfTick()
        return
      case 'OLD_LEADERINFO':
        this.facts.push(`epoch ${input.epoch} with protocol version 0xffff`)
        return this.leave()
      // BROADCAST-66: the machine has no step for a disk error that loses no transaction.
      case 'DISK_ERROR':
      case 'GIVE_UP':
      case 'CLOSED':
        this.facts.push(
          { DISK_ERROR: 'the disk is broken', GIVE_UP: 'told to', CLOSED: 'closed$' }[input.type],
        )
        return this.step(input) ? undefined : this.leave(input.type !== 'CLOSED')
      default:
        if (!('from' in input)) return void this.step(input)
        this.unread = [...this.unread, input]
    }
  }

  private write(): void {
    const { truncateTo } = this.context
    if (this.isReceiving) this.isReceiving = false
    else this.step({ type: 'WRITE' })
    // BROADCAST-41: the log ends before the zxid of TRUNC.
    if (this.context.database.lastProcessed >= truncateTo || counterOf(truncateTo) === 0) return
    this.facts.push(`truncate the log to ${formatZxid(truncateTo)}`)
    this.leave()
    this.context = { ...this.context, startsOver: true }
  }

  private readOldest(): void {
    const packet = this.unread[0]!
    this.unread = this.unread.slice(1)
    this.silence = 0
    // BROADCAST-67: the server refuses all that it may. The machine itself refuses negative zxids.
    if (!isSafe(this.context, packet) && !('zxid' in packet && packet.zxid < 0)) return this.refuse(packet)
    if (isForOtherRole(this.context, packet, this.value === 'broadcast') || !this.step(packet))
      return this.refuse(packet)
    if (packet.type === 'LEADERINFO' && this.value === 'left')
      this.facts.push(`proposes epoch ${packet.epoch} `)
    if (packet.type === 'SNAP') this.isReceiving = true
    if (packet.type === 'SYNC' || packet.type === 'REVALIDATE') this.trace.reports.push(packet.type)
    if (packet.type === 'UPTODATE' && this.value === 'broadcast')
      this.trace.reports.push(`serves ${this.context.epoch}`)
    // RECONFIGURATION-32
    if ('leads' in packet && this.value === 'left') this.nextLeader = packet.leads ? leader : -1
  }

  /** BROADCAST-60 */
  private halfTick(): void {
    this.silence = countSilence(this.silence, this.isBusy && !this.isReceiving)
    if (!mustLeaveLeader(this.value, this.silence, limits)) return
    this.facts.push(`for ${this.silence / 2} ticks`)
    this.leave()
  }

  private refuse(packet: FollowerEvent): void {
    const due = this.uncommitted[0]?.zxid
    const commit = due === undefined ? 'no commit' : `next commit is ${formatZxid(due)}`
    const isEarly = packet.type === 'LEADERINFO' && this.value === 'elected'
    this.facts.push(
      isEarly
        ? `epoch ${packet.epoch} `
        : `${describe(packet)} from the leader in ${this.value}: .*${commit}`,
    )
    this.leave()
  }

  private leave(closes = true): void {
    if (this.step({ type: 'GIVE_UP' })) return
    // The machine begins with FOLLOW. A learner that leaves earlier has nothing to undo.
    this.value = 'left'
    this.trace.closes += Number(closes)
  }

  /** @returns whether the machine has a transition for the event */
  private step(event: FollowerEvent): boolean {
    const step = spec.step(this.value, { ...this.context, ...noEffects }, event)
    if (step === null) return false
    this.value = step.value
    this.context = step.context
    this.isReceiving &&= step.value !== 'left'
    this.trace.sends.push(...step.context.sends.map(({ packet }) => packet as LearnerPacket))
    this.trace.closes += step.context.closes.length
    return true
  }
}

function describe(packet: FollowerEvent): string {
  if ('txn' in packet) return `${packet.type} ${formatZxid(packet.txn.zxid)}`
  if ('zxid' in packet) return `${packet.type} ${formatZxid(packet.zxid)}`
  if ('epoch' in packet) return `${packet.type} of epoch ${packet.epoch}`
  // On the wire, PING and UPTODATE have a zxid.
  return /PING|UPTODATE/.test(packet.type) ? `${packet.type} \\S+` : packet.type
}
