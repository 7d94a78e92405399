/** Runs the leader core (`src/core/broadcast`) on learners' connections, the disk and the clients. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { EffectLoop } from '../../core/broadcast/effect-loop.js'
import { LeaderCore } from '../../core/broadcast/leader-core.js'
import type { LeaderEvent } from '../../core/broadcast/leader-event.js'
import type { LeaderEffect } from '../../core/broadcast/leader-effects.js'
import type { Leaving } from '../../core/broadcast/leaving.js'
import { formatHex, makeZxid } from '../../core/tree/zxid.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { LeaderMessage, TouchedSession } from '../../core/wire/peer/quorum-message.js'
import { ConfigError } from '../config/config-error.js'
import type { ServerCore } from '../core.js'
import type { Family } from '../metrics/family.js'
import { buildLeaderOptions, traceBeginning } from './leader-options.js'
import { LeaderConfiguration } from './leader-configuration.js'
import { LeaderReplication } from '../replication/leader-replication.js'
import type { Sizes } from '../stats.js'
import type { PeerPort } from '../../base/platform/peer-network.js'
import { WaitMonitor } from '../replication/wait-monitor.js'
import type { SnapshotMemory } from '../storage/snapshot/snapshot-memory.js'
import { LeaderHealth } from './leader-health.js'
import { LeaderMetrics } from './leader-metrics.js'
import { LearnerLinks } from './learner-links.js'
import type { LearnerView } from './learner-view.js'
import { openPorts } from './own-ports.js'
import type { Role, RoleParts } from './role.js'
import { envelopeSize, txnSize, weigh } from '../../core/tree/txn-size.js'
import type { Pacing } from '../replication/proposal-window.js'
import type { RoleBytes } from './held-bytes.js'

type Effect<Type extends LeaderEffect['type']> = Extract<LeaderEffect, { readonly type: Type }>

export class LeaderService implements Role {
  readonly name = 'leading'
  readonly leader: LeaderCore
  core: ServerCore | undefined
  private replication: LeaderReplication | undefined
  private ports: readonly PeerPort[] = []
  private readonly loop = new EffectLoop<LeaderEffect>((effect) => this.do(effect))
  private readonly links: LearnerLinks
  private readonly measured: LeaderMetrics
  readonly health: LeaderHealth
  private readonly waits: WaitMonitor
  private isOver = false
  private isTicking = false
  private readonly configuration: LeaderConfiguration
  /** RECONFIGURATION-31, ENSEMBLE-61: whether connections close gracefully, so that learners receive the last packets. */
  private endsInOrder = false
  /** SERVICE-76: the final step of a restore. It runs after the role ends, but before the learners are disconnected. */
  private last: (() => Promise<void>) | undefined

  constructor(private readonly parts: RoleParts) {
    const { data, limits, trace } = parts
    const options = buildLeaderOptions(parts)
    traceBeginning(parts, options)
    this.leader = new LeaderCore(options, {
      logFrom: (zxid, before) => data.logFrom(zxid, before),
      sizeOf: weigh,
      fitsPacket: ({ txn }) => envelopeSize + txnSize(txn) <= limits.transaction,
      canLead: (sid, text) => this.configuration.canLead(sid, text),
      isTraced: trace !== undefined,
    })
    this.configuration = new LeaderConfiguration(parts.configuration, parts, this.leader)
    this.measured = new LeaderMetrics(parts)
    this.waits = new WaitMonitor(parts.metrics, parts.logger)
    this.health = new LeaderHealth(parts, this.leader, this.waits)
    this.links = new LearnerLinks(parts, this.leader, this.loop, this.measured.acks, {
      hasTimedOut: () => this.isTicking,
      flush: () => this.flush(),
      forwardedBy: (sid) => this.replication?.window.forwarded.of(sid) ?? 0,
    })
  }

  get state(): string {
    return this.leader.state
  }

  get metrics(): readonly Family[] {
    return this.measured.families(this.leader.census)
  }

  get proposalSizes(): Sizes {
    return this.measured.proposalSizes
  }

  get learners(): readonly LearnerView[] {
    return this.leader.learners.flatMap(({ id, ...learner }) => {
      const traffic = this.links.trafficOf(id)
      return traffic === undefined ? [] : [{ ...learner, traffic }]
    })
  }

  get snapshots(): readonly SnapshotMemory[] {
    return this.links.snapshots
  }

  get heldBytes(): RoleBytes {
    const window = this.replication?.window
    return {
      proposals: window?.weight ?? 0,
      forwarded: window?.forwarded.total ?? 0,
      ...this.links.heldBytes,
    }
  }

  /** Listens before it leads, because a learner stops trying after a rejected connection. */
  async start(): Promise<void> {
    const { config, configuration, network, members, logger } = this.parts
    const { ownQuorumAddresses: addresses, line } = members
    const onAllIPs = config.quorumListenOnAllIPs || configuration.listensEverywhere(members.sid)
    const own = { kind: 'quorum', addresses, onAllIPs, line } as const
    await this.parts.data.closeGap()
    try {
      this.ports = await openPorts(own, network, logger, (link) => this.links.accept(link))
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error
      // Otherwise it would win every election, and the others would look for it at its old address.
      if (configuration.hasMovedUnannounced(members.sid))
        throw new ConfigError(
          `${error.message}. This server is elected, but the ensemble still has its old address; start it when the others have a leader, and move it by reconfig. If they can't elect one without it, ${configuration.howToMoveAll}`,
        )
      logger.error({}, `${error.message}; until then this server can be elected, but can't lead`)
      return this.left({ why: 'the quorum port is not open', database: 'kept' })
    }
    if (this.isOver) this.closePorts()
    else this.tell({ type: 'LEAD' })
  }

  tick(now: number, passedMs: number): void {
    const { core, links, replication } = this
    this.isTicking = true
    links.tick(passedMs)
    if (core !== undefined && replication !== undefined && !this.isOver) {
      this.waits.sample(passedMs, replication.window)
      this.health.sample(passedMs)
      links.slow.tick(passedMs, this.waits.cause === 'learner')
      const delayed = (core.context.parts.sessions.delayedReports = links.delayedReports)
      if (delayed.size > 0) this.parts.metrics.reportWaits.value += Math.round(passedMs)
    }
    this.parts.trace?.leaderQueued(replication?.holdsRequests === true)
    this.loop.run(() => this.leader.tick(now))
    this.isTicking = false
    this.flush()
  }

  logged(zxid: Zxid): void {
    this.measured.acks.acknowledged(this.parts.members.sid, zxid)
    this.tell({ type: 'LOGGED', zxid })
    this.flush()
  }

  logFailed(why: string): void {
    this.tell({ type: 'LOG_FAILED', why })
  }

  retire(why: string, last?: () => Promise<void>): void {
    this.last ??= last
    this.endsInOrder = last === undefined
    const retire = () => this.loop.run(() => this.leader.retire(why))
    if (this.replication === undefined) retire()
    else this.replication.retire(retire)
    this.flush()
  }

  giveUp(why: string): void {
    this.tell({ type: 'GIVE_UP', why })
  }

  betweenSteps(action: () => void): void {
    this.loop.run(action)
  }

  propose(build: (zxid: Zxid) => Transaction): void {
    for (const effect of this.leader.step({ type: 'PROPOSE', build })) this.do(effect)
  }

  /** @param id the connection of the learner that asks */
  sync(id?: number): void {
    for (const effect of this.leader.sync(id)) this.do(effect)
  }

  private pacing(): Pacing {
    const { clock, data, limits } = this.parts
    return {
      limits,
      clock,
      batching: data.directory.createBatching(),
      congestion: () => data.directory.congestion ?? (this.links.slow.isCongested ? 'learner' : undefined),
      run: (work) => {
        if (this.isOver) return
        try {
          this.core!.replicate(() => this.betweenSteps(work))
          this.links.resumeReading()
          this.flush()
        } catch (error) {
          this.parts.fail(error)
        }
      },
    }
  }

  private tell(event: LeaderEvent): void {
    this.loop.run(() => this.leader.step(event))
  }

  private do(effect: LeaderEffect): void {
    const { links, parts } = this
    if (parts.configuration.hasFailed && effect.type !== 'LEFT') return // RECONFIGURATION-22
    switch (effect.type) {
      case 'SEND':
        return links.send(effect.to, this.withHistory(effect.message))
      case 'SEND_SNAPSHOT':
        return void links.sendSnapshot(effect.to, effect.upTo).catch((error: unknown) => parts.fail(error))
      case 'WRITE_ACCEPTED_EPOCH':
        return this.acceptEpoch(effect.epoch)
      case 'WRITE_CURRENT_EPOCH':
        return this.writeCurrentEpoch(effect.epoch)
      case 'APPEND':
        return this.append(effect.transaction)
      case 'ACTIVATED':
        if (!this.configuration.activate(effect.text)) this.endsInOrder = true
        return
      case 'ESTABLISHED':
        return this.established(effect.epoch)
      case 'COMMIT':
      case 'SYNCED':
      case 'RECEIVED':
        return this.serve(effect)
      case 'CLOSE':
        return this.close(effect.to, effect.why)
      case 'LEFT':
        return this.left(effect.leaving)
      case 'SYNCHRONIZES':
        return this.logSynchronization(effect)
      case 'LAGGED':
        return this.logLag(effect)
      case 'STEPPED':
        return parts.trace?.leaderStep(effect.event, effect.before, effect.after)
    }
  }

  private acceptEpoch(epoch: number): void {
    const { data, history } = this.parts
    const written = Promise.all([data.acceptEpoch(epoch), history.beginTerm(epoch)])
    this.durably(written, { type: 'ACCEPTED_EPOCH_WRITTEN' })
  }

  private writeCurrentEpoch(epoch: number): void {
    const { data, history, configuration } = this.parts
    const list = configuration.ofLeader(makeZxid(epoch))
    const written = Promise.all([history.synchronized(list), data.epochs.writeCurrent(epoch)])
    this.durably(written, { type: 'CURRENT_EPOCH_WRITTEN' })
  }

  /** HISTORY-40 */
  private withHistory(message: LeaderMessage): LeaderMessage {
    return message.type === 'LEADERINFO' ? { ...message, history: this.parts.history.ofLeader } : message
  }

  private append(transaction: Transaction): void {
    this.parts.trace?.leaderProposed(transaction)
    this.measured.acks.proposed(transaction.header)
    this.measured.proposalSizes.add(this.parts.data.append(transaction))
  }

  /** The effects that only an established leader has. */
  private serve(effect: Effect<'COMMIT' | 'SYNCED' | 'RECEIVED'>): void {
    const { core, replication } = this
    if (core === undefined || replication === undefined)
      throw new Error(`${effect.type} before the leader is established`)
    if (effect.type === 'SYNCED') return core.replicate(() => replication.synced())
    if (effect.type === 'RECEIVED') return this.received(effect, core, replication)
    const { transaction } = effect
    this.measured.committed(transaction)
    this.parts.committed(transaction)
    core.replicate(() => replication.committed(transaction))
  }

  private established(epoch: number): void {
    const { parts } = this
    parts.logger.info({ epoch }, 'leading: in sync with a quorum')
    // RECONFIGURATION-42: the new epoch activates a pending configuration, in which this server may be unable to lead.
    const canLead = this.configuration.establish(epoch)
    if (parts.configuration.hasFailed) return
    if (!canLead) {
      this.endsInOrder = true
      this.giveUp('the configuration that it has completed has other leaders')
    }
    parts.established(epoch)
    this.measured.established()
    // An epoch begins without a transaction (BROADCAST-10), and clients don't see that (SERVICE-62).
    parts.data.tree.beginEpoch(makeZxid(epoch))
    const { configuration: reconfiguration } = this
    this.core = parts.serve(
      (proposer) =>
        (this.replication = new LeaderReplication(this, { ...proposer, reconfiguration }, this.pacing())),
    )
  }

  private received(
    { from: id, message }: Effect<'RECEIVED'>,
    core: ServerCore,
    replication: LeaderReplication,
  ): void {
    const sid = this.links.sidOf(id)
    switch (message.type) {
      case 'REQUEST':
        return core.replicate(() => replication.request(sid, message))
      case 'SYNC':
        return replication.requestSync(sid, message.sessionId, () => this.sync(id))
      case 'REVALIDATE': {
        const { sessionId, timeout } = message
        this.parts.metrics.revalidations.value++
        const isValid = replication.renew(sid, sessionId, timeout)
        core.context.trace?.renewed(sessionId, timeout, isValid)
        return this.links.send(id, { type: 'REVALIDATE', sessionId, isValid })
      }
      case 'PING':
        return this.touch(core, message.touched)
    }
  }

  /** SESSION-55: only reports extend a session. A silent or lost learner ends none. */
  private touch({ context }: ServerCore, sessions: readonly TouchedSession[]): void {
    context.trace?.sessionsTouched(sessions)
    const now = this.parts.clock.steady()
    for (const { sessionId, timeout } of sessions) context.parts.sessions.touch(sessionId, timeout, now)
  }

  private logSynchronization({ learner, by }: Effect<'SYNCHRONIZES'>): void {
    const { sid, isFollower, isVoter, lastZxid } = learner
    this.measured.synchronizes(by.type)
    if (by.type === 'SNAP')
      this.parts.trace?.leaderChoseSnapshot(this.parts.data.committedLog.bounds(by.upTo).min)
    const role = isFollower ? (isVoter ? 'follower' : 'non-voting follower') : 'observer'
    this.parts.logger.info(
      { learner: String(sid) },
      `synchronizing ${role} ${sid} by ${by.type} from ${formatHex(lastZxid)} to ${formatHex(by.upTo)}`,
    )
  }

  /** `mntr` doesn't show which learner lags. */
  private logLag({ sid, isBehind }: Effect<'LAGGED'>): void {
    const { logger } = this.parts
    const learner = { learner: String(sid) }
    if (isBehind) logger.warn(learner, `server ${sid} lags behind this leader by a tick or more`)
    else logger.info(learner, `server ${sid} has caught up`)
  }

  private close(id: number, why: string): void {
    if (!this.leader.hasLeft && this.links.sidOf(id) >= 0n) this.parts.metrics.droppedLearners.value++
    // `finish` closes all connections after `last`.
    if (this.last !== undefined) return this.parts.trace?.leaderClosed(id)
    if (this.endsInOrder) this.links.end(id, why)
    else this.links.close(id, why)
  }

  private left(leaving: Leaving): void {
    if (this.isOver) return
    this.isOver = true
    if (this.last !== undefined) void this.finishAfter(this.last(), leaving)
    else if (!this.endsInOrder) this.finish(leaving)
    else void this.links.ended().then(() => this.finish(leaving))
  }

  private async finishAfter(last: Promise<void>, leaving: Leaving): Promise<void> {
    await last.catch((error: unknown) => this.parts.fail(error))
    this.finish(leaving)
  }

  private finish(leaving: Leaving): void {
    this.links.closeAll()
    this.closePorts()
    this.parts.left(leaving)
  }

  private closePorts(): void {
    for (const port of this.ports) void port.close()
  }

  /** Reports a write once it is durable. */
  private durably(write: Promise<unknown>, report: LeaderEvent): void {
    const written = (): void => {
      try {
        this.tell(report)
        this.flush()
      } catch (error) {
        this.parts.fail(error)
      }
    }
    this.parts.data.busy(write.then(written, (error: unknown) => this.parts.fail(error))) // BROADCAST-66
  }

  /** Runs after each event: drops overloaded learners, retries queued writes, and sends the replies to clients. */
  private flush(): void {
    this.links.slow.enforceLimits()
    this.replication?.window.wake()
    this.core?.flush()
    this.parts.data.noteCommitted()
  }
}
