/**
 * Collects the data for four-letter words from the core and its process.
 *
 * A `Figure` is a name with a value, as in a line of `conf` or `mntr`. A `Family` is a metric with its samples, as in
 * Prometheus.
 */
import type { SessionId } from '../../spec/vocabulary/index.js'
import { mapLazily } from '../base/collections/lazily.js'
import { sessionTimeouts } from './config/config.js'
import type { Connection } from './connection/connection.js'
import type { ServerCore } from './core.js'
import type { SessionTracker } from '../core/session/session-tracker.js'
import { shortName } from './requests/request-kinds.js'
import type { Outside } from './outside.js'
import type { Database } from './database.js'
import type { ConnectionView, Figure, Inspection, Listing } from './four-letter/inspection.js'
import type { Family } from './metrics/family.js'
import { figuresOf } from './metrics/figures.js'
import { dataGauges, fileGauges, requestGauges, shownSize } from './metrics/gauges.js'
import type { ServerMetrics } from './metrics/server-metrics.js'
import type { Sizes } from './stats.js'
import { FolderUsage } from './storage/folder-usage.js'
import type { Folders } from './storage/folders.js'
import type { ClientPorts } from './client-ports.js'

/** The data of a member of an ensemble, in addition to that of every server. */
export interface MemberView {
  readonly sid: number
  /** The mode in `srvr`: leader, follower, observer or read-only. */
  readonly mode: string
  /** Its role and phase; undefined in read-only mode. */
  readonly peerState: string | undefined
  metrics(): readonly Family[]
  configuration(): readonly Figure[]
  /** The ensemble's configuration as text. */
  readonly membership: string
  /** Its voters, if they may surprise the operator. */
  readonly otherVoters: string | undefined
  /** The sizes of its proposals, while it leads. */
  readonly proposalSizes: Sizes | undefined
}

/** A server's ports, folders, and place in its ensemble. */
export interface Location {
  /** A reconfiguration can change the ports. */
  readonly ports: ClientPorts
  readonly folders: Folders
  /** The reason why the server makes no progress, for health probes; undefined if it is healthy. */
  stall(): string | undefined
  /** Undefined for a standalone server. */
  readonly member?: MemberView
}

export class ServerInspection implements Inspection {
  /** Apache's default, for `gtmk` and `stmk`. */
  traceMask = 0b100110010n
  private readonly usage: FolderUsage

  constructor(
    private readonly coreOf: () => ServerCore,
    private readonly state: Database,
    private readonly sessions: SessionTracker,
    private readonly outside: Pick<Outside, 'disk' | 'clock' | 'process'>,
    private readonly measured: ServerMetrics,
    private readonly location: Location,
  ) {
    this.usage = new FolderUsage(outside, location.folders)
  }

  /** The core is looked up late, because this object is built first, as one of its parts. */
  private get core(): ServerCore {
    return this.coreOf()
  }

  version = () => this.outside.process.version
  latency = () => this.core.context.stats.latency
  received = () => this.core.context.stats.packetsReceived
  sent = () => this.core.context.stats.packetsSent
  outstanding = () => this.core.context.throttle.outstanding
  lastZxid = () => this.state.tree.lastProcessedZxid
  digests = () => this.state.tree.digest?.history ?? []
  mode = () => this.location.member?.mode ?? 'standalone'
  stall = () => this.location.stall()
  nodeCount = () => shownSize(this.state.tree)
  connectionCount = () => this.core.connections.size
  environment = () => this.outside.process.environment()
  measureFiles = () => this.usage.measure()
  directorySizes = () => this.usage.sizes
  lastSnapshot = () => this.usage.lastSnapshot
  watchSummary = () => this.state.watches.summary()
  ephemerals = () => [...this.state.tree.ephemerals]
  membership = () => this.location.member?.membership
  otherVoters = () => this.location.member?.otherVoters
  proposalSizes = () => this.location.member?.proposalSizes
  sessionsByExpiry = () => (this.core.context.parts.replication.leads ? this.sessions.byExpiry() : undefined)
  sessionTimeouts = () => this.sessions.entries().sort(([a], [b]) => (a < b ? -1 : 1))
  localSessionsByExpiry = () => this.sessions.local?.byExpiry()

