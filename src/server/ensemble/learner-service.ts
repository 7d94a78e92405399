/**
 * A server's role as follower or observer. It feeds events to `LearnerCore`, which has the protocol, and executes the resulting
 * effects on the leader's connection, the disk and the clients.
 */
import type { SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import { EffectLoop } from '../../core/broadcast/effect-loop.js'
import { LearnerCore } from '../../core/broadcast/learner-core.js'
import type { Forwarded, LearnerEvent } from '../../core/broadcast/learner-event.js'
import type { LearnerEffect } from '../../core/broadcast/learner-effects.js'
import type { LearnerLeaving } from '../../core/broadcast/leaving.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { LeaderMessage, LearnerMessage, TouchedSession } from '../../core/wire/peer/quorum-message.js'
import type { ServerCore } from '../core.js'
import { type Family, gauge } from '../metrics/family.js'
import { LearnerReplication } from '../replication/learner-replication.js'
import { LeaderLink, type LeaderListener } from './leader-link.js'
import type { Role, RoleParts } from './role.js'
import type { RoleBytes } from './held-bytes.js'

/** A leader sends a PING every half tick. */
const pingOverdueTicks = 0.75

export class LearnerService implements Role, LeaderListener {
  readonly name: 'following' | 'observing'
  /** Serves the clients; undefined until the learner is up to date. */
  core: ServerCore | undefined
  private readonly learner: LearnerCore
  private readonly replication = new LearnerReplication((request) => this.forward(request))
  private readonly link: LeaderLink
  private readonly loop = new EffectLoop<LearnerEffect>((effect) => this.execute(effect))
  private readonly began: number
  /** When it reports its clients' activity, if no PING has asked for it by then (`Clock.elapsed`). */
  private reportDue = Infinity
  /** ENSEMBLE-60: why the role ends once its clients' writes are answered. */
  private retireReason: string | undefined
  /** The configuration of NEWLEADER, unless it is newer than the active one, and adopted. */
  private confirmedConfig: string | undefined
  /** The configuration of NEWLEADER, which is the first that a learner receives. */
  private leadersConfig: string | undefined
  /** Resolves when the terms of LEADERINFO are durable. */
  private offerStored: Promise<void> | undefined
  private needsSnapshot = false

  constructor(
    private readonly parts: RoleParts,
    private readonly leader: bigint,
    private readonly startsOver: boolean,
  ) {
    const { clock, config, data, members } = parts
    this.began = clock.elapsed()
    this.name = members.isObserver ? 'observing' : 'following'
    const start = {
      isObserver: members.isObserver,
      acceptedEpoch: data.epochs.accepted,
      currentEpoch: data.epochs.current,
      lastZxid: data.tree.lastProcessedZxid,
      startsOver,
      configVersion: parts.configuration.version,
    }
    const { reconfigEnabled } = config
    const adopted = reconfigEnabled ? {} : { adoptsAfter: parts.configuration.overridden }
    parts.trace?.learnerBegins({ ...start, leader, reconfigEnabled, ...adopted }, config)
    const own = {
      ...start,
      sid: members.sid,
      committedLog: data.committedLog,
      tickTime: config.tickTime,
      initLimit: config.initLimit,
      syncLimit: config.syncLimit,
    }
    this.learner = new LearnerCore(own, (text, nextLeader) => this.isMovedBy(text, nextLeader))
    this.link = new LeaderLink(parts, leader, this.learner, this)
  }

  get state(): string {
    return this.learner.state
  }

  get metrics(): readonly Family[] {
    return this.name === 'observing' ? [gauge('observer_master_id', Number(this.leader), 'Its leader')] : []
  }

  get heldBytes(): RoleBytes {
    return { proposals: this.learner.keptBytes, forwarded: 0, ...this.link.heldBytes }
  }

  async start(): Promise<void> {
    await this.parts.data.closeGap()
    const failure = await this.link.connect()
    if (failure !== undefined) this.leaveUnconnected(failure)
  }

  /** The leader's silence counts only while it is connected. Connecting has its own timeout. */
  tick(now: number, passedMs: number): void {
    if (this.learner.isServing) {
      // WIRE-86: the leader's PING may wait behind other packets.
      if (this.link.takeIsBusy() && now >= this.reportDue) this.report(0.5)
      if (this.parts.data.directory.congestion !== undefined)
        this.parts.metrics.diskWaits.value += Math.round(passedMs)
      this.link.resumeReading()
    }
    if (this.link.isOpen) this.loop.run(() => this.learner.tick(now))
    this.flush()
  }

  logged(zxid: Zxid): void {
    this.link.proceed(() => this.step({ type: 'LOGGED', zxid }))
  }

  logFailed(why: string): void {
    this.step({ type: 'LOG_FAILED', why })
  }

  retire(why: string): void {
    this.retireReason = why
    this.flush()
  }

  giveUp(why: string): void {
    if (this.link.isOpen) this.step({ type: 'GIVE_UP', why })
    else this.leaveUnconnected(why)
  }

  step(event: LearnerEvent): void {
    this.loop.run(() => this.learner.step(event))
  }

  received(message: LeaderMessage): void {
    const refusal = message.type === 'LEADERINFO' ? this.takeOffer(message) : undefined
    if (refusal === undefined) this.loop.run(() => this.learner.received(message))
    else this.giveUp(refusal)
  }

  /** Begins to store the leader's terms. @returns the reason for which this server refuses the leader */
  private takeOffer({
    epoch,
    history: offered,
  }: Extract<LeaderMessage, { type: 'LEADERINFO' }>): string | undefined {
    const { aheadOfLeader, data, history, fail } = this.parts
    // BROADCAST-67: an empty server would take this for an epoch that it has accepted, and log without its first snapshot.
    if (epoch === 0) return 'the leader offers epoch 0'
    // The machine refuses a second offer, and that of an earlier epoch.
    if (this.offerStored !== undefined) return undefined
    aheadOfLeader.proposed(epoch, this.leader, data)
    if (epoch < data.epochs.accepted) return undefined
    if (!history.accepts(offered)) {
      aheadOfLeader.lacksCommitted(history.describeRefusal(this.leader, offered))
      return 'the leader lacks a change that this server has committed'
    }
    this.needsSnapshot = history.needsSnapshot(offered)
    this.offerStored = history.offer(epoch, offered)
    data.busy(this.offerStored.catch(fail))
    return undefined
  }

  private execute(effect: LearnerEffect): void {
    const { link, parts, replication } = this
    const { data, configuration } = parts
    if (configuration.hasFailed && effect.type !== 'LEFT') return // RECONFIGURATION-22
    switch (effect.type) {
      case 'SEND':
        if (effect.message.type === 'ACK') data.assertOnDisk(effect.message.zxid)
        configuration.assertStored()
        return link.send(this.withRequestForSnapshot(effect.message))
      case 'ANSWER_PING':
        parts.trace?.learnerSent({ type: 'PING', touched: [] })
        return this.report(pingOverdueTicks)
      case 'WRITE_ACCEPTED_EPOCH':
        return this.durably(Promise.all([data.acceptEpoch(effect.epoch), this.offerStored]), {
          type: 'ACCEPTED_EPOCH_WRITTEN',
        })
      case 'WRITE_CURRENT_EPOCH':
        return this.writeCurrentEpoch(effect.epoch)
      case 'APPEND':
        return this.append(effect.transaction)
      case 'TRUNCATE':
        return this.durably(data.truncate(effect.zxid), (result) => ({ type: 'TRUNCATED', result }))
      case 'WRITE_SNAPSHOT':
        return this.durably(data.installSnapshot(), { type: 'SNAPSHOT_WRITTEN' })
      case 'CONFIGURED':
        return this.configured(effect.text)
      case 'BEGIN_EMPTY':
        return data.beginEmpty()
      case 'RECEIVE_SNAPSHOT':
        return link.receiveSnapshot(effect.zxid)
      case 'ACTIVATED':
        return configuration.activate(effect.text)
      case 'COMMIT':
        return this.commit(effect.transaction)
      case 'ESTABLISHED':
        return this.established(effect.epoch)
      case 'SYNCED':
        return this.core?.replicate(() => replication.synced())
      case 'REVALIDATED':
        return this.core?.replicate(() => replication.revalidated(effect.sessionId, effect.isValid))
      case 'CLOSE':
        return link.close(effect.why)
      case 'LEFT':
        return this.left(effect.leaving)
      case 'STEPPED':
        return parts.trace?.learnerStep(effect.event, effect.before, effect.after)
    }
  }

  /** HISTORY-23 */
  private withRequestForSnapshot(message: LearnerMessage): LearnerMessage {
    return message.type === 'ACKEPOCH' && this.needsSnapshot ? { ...message, needsSnapshot: true } : message
  }

  /** HISTORY-30: the leader's list is stored before NEWLEADER is acknowledged, too. */
  private writeCurrentEpoch(epoch: number): void {
    const { configuration, data, history } = this.parts
    if (this.confirmedConfig !== undefined) configuration.accept(this.confirmedConfig)
    if (configuration.hasFailed) return
    const written = Promise.all([history.synchronized(this.leadersConfig), data.epochs.writeCurrent(epoch)])
    this.durably(written, { type: 'CURRENT_EPOCH_WRITTEN' })
  }

  /** RECONFIGURATION-41: a pending configuration is dropped only with the epoch, when its reconfig has left the disk. */
  private configured(text: string): void {
    const { configuration } = this.parts
    this.leadersConfig ??= text
    if ((configuration.after(text) ?? configuration.active) === configuration.active)
      this.confirmedConfig = text
    else configuration.accept(text)
  }

  private forward(request: Forwarded): void {
    if (this.learner.isServing) this.step({ type: 'FORWARD', request })
  }

  private append(transaction: Transaction): void {
    const { clock, data, members, metrics } = this.parts
    // Transactions of the synchronization are old, and would distort the latency.
    if (this.core !== undefined && !members.isObserver) {
      metrics.proposals.value++
      metrics.proposalLatency.add(clock.now() - transaction.header.time)
    }
    if (this.keepsLog) data.append(transaction)
    else data.skipLog(transaction)
  }

  private commit(transaction: Transaction): void {
    const { core } = this
    // Before it serves, it applies its leader's history, which may not be committed yet.
    if (core === undefined) return this.parts.data.apply(transaction)
    const { clock, committed, metrics } = this.parts
    metrics.received.value++
    metrics.commitLatency.add(clock.now() - transaction.header.time)
    committed(transaction)
    core.replicate(() => this.replication.committed(transaction))
  }

  /** RECONFIGURATION-33: whether a new configuration changes this server's role or its leader. */
  private isMovedBy(text: string, nextLeader = this.leader): boolean {
    const { configuration, members } = this.parts
    const next = configuration.after(text)
    if (next === undefined) return false
    const isVoter = next.members.get(nextLeader)?.role === 'participant'
    // RECONFIGURATION-34: a removed observer returns as a follower, so that it can be counted when it is added again.
    const isObserver = next.members.get(members.sid)?.role === 'observer'
    return !isVoter || nextLeader !== this.leader || isObserver !== members.isObserver
  }

  private established(epoch: number): void {
    const { clock, configuration, data, metrics } = this.parts
    const logged = data.loggedConfiguration
    if (logged !== undefined)
      configuration.reconcile(this.parts.members.sid, logged, this.confirmedConfig ?? '')
    if (configuration.hasFailed) return
    const syncs = this.name === 'observing' ? metrics.observerSyncs : metrics.followerSyncs
    syncs.add(clock.elapsed() - this.began)
    this.parts.logger.info({ epoch, leader: String(this.leader) }, `${this.name}: up to date`)
    this.parts.established(epoch)
    this.core = this.parts.serve(() => this.replication)
    this.reportDue = clock.elapsed() + pingOverdueTicks * this.parts.config.tickTime
  }

  /**
   * BROADCAST-59: sends the active sessions to the leader, which would expire them otherwise.
   * @param ticks the time until the next report is due
   */
  private report(ticks: number): void {
    const { clock, config } = this.parts
    this.reportDue = clock.elapsed() + ticks * config.tickTime
    this.link.report(this.takeTouched())
  }

  private takeTouched(): readonly TouchedSession[] {
    const heard = this.core?.context.parts.sessions.takeTouched() ?? new Map<SessionId, number>()
    return [...heard].map(([sessionId, timeout]) => ({ sessionId, timeout }))
  }

  private left(leaving: LearnerLeaving): void {
    if (this.link.isOver) return
    this.link.end()
    this.parts.left(leaving)
  }

  /** BROADCAST-56: an observer may skip its log while it serves. Its `currentEpoch` claims what came before (BROADCAST-46). */
  private get keepsLog(): boolean {
    const { config, members } = this.parts
    return !members.isObserver || config.syncEnabled || this.core === undefined
  }

  /** Ends the role without any change of the data. */
  private leaveUnconnected(why: string): void {
    this.left({ why, database: 'kept', startsOver: this.startsOver })
  }

  /** Reports a write once it is durable. */
  private durably<T>(write: Promise<T>, report: LearnerEvent | ((result: T) => LearnerEvent)): void {
    const written = (result: T): void =>
      this.link.proceed(() => this.step(typeof report === 'function' ? report(result) : report))
    this.parts.data.busy(write.then(written, (error: unknown) => this.parts.fail(error))) // BROADCAST-66
  }

  flush(): void {
    this.core?.flush()
    this.parts.data.noteCommitted()
    if (this.retireReason !== undefined && !this.link.isOver && this.core?.isIdle !== false)
      this.giveUp(this.retireReason)
  }
}
