/**
 * Builds a `ServerCore` with its database and session tracker, from a recovered tree. A member of an ensemble builds a new one
 * for each role.
 */
import type { SessionId } from '../../spec/vocabulary/index.js'
import { Access } from '../core/acl/access.js'
import type { SessionIds } from '../core/session/session-ids.js'
import { SessionTracker } from '../core/session/session-tracker.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { Preparer } from '../core/tree/prepare.js'
import { WatchTable } from '../core/watcher/watchers-by-path.js'
import { authenticator, type Hash } from './requests/authenticate.js'
import { acceptsTls, behaviourOf, type ServerConfig } from './config/config.js'
import { ServerCore } from './core.js'
import { Database } from './database.js'
import { deriveLimits, minExtraSize } from './limits.js'
import type { Outside } from './outside.js'
import type { ProposerParts } from './replication/proposer.js'
import type { Replication } from './replication/replication.js'
import type { ServerParts } from './server-context.js'
import { type Location, ServerInspection } from './inspect.js'
import type { ServerMetrics } from './metrics/server-metrics.js'

/** The parts that are passed on to the core unchanged. */
type ForwardedPartName = 'config' | 'logger' | 'tracer' | 'isReadOnly' | 'epochZxid'

interface CoreParts extends Pick<ServerParts, ForwardedPartName> {
  readonly outside: Outside
  /** This server's number. */
  readonly sid: bigint
  readonly tree: DataTree
  /** The sessions of the recovered data, with their timeouts in milliseconds. */
  readonly recoveredSessions: ReadonlyMap<SessionId, number>
  readonly ids: SessionIds
  /** The time at which serving begins (`Clock.steady`). The timeouts of recovered sessions start then. */
  readonly begins: number
  /** A standalone server has no local sessions (SESSION-71). */
  readonly hasLocalSessions?: boolean
  /** Builds the role's way to commit writes: standalone, leader or learner. */
  readonly replicate: (proposer: ProposerParts) => Replication
  readonly metrics: ServerMetrics
  /** The server's ports and folders. Its `member` is undefined on a standalone server. */
  readonly location: Location
}

/**
 * Parts that need the core get callbacks, because they are built before it. `outside` is the platform: clock, disk and
 * network.
 */
export function createCore(parts: CoreParts): ServerCore {
  const {
    outside,
    sid,
    tree,
    recoveredSessions,
    ids,
    begins,
    hasLocalSessions,
    replicate,
    location,
    ...given
  } = parts
  const { clock, hash, listener, random, sasl } = outside
  const { config, metrics } = given
  const limits = deriveLimits(config, outside.scale)
  const transactionBytes = location.member === undefined ? limits.standaloneTransaction : limits.transaction
  const { state, sessions } = assemble(
    config,
    hash,
    tree,
    recoveredSessions,
    begins,
    ids,
    hasLocalSessions,
    transactionBytes,
  )
  const wall = (): number => clock.now()
  const core: ServerCore = new ServerCore({
    ...given,
    limits,
    clock,
    state,
    sessions,
    replication: replicate({
      state,
      sessions,
      now: () => core.now(),
      wall,
      reconfigEnabled: config.reconfigEnabled,
      sid,
      warn: (...line) => core.context.warn(...line),
    }),
    metrics: metrics.clients,
    inspection: new ServerInspection(() => core, state, sessions, outside, metrics, location),
    transport: listener,
    random,
    now: () => clock.steady(),
    wall,
    sasl,
  })
  return core
}

/** Creates a server's state from its data and its configuration. */
export function assemble(
  config: ServerConfig,
  hash: Hash,
  tree: DataTree,
  recoveredSessions: ReadonlyMap<SessionId, number>,
  now: number,
  ids: SessionIds,
  hasLocalSessions = false,
  transactionBytes = deriveLimits(config).transaction,
): { state: Database; sessions: SessionTracker } {
  const local = hasLocalSessions ? new SessionTracker(config.tickTime, ids) : undefined
  const sessions = new SessionTracker(config.tickTime, ids, local)
  // SESSION-70, SESSION-72: after a restart and under a new leader, clients have a full timeout to reconnect.
  for (const [id, timeout] of recoveredSessions) sessions.add(id, timeout, now)
  const { existsNeedsRead, findsAnyWatch } = behaviourOf(config)
  const access = new Access({
    existsNeedsRead,
    skipAcl: config.skipAcl,
    x509: acceptsTls(config),
    lacksDigest: config.lacksDigest,
    sasl: config.jaasFile === null ? undefined : { anyUser: config.anySaslUser },
  })
  const state = new Database({
    tree,
    access,
    preparer: new Preparer(tree, access, {
      enforceQuota: config.enforceQuota,
      // A closeSession transaction lists the session's ephemerals if they fit into this size. With -1 it never does.
      closeSessionBytes: config.closeSessionTxn ? maxRecordLength(config) - recordOverhead : -1,
      transactionBytes,
    }),
    watches: new WatchTable(),
    findsAnyWatch,
    authenticate: authenticator(hash, config),
    reaping: { maxNeverUsedIntervalMs: config.containerMaxNeverUsedIntervalMs },
  })
  return { state, sessions }
}

/** The longest record that Apache reads from its log. */
function maxRecordLength({ juteMaxBuffer }: ServerConfig): number {
  return juteMaxBuffer + Math.max(juteMaxBuffer, minExtraSize)
}

/** Bytes of a transaction's header and digest, and some to spare. */
const recordOverhead = 256
