/** A member of an ensemble: reads its disk, elects, leads or learns, serves clients, and stops. */
import { EffectLoop } from '../../core/broadcast/effect-loop.js'
import type { Leaving } from '../../core/broadcast/leaving.js'
import { compile } from '../../core/machine/compile.js'
import { afterArrivals } from '../../base/platform/clock.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import type { Backup } from '../backup/backup.js'
import { BackupService } from '../backup/backup-service.js'
import type { ServerCore } from '../core.js'
import { startMaintenance } from '../maintenance.js'
import { ServerEnd } from '../server-end.js'
import { Stopwatch } from '../timeouts.js'
import { ServerTimers } from '../server-timers.js'
import { Availability } from '../metrics/availability.js'
import type { Family } from '../metrics/family.js'
import { ServerMetrics } from '../metrics/server-metrics.js'
import { makeZxid } from '../../core/tree/zxid.js'
import type { EnsembleOptions, EnsembleOutside } from './ensemble-options.js'
import { FollowedConfiguration } from './followed-configuration.js'
import { LeaderSearch } from './leader-search.js'
import { LeaderService } from './leader-service.js'
import { LearnerService } from './learner-service.js'
import { MemberBackup } from './member-backup.js'
import { MemberClients } from './member-clients.js'
import { MemberData } from './member-data.js'
import { MemberHistory } from './member-history.js'
import { type MemberContext, type MemberEvent, memberMachine } from './member-machine.js'
import type { MemberStatus } from './member-status.js'
import { currentMembership } from './membership.js'
import type { Membership, Role, RoleParts } from './role.js'
import { reasonOf } from '../storage/errors.js'
import { type HeldBytes, withoutRole } from './held-bytes.js'

/** A role is one term as leader or learner. After it the server "settles": it flushes its log, and aligns memory with disk. */
const life = compile(memberMachine)

export class EnsembleServer implements MemberContext {
  private readonly search: LeaderSearch
  private readonly clients: MemberClients
  private readonly timers: ServerTimers
  private readonly configuration: FollowedConfiguration
  private readonly data: MemberData
  readonly history: MemberHistory
  private role: Role | undefined
  private at = life.initial
  private readonly loop = new EffectLoop<never>(() => {})
  private leader = -1n
  private leaving: (Leaving & { readonly startsOver?: boolean }) | undefined
  /** Milliseconds that it has waited for its disk after a role; undefined at other times. */
  private settlingMs: number | undefined
  private startsOver = false
  readonly backup: Backup
  private readonly memberBackup: MemberBackup
  private readonly ending: ServerEnd
  readonly metrics: ServerMetrics

  constructor(
    private readonly outside: EnsembleOutside,
    private readonly options: EnsembleOptions,
  ) {
    const { config, logger } = options
    this.metrics = new ServerMetrics(outside.tlsMetrics)
    const availability = new Availability(this.metrics.quorum, () => outside.clock.elapsed())
    this.data = new MemberData({
      outside,
      config,
      logger,
      metrics: this.metrics.disk,
      onFailure: (error) => this.fail(error),
      onAppend: options.events?.appended,
    })
    this.history = new MemberHistory(options.sid, this.data, options.configuration, outside.random)
    this.search = new LeaderSearch(outside, options, availability)
    this.clients = new MemberClients(outside, options, this.data, this.metrics, availability, () =>
      this.search.describePending(),
    )
    this.ending = new ServerEnd(logger)
    this.timers = new ServerTimers(outside.clock, () => {
      this.core?.flush()
      this.readOnly?.flush()
    })
    this.configuration = new FollowedConfiguration(outside, options, this, this.clients)
    this.memberBackup = new MemberBackup(outside.clock, config, this.data, {
      role: () => this.role,
      leader: () => this.leader,
    })
    this.backup = new BackupService(this.data.directory, this.memberBackup, logger)
  }

  get port(): number {
    return this.clients.port
  }

  get securePort(): number {
    return this.clients.securePort
  }

  /** Serves reads while there is no leader (SERVICE-80). */
  get readOnly(): ServerCore | undefined {
    return this.clients.readOnly
  }

  /** Rejects after a failure. */
  get stopped(): Promise<void> {
    return this.ending.stopped
  }

  /** Its state: that of its machine, or the way in which it serves clients. */
  get mode(): string {
    return this.serving ?? life.stateName(this.at)
  }

  /** How it serves clients; undefined while it doesn't. */
  get serving(): Role['name'] | 'readOnly' | undefined {
    if (this.readOnly !== undefined) return 'readOnly'
    return this.role?.core === undefined ? undefined : this.role.name
  }

  /** The state of its machine, or of its role's. */
  get state(): string {
    return this.role === undefined ? life.stateName(this.at) : `${this.role.name}.${this.role.state}`
  }

