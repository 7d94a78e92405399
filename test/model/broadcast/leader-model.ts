/**
 * What the spec expects of a leader. This class passes each input to the spec's machine, its timers and its rules for
 * connections. Where the spec leaves a choice, it takes the one of our server.
 */
import {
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
  addSync,
  answerSyncs,
  endConnection,
  isIgnoredAck,
  lastAcked,
  maxBacklog,
  mustHandOver,
  noConnections,
  openConnection,
  recordAck,
  servesClients,
  skipsProposal,
} from '../../../spec/broadcast/leader-connections.js'
import {
  isForwarded,
  type LeaderContext,
  type LeaderEvent,
  leaderOf,
  learnerOf,
  type On,
} from '../../../spec/broadcast/leader-context.js'
import { willVote } from '../../../spec/broadcast/members.js'
import type { Sid, Zxid } from '../../../spec/broadcast/zxid.js'
import { type LeaderTurn, SpecLeader } from '../../../src/compare/traces/spec-leader.js'
import { type Fact, type Model, requireFacts } from './comparison.js'
import { limits, loadStore } from './disks.js'
import {
  earlierVoterTicks,
  findBestSuccessors,
  findSurplusSnapshots,
  isAwaited,
  withSnapshotIfTooLong,
} from './leader-choices.js'
import {
  emptyTrace,
  type LeaderInput,
  type LeaderSetup,
  type LeaderTrace,
  sortTrace,
  waitLimit,
} from './leader-inputs.js'
import { flawFacts, lostQuorumFact, refusalFact, silenceFact, unexpectedFact } from './leader-log.js'
import {
  countBytes,
  isVotingFollower,
  type LearnerMeter,
  meterLag,
  meterPacket,
  newMeter,
} from './learner-meters.js'

const own = 1

export class LeaderModel implements Model<LeaderInput, LeaderModel> {
  inputs: readonly LeaderInput[] = []
  value = 'elected'
  context: LeaderContext
  private isRetiring = false
  private links = noConnections
  private timers = firstLeaderTimers
  private meters = new Map<Sid, LearnerMeter>()
  /** The last proposal at each half tick. */
  private proposed: readonly Zxid[] = []
  private successors: readonly Sid[] = []
  private trace = emptyTrace()
  private facts: Fact[] = []

  constructor(readonly setup: LeaderSetup) {
    const { ensemble, disk, olderLog } = setup
    // BROADCAST-34: an intact log on disk is the beginning of the committed log.
    const known = olderLog === 'intact' ? { ...ensemble, committedLogLimit: 500 } : ensemble
    this.context = leaderOf(loadStore(own, known, disk))
  }

  get connections(): ReadonlyMap<Sid, Zxid> {
    return this.links.acked
  }

  get mayWrite(): boolean {
    return this.spec().can('WRITE')
  }

  get mayPropose(): boolean {
    return this.value === 'broadcast' && !this.isRetiring && !isCounterUsedUp(this.context)
  }

  stageOf(sid: Sid): string | undefined {
    return learnerOf(this.context, sid)?.stage ?? (this.connections.has(sid) ? 'connected' : undefined)
  }

  ackedBy(sid: Sid): Zxid {
    return lastAcked(this.links, this.context, sid)
  }

  maxBacklogOf(sid: Sid): number {
    return maxBacklog(this.context, sid, this.setup.backlogLimit, this.meters.get(sid)!.beforeNewLeader)
  }

  after(input: LeaderInput): LeaderModel {
    const next = Object.assign(Object.create(LeaderModel.prototype) as LeaderModel, this)
    next.inputs = [...this.inputs, input]
    next.meters = new Map(this.meters)
    next.trace = emptyTrace()
    next.facts = []
    next.take(input)
    return next
  }

  expected({ nextLeader, log }: { readonly nextLeader?: Sid; readonly log: readonly string[] }): object {
    const { context, value, successors } = this
    const { database, ensemble } = context
    return {
      trace: sortTrace(this.trace),
      log: requireFacts(log, this.facts),
      state: value,
      epoch: context.epoch,
      zxids: [context.lastProposed, context.lastCommitted],
      // BROADCAST-65: a server that no longer leads only refuses learners.
      roster: value === 'left' ? ['CLOSE'] : this.listRoster(),
      nextLeader: successors.find((sid) => sid === nextLeader) ?? successors[0],
      members: [ensemble.version, ensemble.pending?.version],
      disk: context.disk,
      toLog: context.toLog,
      ...database,
      committedLog: database.committedLog.slice(-this.setup.ensemble.committedLogLimit),
    }
  }

