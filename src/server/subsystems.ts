/**
 * The composition of a server: how its five subsystems work together.
 *
 * `connectSubsystems` builds four of them around one tree, and `DecisionDelivery` hands each commit to them:
 *
 * - **Sessions** (`SessionTracker`) admit a client's writes. An overdue session ends by a write of its own.
 * - **ACLs** (`Access`) decide each read in the `Database`, and each write in the `Preparer`, before it is proposed.
 * - **The broadcast** (`Replication`) orders the prepared writes, and reports each one that is committed.
 * - **Watches** (`WatchTable`) are set by reads, and fire while a commit changes the tree.
 *
 * **The election** is the fifth, and runs before the others exist. `ensemble/member-machine.ts` starts it with the action
 * `look`. When the election names a leader (ELECTED), that machine starts the leader's or the learner's broadcast machine. Once
 * that role is synchronized, the member calls `connectSubsystems` with it as `replicate`, and serves clients. When the role ends
 * (LEFT), the member drops these subsystems with their connections and watches, and looks again. The tree and its sessions
 * carry over to the next role. A standalone server has no election, and passes a `replicate` that only writes its own log.
 *
 * In the spec, `spec/service/standard-service.ts` composes sessions, ACLs and watches, and `spec/ensemble/composed-server.ts`
 * composes the election and the broadcast.
 */
import type { SessionId } from '../../spec/vocabulary/index.js'
import { Access } from '../core/acl/access.js'
import type { SessionIds } from '../core/session/session-ids.js'
import { SessionTracker } from '../core/session/session-tracker.js'
import type { DataTree } from '../core/tree/data-tree.js'
import { Preparer } from '../core/tree/prepare.js'
import { assertLater } from '../core/tree/zxid.js'
import { WatchTable } from '../core/watcher/watchers-by-path.js'
import { acceptsTls, behaviourOf, type ServerConfig } from './config/config.js'
import type { ConnectionEvent } from './connection/connection-machine.js'
import { Database } from './database.js'
import type { FlowControl } from './flow/flow-control.js'
import { minExtraSize } from './limits.js'
import type { WriteMeter } from './metrics/write-meter.js'
import type { Client, PendingRequest } from './pipeline/session-order.js'
import type { ProposerParts } from './replication/proposer.js'
import type { CommittedTransaction, Decision, Replication } from './replication/replication.js'
import { authenticator, type Hash } from './requests/authenticate.js'
import type { ClientSessions } from './requests/client-sessions.js'
import type { Notifications } from './requests/notifications.js'
import { type Outcome, outcomeOf } from './requests/outcome.js'
import type { Replies } from './requests/replies.js'
import type { ServerContext, ServerParts } from './server-context.js'

/** What a standalone server or a member's role provides. */
export interface SubsystemOptions {
  readonly config: ServerConfig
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
}

interface Platform extends Pick<ProposerParts, 'now' | 'wall' | 'warn'> {
  readonly hash: Hash
  /** The size of the largest transaction that may be proposed. */
  readonly transactionBytes: number
}

/** Builds the sessions, the ACLs, the watches and the broadcast of one server. */
export function connectSubsystems(
  options: SubsystemOptions & Platform,
): Pick<ServerParts, 'state' | 'sessions' | 'replication'> {
  const { config, sid, tree, ids, now, wall, warn } = options
  const { existsNeedsRead, findsAnyWatch } = behaviourOf(config)

  const local = options.hasLocalSessions ? new SessionTracker(config.tickTime, ids) : undefined
  const sessions = new SessionTracker(config.tickTime, ids, local)
  // SESSION-70, SESSION-72: after a restart and under a new leader, clients have a full timeout to reconnect.
  for (const [id, timeout] of options.recoveredSessions) sessions.add(id, timeout, options.begins)

  const access = new Access({
    existsNeedsRead,
    skipAcl: config.skipAcl,
    x509: acceptsTls(config),
    lacksDigest: config.lacksDigest,
    sasl: config.jaasFile === null ? undefined : { anyUser: config.anySaslUser },
  })
  const preparer = new Preparer(tree, access, {
    enforceQuota: config.enforceQuota,
    // A closeSession transaction lists the session's ephemerals if they fit into this size. With -1 it never does.
    closeSessionBytes: config.closeSessionTxn ? maxRecordLength(config) - recordOverhead : -1,
    transactionBytes: options.transactionBytes,
  })

  const state = new Database({
    tree,
    access,
    preparer,
    watches: new WatchTable(),
    findsAnyWatch,
    authenticate: authenticator(options.hash, config),
    reaping: { maxNeverUsedIntervalMs: config.containerMaxNeverUsedIntervalMs },
  })

  const { reconfigEnabled } = config
  const replication = options.replicate({ state, sessions, now, wall, reconfigEnabled, sid, warn })
  return { state, sessions, replication }
}