  /** Serves clients, while there is a leader. */
  get core(): ServerCore | undefined {
    return this.role?.core
  }

  /** For the admin server. */
  get status(): MemberStatus {
    const { sid, configuration } = this.options
    return {
      sid,
      state: this.state,
      leader: this.role === undefined ? -1n : this.leader,
      members: configuration.active.members,
      learners: this.role?.learners ?? [],
    }
  }

  /** The bytes in its queues, once it is started. */
  get heldBytes(): HeldBytes {
    const { log, snapshotMemory } = this.data.directory
    const streams = this.role?.snapshots ?? []
    return {
      ...(this.role?.heldBytes ?? withoutRole),
      unlogged: log.unlogged,
      committedLog: this.data.committedLog.bytes,
      oldVersions: streams.reduce((sum, { oldVersions }) => sum + oldVersions, 0),
      snapshotChunk: Math.max(...[snapshotMemory, ...streams].map(({ maxChunkLength }) => maxChunkLength)),
    }
  }

  /** Whether the data is loaded and the election port is open. */
  get isStarted(): boolean {
    return this.search.isOpen
  }

  /** The epochs on its disk, once it is started. */
  get epochs(): { readonly accepted: number; readonly current: number } {
    return this.data.epochs
  }

  /** The tree with all applied transactions. */
  get tree(): DataTree {
    return this.data.tree
  }

  /** Rejects when the data can't be read, or a port can't be had. */
  async start(): Promise<void> {
    try {
      const ids = await this.data.directory.open(Number(this.options.sid))
      this.data.load()
      await this.history.open()
      await this.data.epochs.saveMissing()
      await this.data.saveFirstSnapshot()
      // ENSEMBLE-44: a server takes part in elections only after a successful start.
      const decided = (leader: bigint) => {
        this.leader = leader
        this.step({ type: 'ELECTED' })
      }
      await this.search.open(decided, () => {
        this.metrics.quorum.disloyalty.value++
        this.role?.giveUp('the voters have elected another leader')
      })
      await this.clients.open(ids)
    } catch (error) {
      await this.search.close()
      this.data.directory.release()
      throw error
    }
    this.keepTime()
    this.step({ type: 'STARTED' })
  }

  metricFamilies(): readonly Family[] {
    return (this.core ?? this.readOnly)?.context.parts.inspection.families() ?? this.metrics.families()
  }

  async stop(): Promise<void> {
    this.step({ type: 'STOP' })
    return this.stopped
  }

  /** Drops everything at once, as a crash would. */
  async kill(): Promise<void> {
    this.timers.stop()
    this.search.cancel()
    this.step({ type: 'KILL' })
    this.data.directory.abandon()
    await this.search.close()
    this.outside.listener.destroy()
    this.role?.giveUp('killed')
    await this.data.directory.idle()
    this.data.directory.release()
    await this.outside.listener.closed(0)
    this.ending.killed()
  }

  /** The elections follow the configuration. While the server looks, they adopt one themselves (ELECTION-77). */
  membersChanged(): void {
    if (this.role !== undefined) this.search.membersChanged()
  }

  // --- actions of the machine ---

  isLeader(): boolean {
    return this.leader === this.options.sid
  }

  look(): void {
    this.role = undefined
    this.search.begin(this.data, this.history, () => this.step({ type: 'FOUND_EMPTY' }))
  }

  serveReads(): void {
    this.clients.serveReads()
  }

  endReads(): void {
    this.clients.endReads()
  }

  lead(): void {
    this.begin(new LeaderService(this.parts()))
  }

  learn(): void {
    this.begin(new LearnerService(this.parts(), this.leader, this.startsOver))
  }

  leaveRole(): void {
    this.role!.giveUp('the server stops')
  }

  isReplaceable(): boolean {
    return this.role!.health!.isReplaceable
  }

  resign(): void {
    const why = 'its disk holds up the ensemble, and its followers are a quorum without it'
    this.metrics.quorum.resignations.value++
    this.options.logger.warn({ role: this.role!.name }, `this server resigns: ${why}`)
    this.role!.giveUp(why)
  }

  abstain(): void {
    this.search.withdraw()
  }

  retire(): void {
    const role = this.role!
    this.outside.listener.stopAccepting()
    role.core?.stop()
    void this.search.close() // ENSEMBLE-62
    role.retire('the server stops')
    // Gives up after one tick, or a write without a quorum would block the shutdown.
    this.timers.every(this.options.config.tickTime, () => role.giveUp('the server stops'))
  }

