/**
 * What the spec expects of a leader. The machine and its timers decide wherever they apply. This file adds the rules that only the
 * prose has: unexpected packets, the order of answers and the bound of a queue.
 */
import {
  awaitedBySync,
  firstLeaderTimers,
  forgetLearner,
  hearLearner,
  learnersToDrop,
  learnersToPing,
  mustStopLeading,
  passHalfTick,
  restartTimers,
  shouldStopLeading,
} from '../../../spec/broadcast/broadcast-timers.js'
import { isCounterUsedUp } from '../../../spec/broadcast/leader-actions.js'
import {
  isForwarded,
  type LeaderContext,
  type LeaderEvent,
  leaderOf,
  learnerOf,
} from '../../../spec/broadcast/leader-context.js'
import { mayCommit } from '../../../spec/broadcast/leader-members.js'
import { willVote } from '../../../spec/broadcast/members.js'
import { makeZxid, type Sid, type Zxid } from '../../../spec/broadcast/zxid.js'
import { SpecLeader } from '../../../src/compare/traces/spec-leader.js'
import type { Model } from './comparison.js'
import { limits, loadStore } from './disks.js'
import { emptyTrace, type LeaderInput, type LeaderSetup, sortTrace } from './leader-inputs.js'

const own = 1
/** RECONFIGURATION-35c leaves this time to each server. */
const earlierVoterTicks = 2

export class LeaderModel implements Model<LeaderInput, LeaderModel> {
  inputs: readonly LeaderInput[] = []
  value = 'elected'
  context: LeaderContext
  isRetiring = false
  /** The requests of `sync`, each with the zxid whose commit it waits for. */
  syncs: readonly { readonly from: Sid; readonly zxid: Zxid }[] = []
  /** The open connections, each with the last proposal that was acknowledged. */
  connections = new Map<Sid, Zxid>()
  private timers = firstLeaderTimers
  private successors: readonly Sid[] = []
  private trace = emptyTrace()

  constructor(readonly setup: LeaderSetup) {
    const { ensemble, disk, olderLog } = setup
    // BROADCAST-34: an intact log on disk is the beginning of the committed log.
    const known = olderLog === 'intact' ? { ...ensemble, committedLogLimit: 500 } : ensemble
    this.context = leaderOf(loadStore(own, known, disk))
  }

  get mayWrite(): boolean {
    return this.spec().can('WRITE')
  }

  stageOf(sid: Sid): string | undefined {
    return learnerOf(this.context, sid)?.stage ?? (this.connections.has(sid) ? 'connected' : undefined)
  }

  /** The zxid after which a learner's next acknowledgement is due. */
  ackedBy(sid: Sid): Zxid {
    const { lastCommitted, epoch } = this.context
    return Math.max(makeZxid(epoch, 0), lastCommitted, this.connections.get(sid) ?? 0)
  }

  after(input: LeaderInput): LeaderModel {
    const next = Object.assign(Object.create(LeaderModel.prototype) as LeaderModel, this)
    next.inputs = [...this.inputs, input]
    next.connections = new Map(this.connections)
    next.trace = emptyTrace()
    next.take(input)
    return next
  }

  expected({ nextLeader }: { readonly nextLeader?: Sid }): object {
    const { context, value, successors } = this
    const { database, learners, ensemble } = context
    const followers = learners.filter((each) => isForwarded(each) && each.observes !== true)
    const roster = {
      learners: learners.map(({ sid, stage, observes }) => [sid, observes !== true, stage === 'uptodate']),
      upToDate: [own, ...followers.filter(({ stage }) => stage === 'uptodate').map(({ sid }) => sid)],
      census: {
        learners: this.connections.size,
        followers: followers.length,
        withoutVote: followers.filter(({ sid }) => !willVote(ensemble, sid)).length,
        observers: learners.filter(isForwarded).length - followers.length,
      },
      mayWrite: this.mayWrite,
    }
    return {
      trace: sortTrace(this.trace),
      state: value,
      epoch: context.epoch,
      lastProposed: context.lastProposed,
      roster: value === 'left' ? null : roster,
      // RECONFIGURATION-30: any successor will do.
      nextLeader: successors.find((sid) => sid === nextLeader) ?? successors[0],
      members: [ensemble.version, ensemble.pending?.version],
      disk: context.disk,
      toLog: context.toLog,
      ...database,
      committedLog: database.committedLog.slice(-this.setup.ensemble.committedLogLimit),
    }
  }

  private take(input: LeaderInput): void {
    if ('from' in input && input.type !== 'BACKLOG') this.hear(input.from)
    switch (input.type) {
      case 'FOLLOWERINFO':
      case 'OBSERVERINFO':
        // BROADCAST-68: a server has one connection.
        if (this.connections.has(input.from)) this.close(input.from)
        this.connect(input.from)
        return this.receive(input)
      case 'CONNECT':
        return this.connect(input.from)
      case 'BAD_INFO':
        return this.close(input.from)
      case 'BACKLOG':
        // BROADCAST-69
        return input.excess > 0 ? this.close(input.from) : undefined
      case 'PROGRESS':
        return
      case 'ACKEPOCH':
        return this.receive(input)
      case 'ACK':
        return this.acknowledge(input.from, input.zxid)
      case 'REQUEST':
      case 'SYNC':
      case 'REVALIDATE':
      case 'PING':
        return this.serve(input)
      case 'OWN_SYNC':
        return this.value === 'broadcast' ? this.sync(own) : undefined
      case 'CLIENT':
      case 'RECONFIG':
        return this.propose(input)
      case 'LOG_ALL':
        while (this.step({ type: 'LOG' }));
        return
      case 'DISK_ERROR':
        // BROADCAST-66: the machine has no step for it if no transaction is lost.
        return void (this.step(input) || this.step({ type: 'GIVE_UP' }))
      case 'RETIRE':
        this.isRetiring = true
        return this.leaveIfDue()
      case 'TIME':
        for (let passed = 0; passed < input.halfTicks && this.value !== 'left'; passed++) this.halfTick()
        return
      default:
        this.step(input)
    }
  }