  connections(): Iterable<ConnectionView> {
    return mapLazily([...this.core.connections.values()], (connection) => this.view(connection))
  }

  configuration(): readonly Figure[] {
    const { config } = this.core.context
    const { min, max } = sessionTimeouts(config)
    const { snapshots, logs } = this.directorySizes()
    const { ports, folders, member } = this.location
    return [
      ['clientPort', ports.port],
      ['secureClientPort', ports.securePort],
      ['dataDir', folders.snapshots],
      ['dataDirSize', snapshots],
      ['dataLogDir', folders.logs],
      ['dataLogSize', logs],
      ['tickTime', config.tickTime],
      ['maxClientCnxns', config.maxClientCnxns],
      ['minSessionTimeout', min],
      ['maxSessionTimeout', max],
      ['clientPortListenBacklog', config.clientPortListenBacklog],
      ['serverId', member?.sid ?? 0],
      ...(member?.configuration() ?? []),
    ]
  }

  metrics(): readonly Figure[] {
    const { peerState } = this.location.member ?? {}
    return [
      ['version', this.outside.process.version],
      ['server_state', this.mode()],
      ...(peerState === undefined ? [] : [['peer_state', peerState] as const]),
      ...figuresOf(this.families()),
    ]
  }

  families(): readonly Family[] {
    return [
      ...(this.location.member?.metrics() ?? []),
      ...requestGauges(this.core),
      ...dataGauges(this.state, this.sessions),
      ...fileGauges(this.outside.process),
      ...this.measured.families(),
    ]
  }

  *watchesBySession(): Listing<SessionId, string> {
    for (const [id, paths] of this.state.watches.byWatcher()) {
      const connection = this.core.connections.get(id)
      if (connection !== undefined) yield [connection.session.id, paths]
    }
  }

  *watchesByPath(): Listing<string, SessionId> {
    const { connections } = this.core
    for (const [path, ids] of this.state.watches.byPath())
      yield [
        path,
        ids.map((id) => connections.get(id)?.session.id).filter((session) => session !== undefined),
      ]
  }

  /** Groups the connections by the tick at which they would time out if they were silent from now on. */
  connectionsByExpiry(): [number, ConnectionView[]][] {
    const byTime = new Map<number, ConnectionView[]>()
    const { tickTime, sessionlessCnxnTimeout } = this.core.context.config
    for (const connection of this.core.connections.values()) {
      const lifetime = connection.session.timeout === 0 ? sessionlessCnxnTimeout : connection.session.timeout
      const due = (Math.floor((this.core.now() + lifetime) / tickTime) + 1) * tickTime
      if (!byTime.has(due)) byTime.set(due, [])
      byTime.get(due)!.push(this.view(connection))
    }
    return [...byTime].sort(([a], [b]) => a - b)
  }

  resetConnectionStats(): void {
    for (const connection of this.core.connections.values()) connection.resetStats()
  }

  resetServerStats(): void {
    this.core.context.stats.reset()
    this.measured.reset()
    this.proposalSizes()?.reset()
  }

  private view(connection: Connection): ConnectionView {
    const { stats } = connection
    return {
      address: `/${connection.peer}`,
      isSecure: connection.isSecure,
      reading: connection.input.isReading && connection.input.word === '',
      queued: connection.session.outstanding,
      received: stats.received,
      sent: stats.sent,
      sessionId: connection.session.id,
      lastOperation: stats.lastType === 0 ? 'NA' : shortName(stats.lastType),
      established: connection.established,
      timeout: connection.session.timeout,
      lastCxid: stats.lastCxid,
      lastZxid: stats.lastZxid,
      lastResponse: stats.lastResponse,
      lastLatency: stats.lastLatency,
      minLatency: stats.latency?.min ?? 0,
      meanLatency: stats.latency?.mean ?? 0,
      maxLatency: stats.latency?.max ?? 0,
    }
  }
}