/** Hands what the broadcast has decided to the tree, the watches, the sessions and the waiting clients. */
export class DecisionDelivery {
  constructor(
    private readonly context: ServerContext,
    private readonly clientSessions: ClientSessions,
    private readonly notifications: Notifications,
    private readonly replies: Replies,
    private readonly flow: FlowControl,
    private readonly writes: WriteMeter,
  ) {}

  deliver(decision: Decision): void {
    if (decision.type === 'COMMITTED') this.committed(decision)
    else if (decision.type === 'SYNCED') this.answerFinal(decision.pending)
    else this.revalidated(decision.sessionId, decision.isAlive)
  }

  /**
   * SERVICE-41, WATCHER-42: applies a committed transaction, which notifies watchers, and then replies. In the other order, a
   * client could see a change before its notification.
   */
  private committed({ transaction, origin }: CommittedTransaction): void {
    const { context, clientSessions, writes } = this
    const { sessions, state } = context.parts
    const { txn } = transaction
    const { clientId } = transaction.header
    const endsSession = txn.op === 'closeSession'
    writes.applied(transaction, context.inputs)
    context.trace?.commit(transaction, origin)
    if (endsSession) context.audit?.sessionClosed(clientId, state.tree.ephemeralsOf(clientId))
    assertLater(
      transaction.header.zxid,
      state.tree.lastProcessedZxid,
      'SERVICE-20',
      'the zxids of the tree rise',
    )

    // The tree changes, and reports each changed znode to the watches.
    const asked = origin.cause === 'request' ? origin.pending.request : undefined
    const applied = state.tree.apply(transaction, this.notifications.changed, asked)
    state.preparer.outstanding.applied(transaction.header.zxid)

    // Sessions begin and end by commits too, so every server knows them.
    if (txn.op === 'createSession') sessions.add(clientId, txn.timeOut, context.now())
    if (endsSession) sessions.remove(clientId) // SESSION-61

    // If the client is connected to this server, it gets its response.
    if (origin.cause === 'createSession') this.finishHandshake(origin.connection, { type: 'ESTABLISHED' })
    if (origin.cause === 'request') {
      origin.pending.transaction = transaction
      this.answerFinal(origin.pending, outcomeOf(applied))
    }
    // The connection closes last, or the reply to `closeSession` would be lost.
    if (endsSession) clientSessions.sessionClosed(clientId) // SERVICE-57, SESSION-62, SESSION-64, WATCHER-71
  }

  private revalidated(id: SessionId, isAlive: boolean): void {
    const connection = this.clientSessions.connectionOf(id)
    if (connection?.isRevalidating !== true) return
    this.context.trace?.revalidated(connection, isAlive)
    this.finishHandshake(connection, { type: isAlive ? 'ALIVE' : 'NOT_ALIVE' })
  }

  /**
   * Responds to a request whose replication is over. If its session has nothing else in progress (`isClear`), the waiting
   * requests are retried. They may be on a newer connection of that session.
   */
  private answerFinal(pending: PendingRequest, outcome?: Outcome): void {
    this.replies.answerFinal(pending, outcome)
    if (!pending.order.isClear) return
    const { connection: sender, sessionId } = pending
    const connection = sender.isConnected ? sender : this.clientSessions.connectionOf(sessionId)
    if (connection !== undefined) this.flow.step(connection, 'ANSWERED')
  }

  /** Resumes a connection that has waited for its session. */
  private finishHandshake(connection: Client, event: ConnectionEvent): void {
    connection.step(event)
    this.flow.resumeRequests(connection)
  }
}

/** The longest record that Apache reads from its log. */
function maxRecordLength({ juteMaxBuffer }: ServerConfig): number {
  return juteMaxBuffer + Math.max(juteMaxBuffer, minExtraSize)
}

/** Bytes of a transaction's header and digest, and some to spare. */
const recordOverhead = 256