  private listRoster(): object {
    const { learners, ensemble } = this.context
    const followers = learners.filter((each) => isForwarded(each) && each.observes !== true)
    return {
      learners: learners.map(({ sid, stage, observes, queue }) => {
        const { logged, beforeUptodate } = this.meters.get(sid)!
        const isHeld = this.setup.holding.includes(sid)
        const [queued, waits] = [countBytes(queue), isAwaited(this.setup, this.context, this.timers, sid)]
        const kept = beforeUptodate + queued
        // Only a learner that gets proposals early keeps them in its memory.
        const memory = isHeld ? null : [kept, waits && kept > waitLimit]
        return [sid, observes !== true, stage === 'uptodate', logged, queued, waits, memory]
      }),
      upToDate: [own, ...followers.filter(({ stage }) => stage === 'uptodate').map(({ sid }) => sid)],
      census: {
        learners: this.connections.size,
        followers: followers.length,
        withoutVote: followers.filter(({ sid }) => !willVote(ensemble, sid)).length,
        observers: learners.filter(isForwarded).length - followers.length,
      },
      mayWrite: this.mayWrite,
    }
  }

  private take(input: LeaderInput): void {
    if ('from' in input && input.type !== 'BACKLOG') this.hear(input.from)
    switch (input.type) {
      case 'FOLLOWERINFO':
      case 'OBSERVERINFO':
        if (this.connections.has(input.from)) this.close(input.from, `server ${input.from} has reconnected`)
        this.connect(input.from)
        return this.receive(input)
      case 'CONNECT':
        return this.connect(input.from)
      case 'BAD_INFO':
        return this.close(input.from, flawFacts[input.flaw])
      case 'BACKLOG':
        return this.limitBacklog(input.from, input.bytes)
      case 'DROP':
        return this.close(input.from, 'told to')
      case 'PROGRESS':
        return
      case 'ACKEPOCH':
        return this.receive(withSnapshotIfTooLong(this.setup, this.context, input))
      case 'ACK':
        return this.acknowledge(input)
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
      case 'MISUSE':
        return void this.trace.reports.push('RangeError')
      case 'LOG_ALL':
        while (this.step({ type: 'LOG' }));
        return
      case 'DISK_ERROR':
        this.facts.push('the disk is broken')
        // BROADCAST-66: the machine has no step for it if no transaction is lost.
        return void (this.step(input) || this.step({ type: 'GIVE_UP' }))
      case 'GIVE_UP':
        return this.leave('told to')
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

  private receive(event: LeaderEvent & { readonly from: Sid }): void {
    if (!this.step(event)) this.refuse(event)
  }

  private acknowledge(ack: On<'ACK'>): void {
    const { links, context } = this
    if (skipsProposal(links, context, ack)) return this.refuse(ack)
    this.meters.set(ack.from, { ...this.meters.get(ack.from)!, logged: ack.zxid })
    this.links = recordAck(links, context, ack)
    if (!this.step(ack) && !isIgnoredAck(links, context, ack)) this.refuse(ack)
  }

  private serve(event: LeaderEvent & { readonly from: Sid }): void {
    const { type, from } = event
    if (!servesClients(this.context, from)) return this.refuse(event)
    if (type === 'REQUEST') return this.propose(event)
    this.receive(event)
    if (type === 'SYNC') this.sync(from)
    else if (type === 'REVALIDATE') this.send(from, { type })
    else this.trace.reports.push(`sessions of ${from}`)
  }

  private propose(event: LeaderEvent): void {
    if (this.isRetiring) return
    const isUsedUp = this.value === 'broadcast' && isCounterUsedUp(this.context)
    if (isUsedUp) this.facts.push(`epoch ${this.context.epoch} has used all its zxids`)
    // BROADCAST-51: the machine refuses a reconfiguration that finds no zxid, and the leader leaves as at any other write.
    if (!this.step(event) && isUsedUp) this.step({ type: 'GIVE_UP' })
  }

  private sync(from: Sid): void {
    this.links = addSync(this.links, this.context, from)
    this.answerSyncs(from, this.context.lastCommitted)
  }

  private answerSyncs(to: Sid, committed: Zxid): void {
    const [links, count] = answerSyncs(this.links, to, committed)
    this.links = links
    for (let left = count; left > 0; left--)
      if (to === own) this.trace.reports.push('synced')
      else this.send(to, { type: 'SYNC' })
  }

  private limitBacklog(sid: Sid, bytes: number): void {
    if (bytes > this.maxBacklogOf(sid) && !isAwaited(this.setup, this.context, this.timers, sid))
      this.close(sid, `${bytes} bytes`)
  }

  /** BROADCAST-59, BROADCAST-62, RECONFIGURATION-35 */
  private halfTick(): void {
    this.timers = passHalfTick(this.timers)
    for (const sid of learnersToDrop(this.timers, this.context, limits))
      this.close(sid, silenceFact(this.context, sid))
    this.reportLag()
    const { timers, context } = this
    if (mustStopLeading(timers, this, limits) || shouldStopLeading(timers, context, earlierVoterTicks))
      return this.leave(lostQuorumFact(context, this.value))
    for (const to of learnersToPing(context)) this.send(to, { type: 'PING', zxid: context.lastProposed })
  }

  private reportLag(): void {
    const { context, timers } = this
    this.proposed = [...this.proposed, context.lastProposed]
    for (const [sid, before] of this.meters) {
      if (!servesClients(context, sid)) continue
      const meter = meterLag(before, sid, context, timers, this.proposed)
      this.meters.set(sid, meter)
      const isBehind = meter.behindAt !== undefined
      if (isBehind !== (before.behindAt !== undefined)) this.trace.reports.push(`${sid} lags: ${isBehind}`)
    }
  }

  private connect(sid: Sid): void {
    this.links = openConnection(this.links, sid)
    this.meters.set(sid, newMeter)
    this.hear(sid)
  }

  private hear(sid: Sid): void {
    if (this.connections.has(sid)) this.timers = hearLearner(this.timers, sid)
  }

  private send(to: Sid, packet: LeaderTrace['sends'][number]['packet']): void {
    this.trace.sends.push({ to, packet })
    this.meters.set(to, meterPacket(this.meters.get(to)!, packet))
  }

  /** BROADCAST-67 */
  private refuse(event: LeaderEvent & { readonly from: Sid }): void {
    this.close(event.from, unexpectedFact(this.context, event))
  }

  private close(from: Sid, fact: Fact): void {
    this.facts.push(fact)
    this.trace.closes.push(from)
    this.step({ type: 'CLOSED', from })
  }

  private leave(fact: Fact): void {
    this.facts.push(fact)
    this.step({ type: 'GIVE_UP' })
  }

  private leaveIfDue(): void {
    if (this.value !== 'left' && mustHandOver(this, this.isRetiring))
      this.leave(this.successors.length > 0 ? /makes server \d the leader/ : 'retires')
  }

  private spec(): SpecLeader {
    const spec = new SpecLeader(this.context)
    spec.value = this.value
    for (const sid of this.setup.holding) spec.holding.add(sid)
    return spec
  }

  /** @returns whether the machine has a transition for the event */
  private step(event: LeaderEvent): boolean {
    const { context: before, value } = this
    const spec = this.spec()
    const turn = spec.take(event)
    if (turn === null) return false
    this.timers = restartTimers(this.timers, this, spec)
    this.value = spec.value
    this.context = spec.context
    const surplus = findSurplusSnapshots(this.setup, before, this.context, this.links)
    this.sendAll(
      turn.sends.filter(({ to }) => !surplus.includes(to)),
      before,
    )
    this.report(turn.notes)
    const closes = this.value === 'left' ? [...this.connections.keys()] : turn.closes
    if (this.value !== 'left' && closes.length > 0) this.facts.push(refusalFact(event, value))
    this.trace.closes.push(...closes)
    for (const sid of event.type === 'CLOSED' ? [event.from] : closes) {
      this.links = endConnection(this.links, sid)
      this.timers = forgetLearner(this.timers, sid)
      this.meters.delete(sid)
    }
    for (const sid of surplus) this.close(sid, 'maxConcurrentSnapSyncs')
    this.limitQueues(before)
    this.leaveIfDue()
    return true
  }

  private limitQueues(before: LeaderContext): void {
    for (const { sid, queue } of this.context.learners) {
      const earlier = learnerOf(before, sid)
      const hasGrown = earlier !== undefined && isForwarded(earlier) && queue.length > earlier.queue.length
      if (hasGrown && this.connections.has(sid)) this.limitBacklog(sid, countBytes(queue))
    }
  }

  private sendAll(sends: LeaderTurn['sends'], before: LeaderContext): void {
    for (const { to, packet } of sends) {
      // SNAP was sent when the snapshot began.
      if (packet.type === 'SNAP' && learnerOf(before, to)?.snapshot) continue
      this.send(to, packet)
      if (/^(DIFF|TRUNC|SNAP)/.test(packet.type))
        this.facts.push(`${packet.type} for ${to}, which votes: ${isVotingFollower(this.context, to)}`)
      if (/^(COMMIT|INFORM)/.test(packet.type))
        this.answerSyncs(to, 'txn' in packet ? packet.txn.zxid : (packet as { zxid: Zxid }).zxid)
    }
  }

  private report(notes: LeaderTurn['notes']): void {
    for (const note of notes) {
      if (note.type === 'established') this.trace.reports.push(`established ${note.epoch}`)
      if (note.type === 'activated') this.successors = findBestSuccessors(note.successors, this.links)
      if (note.type !== 'committed') continue
      this.trace.reports.push(note.txn)
      this.answerSyncs(own, note.txn.zxid)
    }
  }
}