  /** BROADCAST-67 */
  private receive(event: LeaderEvent & { readonly from: Sid }): void {
    if (!this.step(event)) this.close(event.from)
  }

  private acknowledge(from: Sid, zxid: Zxid): void {
    const stage = this.stageOf(from) ?? ''
    const last = this.ackedBy(from)
    // BROADCAST-52: acknowledgements come in order.
    if (zxid > last + 1) return this.close(from)
    if (stage === 'uptodate' && zxid > last) this.connections.set(from, zxid)
    // BROADCAST-38, BROADCAST-57: from NEWLEADER on, a repeated or late acknowledgement is ignored.
    const isIgnored = zxid <= last && ['newLeader', 'acked', 'uptodate'].includes(stage)
    if (!this.step({ type: 'ACK', from, zxid }) && !isIgnored) this.close(from)
  }

  /** BROADCAST-49, BROADCAST-59: a learner has no clients, and gets no PING, before UPTODATE. */
  private serve(event: LeaderEvent & { readonly from: Sid }): void {
    const { type, from } = event
    if (this.stageOf(from) !== 'uptodate') return this.close(from)
    if (type === 'REQUEST') return this.propose(event)
    this.receive(event)
    if (type === 'SYNC') this.sync(from)
    else if (type === 'REVALIDATE') this.trace.sends.push({ to: from, packet: { type } })
    else this.trace.reports.push(`sessions of ${from}`)
  }

  private propose(event: LeaderEvent): void {
    // ENSEMBLE-61
    if (this.isRetiring) return
    // BROADCAST-51: the machine refuses a reconfiguration that finds no zxid, and the leader leaves as at any other write.
    if (!this.step(event) && isCounterUsedUp(this.context)) this.step({ type: 'GIVE_UP' })
  }

  /** ANSWERS-21 */
  private sync(from: Sid): void {
    this.syncs = [...this.syncs, { from, zxid: awaitedBySync(this.context) }]
    this.answerSyncs(from, this.context.lastCommitted)
  }

  private answerSyncs(to: Sid, committed: Zxid): void {
    const due = this.syncs.filter(({ from, zxid }) => from === to && zxid <= committed)
    this.syncs = this.syncs.filter((sync) => !due.includes(sync))
    if (to === own) this.trace.reports.push(...due.map(() => 'synced'))
    else this.trace.sends.push(...due.map(() => ({ to, packet: { type: 'SYNC' } as const })))
  }

  /** BROADCAST-59, BROADCAST-62, RECONFIGURATION-35 */
  private halfTick(): void {
    this.timers = passHalfTick(this.timers)
    for (const sid of learnersToDrop(this.timers, this.context, limits)) this.close(sid)
    const { timers, context } = this
    if (mustStopLeading(timers, this, limits) || shouldStopLeading(timers, context, earlierVoterTicks))
      return void this.step({ type: 'GIVE_UP' })
    for (const to of learnersToPing(context))
      this.trace.sends.push({ to, packet: { type: 'PING', zxid: context.lastProposed } })
  }

  private connect(sid: Sid): void {
    this.connections.set(sid, 0)
    this.hear(sid)
  }

  private hear(sid: Sid): void {
    if (this.connections.has(sid)) this.timers = hearLearner(this.timers, sid)
  }

  private close(from: Sid): void {
    this.trace.closes.push(from)
    this.step({ type: 'CLOSED', from })
  }

  /** RECONFIGURATION-31, ENSEMBLE-61 */
  private leaveIfDue(): void {
    const isDone = this.value !== 'broadcast' || this.context.outstanding.length === 0
    if (!mayCommit(this.context) || (this.isRetiring && isDone)) this.step({ type: 'GIVE_UP' })
  }

  private spec(): SpecLeader {
    const spec = new SpecLeader(this.context)
    spec.value = this.value
    for (const sid of this.setup.holding) spec.holding.add(sid)
    return spec
  }

  /** @returns whether the machine has a transition for the event */
  private step(event: LeaderEvent): boolean {
    const { context: before, trace } = this
    const spec = this.spec()
    const turn = spec.take(event)
    if (turn === null) return false
    this.timers = restartTimers(this.timers, this, spec)
    this.value = spec.value
    this.context = spec.context
    for (const { to, packet } of turn.sends) {
      // SNAP was sent when the snapshot began.
      if (packet.type !== 'SNAP' || !learnerOf(before, to)?.snapshot) trace.sends.push({ to, packet })
      if (/^(COMMIT|INFORM)/.test(packet.type))
        this.answerSyncs(to, 'txn' in packet ? packet.txn.zxid : (packet as { zxid: Zxid }).zxid)
    }
    for (const note of turn.notes) {
      if (note.type === 'established') trace.reports.push(`established ${note.epoch}`)
      if (note.type === 'activated') this.successors = note.successors
      if (note.type !== 'committed') continue
      trace.reports.push(note.txn)
      this.answerSyncs(own, note.txn.zxid)
    }
    const closes = this.value === 'left' ? [...this.connections.keys()] : turn.closes
    trace.closes.push(...closes)
    for (const sid of event.type === 'CLOSED' ? [event.from] : closes) {
      this.connections.delete(sid)
      this.timers = forgetLearner(this.timers, sid)
      // ANSWERS-22
      this.syncs = this.syncs.filter(({ from }) => from !== sid)
    }
    if (this.value !== 'left') this.leaveIfDue()
    return true
  }
}
