/**
 * A standalone server: recovers its data, opens its ports, runs the timers, and shuts down. `ServerCore` serves the requests.
 * `life/life-machine.ts` orders the phases, and calls the methods of `LifeContext` here.
 *
 * The phases are `recovering`, `serving`, `stopping` and `stopped`. The event DURABLE reports that a stopping server has no
 * write in progress. The machine's actions are `announce`, `refuseNewConnections`, `closeConnections` and `reportFailure`.
 */
import type { SessionId, Zxid } from '../../spec/vocabulary/index.js'
import { formatHex } from '../core/tree/zxid.js'
import { compile } from '../core/machine/compile.js'
import { afterArrivals, type Clock } from '../base/platform/clock.js'
import type { Logger } from '../base/platform/logger.js'
import { adviceFor, reasonOf, StorageError } from './storage/errors.js'
import { installRestored } from './storage/snapshot/install-snapshot.js'
import { reportUnknownAcls } from './storage/recovery.js'
import type { Tracer } from './trace/trace-event.js'
import type { Passwords } from '../core/session/password.js'
import type { SessionIds } from '../core/session/session-ids.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { AssertionGuard } from './assertion-guard.js'
import { type Backup, BackupError } from './backup/backup.js'
import { type BackupHost, BackupService, epochAfter } from './backup/backup-service.js'
import { type ClientPorts, openClientPorts, openPortsOf } from './client-ports.js'
import type { ServerConfig } from './config/config.js'
import type { ServerCore } from './core.js'
import { createCore } from './create-core.js'
import { DataDirectory } from './data-directory.js'
import { type LifeContext, type LifeEvent, lifeMachine } from './life/life-machine.js'
import { startMaintenance } from './maintenance.js'
import type { Outside } from './outside.js'
import type { Family } from './metrics/family.js'
import { ServerMetrics } from './metrics/server-metrics.js'
import { LocalReplication } from './replication/local-replication.js'
import { ServerEnd } from './server-end.js'
import { ServerTimers } from './server-timers.js'
import { startTrace, stopTrace } from './trace-start.js'
import { Stopwatch } from './timeouts.js'
import { WaitMonitor } from './replication/wait-monitor.js'
import type { Pacing } from './replication/proposal-window.js'

export interface RunningServer extends ClientPorts {
  readonly core: ServerCore
  readonly config: ServerConfig
  readonly backup: Backup
  readonly metrics: ServerMetrics
  /** Stops cleanly: ignores new requests, finishes earlier ones, and closes the connections. */
  stop(): Promise<void>
  /** Drops everything at once, as a crash would. */
  kill(): Promise<void>
  /** Resolves when the server has stopped; rejects when it had to, because its log can't be written or an assertion has failed. */
  readonly stopped: Promise<void>
}

interface ServerOptions {
  readonly config: ServerConfig
  readonly logger: Logger
  readonly tracer?: Tracer | undefined
  /** Called before the log says that it serves. */
  readonly onServing?: (() => void) | undefined
}

const life = compile(lifeMachine)
/** The server's number in its session ids, as in Apache's. */
const standaloneSid = 1
/** How long clients may take to read their last replies at a shutdown. */
const closeGraceMs = 2000

export class Server implements RunningServer, LifeContext {
  readonly config: ServerConfig
  /** The numbers of the bound ports, which `start` assigns; -1 for a port that is not open. */
  port = -1
  securePort = -1
  core!: ServerCore
  readonly backup: Backup
  private ids!: SessionIds
  private passwords: Passwords | undefined
  private replication!: LocalReplication
  /** Resumes the restoration of a backup once all earlier writes are applied. */
  private onIdle: (() => void) | undefined
  readonly metrics: ServerMetrics
  private readonly logger: Logger
  private readonly tracer: Tracer | undefined
  private readonly directory: DataDirectory
  private state = life.initial
  private readonly timers: ServerTimers
  private readonly ending: ServerEnd
  private readonly guard = new AssertionGuard((error) => this.halt(error))
  /** Its timers end at a failed assertion. The directory doesn't use it, because the shutdown waits for the directory's jobs. */
  private readonly clock: Clock

  constructor(
    private readonly outside: Outside,
    private readonly options: ServerOptions,
  ) {
    this.config = options.config
    this.metrics = new ServerMetrics(outside.tlsMetrics)
    this.logger = options.logger
    this.tracer = options.tracer
    this.ending = new ServerEnd(this.logger)
    outside.listener.catchErrors?.((error) => this.guard.caught(error))
    this.clock = this.guard.wrapClock(outside.clock)
    this.timers = new ServerTimers(this.clock, () => this.core.flush())
    this.directory = new DataDirectory({
      outside,
      config: this.config,
      logger: this.logger,
      metrics: this.metrics.disk,
      onLogged: (zxid) => this.logged(zxid),
      onFailure: (error) => (error instanceof StorageError ? this.fail(error) : this.guard.caught(error)),
    })
    this.backup = new BackupService(this.directory, this.backupHost(), this.logger)
  }