  settle(): void {
    const { database, why, startsOver, nextLeader } = this.leaving!
    this.startsOver = startsOver === true
    this.options.logger.info({ role: this.role!.name }, `role ended: ${why}`)
    this.clients.end(this.role?.core)
    this.role = this.data.role = undefined
    this.settlingMs = 0
    const settled = this.data.settle(database).then(() => {
      this.settlingMs = undefined
      return this.search.prepare(this.members.isObserver, nextLeader)
    })
    settled.then(
      () => this.step({ type: 'SETTLED' }),
      (error: unknown) => this.fail(error),
    )
  }

  close(): void {
    this.end().catch((error: unknown) => this.ending.abort(error))
  }

  reportFailure(): void {
    this.ending.report('the server leaves the ensemble')
  }

  // --- roles ---

  /** The ensemble by the configuration that is active now. */
  private get members(): Membership {
    return currentMembership(this.options.sid, this.options.configuration)
  }

  private begin(role: Role): void {
    this.search.found()
    this.role = this.data.role = role
    role.start().catch((error: unknown) => this.fail(error))
  }

  private parts(): RoleParts {
    const { config, configuration, logger, events, trace } = this.options
    const { network, clock } = this.outside
    return {
      config,
      configuration,
      network,
      clock,
      logger,
      trace,
      members: this.members,
      data: this.data,
      history: this.history,
      metrics: this.metrics.quorum,
      aheadOfLeader: this.search.aheadOfLeader,
      limits: this.data.directory.limits,
      timeouts: this.data.directory.timeouts,
      mayIntervene: this.mayIntervene,
      serve: (replicate) => this.clients.serve(this.role!, replicate),
      established: (epoch) => {
        this.data.assertOnDisk(makeZxid(epoch))
        configuration.assertStored()
        events?.established(epoch, this.role!.name, this.data.newest)
        this.data.busy(this.history.established().catch((error: unknown) => this.fail(error)))
        this.search.established(epoch)
        this.memberBackup.established(this.isLeader())
      },
      committed: (transaction) => {
        this.data.assertLogged(transaction)
        configuration.assertStored()
        events?.committed(transaction, this.data.tree.lastProcessedZxid)
      },
      fail: (error) => this.fail(error),
      left: (leaving) => {
        this.leaving = leaving
        this.step({ type: 'LEFT' })
      },
    }
  }

  // --- time and the end ---

  private keepTime(): void {
    const { config, logger } = this.options
    const { clock } = this.outside
    const reap = (now: number): void => this.core?.reap(now)
    const purge = (): void => this.data.directory.housekeeping.purge()
    startMaintenance(this.timers, { clock, config, logger, metrics: this.metrics, reap, purge })
    this.timers.every(1000, () => this.configuration.tick())
    const stopwatch = new Stopwatch(config.tickTime)
    this.timers.every(Math.max(10, Math.min(config.tickTime / 8, 250)), () =>
      this.tick(stopwatch.lap(clock.elapsed())),
    )
  }

  private tick(passedMs: number): void {
    const { clock } = this.outside
    const heardUntil = clock.steady()
    this.clients.tick()
    this.data.noteCommitted()
    this.data.directory.fsyncs.sample(passedMs)
    this.role?.tick(clock.elapsed(), passedMs)
    // The disk is too slow if it stalls a leader's writes, or if settling takes a whole `tickTime`.
    const isHeldUp =
      this.settlingMs === undefined
        ? this.role?.health?.isHeldUpByDisk === true
        : (this.settlingMs += passedMs) >= this.options.config.tickTime
    if (isHeldUp && this.mayIntervene()) this.step({ type: 'DISK_TIMEOUT' })
    const core = this.core ?? this.readOnly
    // SESSION-31: requests that arrived while the process was paused still count.
    afterArrivals(clock, () => {
      if (core === undefined || core !== (this.core ?? this.readOnly) || this.timers.isStopped) return
      core.tick(heardUntil)
      core.flush()
    })
    if (this.search.isInVain && !this.data.isUnknown) this.step({ type: 'LOOKED_IN_VAIN' }) // SERVICE-80
  }

  private readonly mayIntervene = (): boolean => this.outside.mayIntervene?.() ?? true

  fail(error: unknown): void {
    if (!this.ending.failed(error)) return
    this.role?.logFailed(reasonOf(error))
    this.step({ type: 'FAIL' })
  }

  private async end(): Promise<void> {
    this.memberBackup.ended()
    this.timers.stop()
    this.search.cancel()
    this.clients.end(this.role?.core)
    this.clients.dropWaiting()
    await this.search.close()
    this.outside.listener.stopAccepting()
    await this.outside.listener.closed(2000)
    await this.data.close()
    this.data.directory.release()
    this.ending.finish()
  }

  /** Runs a step of the machine. Events from within a step wait until it has ended. */
  private step(event: MemberEvent): void {
    this.loop.run(() => void (this.at = life.step(this.at, this, event)))
  }
}
