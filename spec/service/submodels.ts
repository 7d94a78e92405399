/**
 * The interface through which the abstract ZooKeeper calls its subsystems: tree, ACLs, watches, sessions. `standard-service.ts`
 * injects the spec's own; a user's variant of the spec can inject others.
 */
import type { Stepper } from '../notation/stepper.js'
import type { sessionMachine } from '../session/session-machine.js'
import type { Check } from '../tree/checks.js'
import type { Bytes, Id, SessionId, Request, Zxid } from '../vocabulary/index.js'
import type { Change, Evaluate, Evaluation, Settings, Tree, ZnodeChange } from '../tree/tree-types.js'
import type { Fired, MayRead } from '../watcher/watcher-model.js'
import type { ConnectionId } from './service-events.js'

/** The result of a step on watches. */
export interface Watched<W> {
  readonly watches: W
  readonly notifications: readonly Fired[]
  readonly err: number
  /** The rule that decided. */
  readonly rule: string
  /** Whether a notification was withheld for lack of READ. Absent if the submodel leaves that to the service. */
  readonly hasWithheld?: boolean
}

/** Withholds the notifications that lack READ, unless the submodel has decided that. */
export function withhold<W>(watched: Watched<W>, mayRead: MayRead): Watched<W> {
  if (watched.hasWithheld !== undefined) return watched
  const notifications = watched.notifications.filter(({ connection, event }) =>
    mayRead(connection, event.path),
  )
  return { ...watched, notifications, hasWithheld: notifications.length < watched.notifications.length }
}

/** The submodels, over a representation `W` of the watches. */
export interface Submodels<W> {
  /** The machine of each session; the spec's by default. */
  readonly session?: Stepper<typeof sessionMachine>
  /** The decision of the machine `permission`; the spec's by default. */
  readonly isPermitted?: Check
  readonly evaluate: Evaluate
  readonly emptyTree: (settings: Settings) => Tree
  /** Deletes a session's ephemerals. */
  readonly closeSession: (
    tree: Tree,
    session: SessionId,
    at: { readonly zxid: Zxid; readonly now: number },
  ) => Evaluation
  /** Containers and TTL nodes that may be deleted. */
  readonly reapable: (tree: Tree, now: number, settings: Settings) => readonly string[]
  readonly noWatches: W
  /** Sets a read's watch, by the read's result; also handles `addWatch`, `setWatches`, `checkWatches`, `removeWatches`. */
  readonly watch: (
    watches: W,
    connection: ConnectionId,
    request: Request,
    err: number,
    tree: Tree,
    settings?: Settings,
    mayRead?: MayRead,
  ) => Watched<W>
  /** The notifications of a change, and the tables without the watches that it uses up. */
  readonly fire: (watches: W, change: Change, settings?: Settings, mayRead?: MayRead) => Watched<W>
  /** Whether a client may be notified of a change. */
  readonly mayHear: (change: ZnodeChange, identities: readonly Id[], settings: Settings) => boolean
  /** A connection's watches end with it. */
  readonly forget: (watches: W, connection: ConnectionId) => W
  /** The identities that an auth request adds to a connection; undefined if it proves nothing. */
  readonly authenticate: (
    scheme: string,
    auth: Bytes | null,
    known: readonly Id[],
    settings: Settings,
  ) => readonly Id[] | undefined
  /** The negotiated timeout, in milliseconds. */
  readonly negotiate: (asked: number, settings: Settings) => number
  /** Whether a session that was last heard from at a time may be ended. Milliseconds. */
  readonly isOverdue: (heard: number, timeOut: number, now: number, settings: Settings) => boolean
}