  get stopped(): Promise<void> {
    return this.ending.stopped
  }

  /** Rejects if the data can't be read, the folder can't be written, or a port can't be bound. */
  async start(): Promise<void> {
    try {
      await this.recoverAndListen()
    } catch (error) {
      this.directory.release()
      throw error
    }
  }

  metricFamilies(): readonly Family[] {
    return this.core?.context.parts.inspection.families() ?? this.metrics.families()
  }

  /**
   * With writes in progress, `reportIdle` sends DURABLE later. The machine then calls `closeConnections`, which settles
   * `stopped`.
   */
  async stop(): Promise<void> {
    if (life.stateName(this.state) === 'serving') {
      this.step({ type: 'STOP' })
      this.core.stop()
      if (this.core.isIdle) this.step({ type: 'DURABLE' })
    }
    return this.stopped
  }

  async kill(): Promise<void> {
    this.timers.stop()
    this.directory.abandon()
    this.outside.listener.destroy()
    await this.directory.idle()
    this.directory.release()
    await this.outside.listener.closed(0)
    this.ending.killed()
  }

  announce(state: 'recovering' | 'serving' | 'stopping' | 'stopped'): void {
    if (state === 'serving') this.options.onServing?.()
    this.logger[state === 'recovering' ? 'debug' : 'info'](
      state === 'serving'
        ? { ...openPortsOf(this), data: this.directory.folders.snapshots, pid: this.outside.process.id }
        : {},
      state,
    )
  }

  refuseNewConnections(): void {
    this.outside.listener.stopAccepting()
  }

  closeConnections(): void {
    this.timers.stop()
    this.directory.housekeeping.stop()
    this.guard.wrap(() => {
      this.core.closeAll()
      this.core.flush()
    })()
    this.end().catch((error: unknown) => this.ending.abort(error))
  }

  reportFailure(): void {
    this.ending.report('the server stops')
  }

  private async recoverAndListen(): Promise<void> {
    const { config, logger } = this
    this.step({ type: 'RECOVER' })
    this.ids = await this.directory.open(standaloneSid)
    const data = this.directory.recover()
    if (data.isUndeclared && !config.dbAutocreate) throw mayBeLost(config.dataDir)
    const { tree, sessions, isFresh } = data
    await this.directory.begin(data.needsSnapshot, tree, [...sessions])
    await this.directory.history.beginRun(tree.lastProcessedZxid, this.outside.random())
    this.passwords = await this.directory.startPasswords(this.ids.upcoming, [...sessions.keys()])
    logger.info(
      {
        znodes: tree.size,
        sessions: sessions.size,
        replayed: data.transactions,
        zxid: formatHex(tree.lastProcessedZxid),
      },
      isFresh ? 'the data directory is new' : 'data recovered',
    )
    reportUnknownAcls(tree, logger)
    this.serveTree(tree, sessions, isFresh)
    try {
      Object.assign(this, await openClientPorts(this.outside.listener, this.core, config))
    } catch (error) {
      this.directory.abandon()
      throw error
    }
    this.startTimers()
    this.step({ type: 'RECOVERED' })
  }

  private startTimers(): void {
    const { clock, config, directory, logger, metrics, timers } = this
    const reap = (now: number): void => this.core.reap(now)
    const purge = (): void => directory.housekeeping.purge()
    startMaintenance(timers, { clock, config, logger, metrics, reap, purge })
    const stopwatch = new Stopwatch(config.tickTime)
    const waits = new WaitMonitor(metrics.quorum, logger)
    // Timeouts are checked four times a tick, but every 10 to 250 ms. `afterArrivals` lets the sockets be read first.
    // Otherwise a pause of this process would expire sessions whose pings have arrived (SESSION-31).
    timers.every(Math.max(10, Math.min(config.tickTime / 4, 250)), () => {
      const heardUntil = clock.steady()
      const passedMs = stopwatch.lap(clock.elapsed())
      directory.fsyncs.sample(passedMs)
      waits.sample(passedMs, this.replication.window)
      afterArrivals(clock, () => this.tick(heardUntil))
    })
  }

  private serveTree(tree: DataTree, found: ReadonlyMap<SessionId, number>, isFresh: boolean): void {
    const { config, directory, ids, logger, metrics, outside, tracer } = this
    const begins = outside.clock.steady()
    this.core = createCore({
      outside: { ...outside, clock: this.clock },
      config,
      sid: BigInt(standaloneSid),
      tree,
      recoveredSessions: found,
      ids,
      passwords: this.passwords,
      begins,
      replicate: (proposer) =>
        (this.replication = new LocalReplication(directory.log, proposer, this.pacing())),
      logger,
      metrics,
      tracer,
      location: { ports: this, folders: directory.folders, stall: () => directory.fsyncs.stall },
    })
    const { sessions } = this.core.context.parts
    directory.housekeeping.follow({ tree, sessions: () => sessions.entries() })
    if (tracer !== undefined) startTrace(tracer, config, tree, found, isFresh, begins)
  }

