/**
 * A server's data in memory: the tree, its watches and its access control. It executes reads. Writes reach the tree as
 * committed transactions, in `subsystems.ts`.
 */
import {
  type Bytes,
  ErrorCode,
  type Id,
  isTreeRead,
  type OperationWith,
  type Request,
  type RequestOf,
  type WatcherEvent,
} from '../../spec/vocabulary/index.js'
import type { Access } from '../core/acl/access.js'
import { describeIdentities } from '../core/acl/schemes.js'
import type { DataTree } from '../core/tree/data-tree.js'
import type { Preparer } from '../core/tree/prepare.js'
import { type Asker, read, type ReadRequest } from '../core/tree/evaluate-read.js'
import { reapable, type ReapOptions } from '../core/tree/reap.js'
import { WatchRequests } from '../core/watcher/watch-requests.js'
import type { WatchTable } from '../core/watcher/watchers-by-path.js'
import type { ConnectionNumber } from './effects.js'
import { done, type Outcome, outcomeOf } from './requests/outcome.js'

/** The identities that an `auth` request proves; undefined if there are none. `known`: those that its connection has. */
export type Authenticator = (
  scheme: string,
  auth: Bytes | null,
  known: readonly Id[],
) => readonly Id[] | undefined

/** Called for each change that a reconnected client has missed. */
type MissedEventListener = (connection: ConnectionNumber, event: WatcherEvent) => void

interface StateParts {
  readonly tree: DataTree
  readonly access: Access
  readonly preparer: Preparer
  readonly watches: WatchTable
  readonly authenticate: Authenticator
  readonly reaping: ReapOptions
  /** WATCHER-53: whether `checkWatches` and `removeWatches` behave as in Apache 3.8. */
  readonly findsAnyWatch: boolean
}

export class Database {
  readonly tree: DataTree
  readonly watches: WatchTable
  readonly access: Access
  /** Creates transactions, on the server that orders them. */
  readonly preparer: Preparer
  readonly authenticate: Authenticator
  private readonly watchRequests: WatchRequests

  constructor(private readonly parts: StateParts) {
    this.tree = parts.tree
    this.watches = parts.watches
    this.access = parts.access
    this.preparer = parts.preparer
    this.authenticate = parts.authenticate
    this.watchRequests = new WatchRequests(parts.tree, parts.watches, parts.findsAnyWatch)
  }

  /** The last write's zxid, for replies (SERVICE-30, SERVICE-62). */
  get lastZxid(): bigint {
    return this.tree.lastWriteZxid
  }

  /** Answers a request that changes nothing but the watches of its connection. */
  read(request: RequestOf, by: Asker, connection: ConnectionNumber, deliver: MissedEventListener): Outcome {
    switch (request.op) {
      case 'exists':
      case 'getData':
      case 'getChildren':
      case 'getChildren2':
        return this.watchingRead(request, by, connection)
      // SERVICE-33: a `sync` gets here only after the replication has applied the writes that it waits for.
      case 'sync':
        return { err: ErrorCode.Ok, result: { op: 'sync', path: request.path } }
      case 'whoAmI':
        return {
          err: ErrorCode.Ok,
          result: { op: 'whoAmI', clientInfo: describeIdentities(by.identities, this.access.schemes) },
        }
      case 'addWatch':
        return toOutcome(request.op, this.watchRequests.addWatch(request.path, request.mode, connection))
      case 'setWatches':
      case 'setWatches2':
        this.watchRequests.setWatches(request, connection, (event) => deliver(connection, event))
        return done[request.op]
      case 'checkWatches':
        return toOutcome(request.op, this.watchRequests.checkWatches(request.path, request.type, connection))
      case 'removeWatches':
        return toOutcome(request.op, this.watchRequests.removeWatches(request.path, request.type, connection))
      case 'ping':
        return done.ping
      // SESSION-94: only a local session closes here. It owns no znodes, so it needs no transaction.
      case 'closeSession':
        return done.closeSession
      default:
        // WATCHER-24: the watch flags within a multiRead are ignored. A read with a flag of its own needs a case above.
        if (isTreeRead(request)) return this.plainRead(request satisfies { op: string; watch?: never }, by)
        request.op satisfies OperationWith<{ kind: 'write' }> | 'auth' | 'sasl'
        return { err: ErrorCode.Unimplemented }
    }
  }

  /** Containers that are empty and TTL nodes whose time is up. */
  reapable(now: number, max?: number): readonly string[] {
    return reapable(this.tree, now, this.parts.reaping, max)
  }

  private plainRead(request: ReadRequest, by: Asker): Outcome {
    return outcomeOf(read(this.tree, this.access, request, by))
  }

  private watchingRead(
    request: Extract<Request, { watch: boolean }>,
    by: Asker,
    connection: ConnectionNumber,
  ): Outcome {
    const outcome = this.plainRead(request, by)
    // WATCHER-21: only `exists` can watch a missing znode. The watch starts after this answer (WATCHER-43).
    const counts =
      outcome.err === ErrorCode.Ok || (request.op === 'exists' && outcome.err === ErrorCode.NoNode)
    if (request.watch && counts) this.watchRequests.set(request.op, request.path, connection)
    return outcome
  }
}

function toOutcome(op: keyof typeof done, err: ErrorCode): Outcome {
  return err === ErrorCode.Ok ? done[op] : { err }
}