  /**
   * The limits and callbacks by which writes wait while the log is behind. The queue proposes waiting writes
   * through `run`, so that the core handles them like any other event.
   */
  private pacing(): Pacing {
    const { directory } = this
    return {
      limits: directory.limits,
      clock: this.clock,
      batching: directory.createBatching(),
      congestion: () => directory.congestion,
      run: (work) => {
        this.core.replicate(work)
        this.core.flush()
        this.reportIdle()
      },
    }
  }

  private backupHost(): BackupHost {
    const { directory } = this
    const isServing = () => life.stateName(this.state) === 'serving'
    return {
      restoreRefusal: () => (isServing() ? undefined : 'the server is not serving'),
      takeSnapshot: async () => (isServing() ? directory.housekeeping.takeSnapshot() : undefined),
      nextZxid: async (newest) => epochAfter(newest, this.core.state.tree.lastProcessedZxid),
      replaceTree: (tree, draft) => this.replaceTree(tree, draft),
    }
  }

  /**
   * SERVICE-73: restores a backup. Earlier writes are answered first. Then every connection closes, because the new tree has no
   * sessions.
   * @param draft the path of the new snapshot, which is not installed yet
   */
  private async replaceTree(tree: DataTree, draft: string): Promise<Zxid> {
    const { core: old, directory, outside, tracer } = this
    await directory.history.offerRestored(tree.lastProcessedZxid, outside.random())
    old.stop()
    if (!old.isIdle)
      await Promise.race([
        new Promise<void>((resolve) => (this.onIdle = resolve)),
        this.stopped.catch(() => {}),
      ])
    await directory.suspend()
    if (life.stateName(this.state) !== 'serving')
      throw new BackupError('unavailable', 'the server has stopped')
    try {
      installRestored(outside.disk, directory.folders, draft)
    } catch (error) {
      this.fail(new StorageError(draft, reasonOf(error), adviceFor(error)))
      throw error
    }
    directory.history.restored().catch((error: StorageError) => this.fail(error))
    old.closeAll()
    old.flush()
    stopTrace(tracer, outside.clock.steady())
    directory.reopen()
    this.serveTree(tree, new Map(), /* isFresh */ false)
    outside.listener.serve(this.core)
    return tree.lastProcessedZxid
  }

  private async end(): Promise<void> {
    await this.outside.listener.closed(closeGraceMs)
    await this.directory.close()
    this.directory.release()
    stopTrace(this.tracer, this.outside.clock.steady())
    this.ending.finish()
  }

  private step(event: LifeEvent): void {
    this.state = life.step(this.state, this, event)
  }

  /** An fsync is complete: commits and answers the writes up to `zxid`, and starts a snapshot if one is due. */
  private logged(zxid: Zxid): void {
    const { core } = this
    core.logDurable(zxid)
    core.flush()
    this.noteCommitted()
    this.directory.housekeeping.consider(this.directory.log)
    this.reportIdle()
  }

  /** A standalone server applies a write only once it is durable. */
  private noteCommitted(): void {
    const { tree } = this.core.state
    this.directory.noteCommitted(tree.lastChangeZxid, tree.lastProcessedZxid)
  }

  private reportIdle(): void {
    if (!this.core.isIdle) return
    this.onIdle?.()
    this.onIdle = undefined
    if (life.stateName(this.state) === 'stopping') this.step({ type: 'DURABLE' })
  }

  /** After a failed assertion, unwritten records and unsent replies may be wrong, so both are dropped. */
  private halt(error: Error): void {
    this.directory.abandon()
    this.outside.listener.destroy()
    this.fail(error)
  }

  private fail(error: Error): void {
    this.ending.failed(error)
    this.step({ type: 'FAIL' })
  }

  /**
   * Retries the queued writes, and checks the timeouts. @param heardUntil all that clients sent before this time has been
   * read
   */
  private tick(heardUntil: number): void {
    if (this.timers.isStopped) return
    this.noteCommitted()
    this.replication.window.wake()
    this.core.tick(heardUntil)
    this.core.flush()
  }
}

/** ELECTION-22: the error for an empty folder of a standalone server, whose data no other server has. */
function mayBeLost(dataDir: string): StorageError {
  return new StorageError(
    dataDir,
    'the data directory is empty, and db.autocreate=false',
    'Restore the data; if the server is new, make a file named initialize there',
  )
}
