/** The actions of the checker's model `watcher`, with their events and descriptions. Stored counterexamples call a client's request `deed`. */
import type { Change } from '../../../../spec/tree/tree-types.js'
import { AddWatchMode, ErrorCode, EventType, WatcherType } from '../../../../spec/vocabulary/index.js'
import * as model from '../../../../spec/watcher/watcher-model.js'
import type { Watches } from '../../../../spec/watcher/watcher-model.js'
import type { EffectOf } from '../../../../spec/watcher/watch-events.js'
import type { TracedEvent } from '../../model/model.js'
import { formatCode } from '../format-codes.js'

interface Node {
  readonly mzxid: number
  readonly pzxid: number
}
/** An action of a connection on a path. */
export type WatchAction =
  | { readonly kind: 'read'; readonly op: 'exists' | 'getData' | 'getChildren'; readonly err: number }
  | { readonly kind: 'add'; readonly mode: number }
  | { readonly kind: 'remove'; readonly type: number }
  | {
      readonly kind: 'set'
      readonly list: 'data' | 'exist' | 'child' | 'persistent' | 'recursive'
      /** The node's current state; null if it was deleted. The client's last zxid is 1. */
      readonly node: Node | null
    }
export type WatcherAction =
  | { readonly kind: 'deed'; readonly connection: number; readonly path: number; readonly deed: WatchAction }
  | { readonly kind: 'change'; readonly type: Change['type']; readonly path: number }
  | { readonly kind: 'lost'; readonly connection: number }
  /** A client reconnects, and sets its watches again. */
  | { readonly kind: 'back'; readonly connection: number }
/** An action with a single event. */
export type WatcherStep = Exclude<WatcherAction, { readonly kind: 'back' }>

export const paths = ['/', '/a', '/a/b', '/a/b/c'] as const
const seen = 1n
const nodes: readonly (Node | null)[] = [
  null,
  { mzxid: 1, pzxid: 1 },
  { mzxid: 2, pzxid: 1 },
  { mzxid: 1, pzxid: 2 },
]
export const watchActions: readonly WatchAction[] = [
  ...(['exists', 'getData', 'getChildren'] as const).flatMap((op) =>
    [ErrorCode.Ok, ErrorCode.NoNode, ErrorCode.NoAuth].map((err) => ({ kind: 'read' as const, op, err })),
  ),
  ...[AddWatchMode.persistent, AddWatchMode.persistentRecursive].map((mode) => ({
    kind: 'add' as const,
    mode,
  })),
  ...[
    WatcherType.data,
    WatcherType.children,
    WatcherType.any,
    WatcherType.persistent,
    WatcherType.persistentRecursive,
  ].map((type) => ({
    kind: 'remove' as const,
    type,
  })),
  ...(['data', 'exist', 'child'] as const).flatMap((list) =>
    nodes.map((node) => ({ kind: 'set' as const, list, node })),
  ),
  ...(['persistent', 'recursive'] as const).map((list) => ({ kind: 'set' as const, list, node: null })),
]
/** WATCHER-91: Apache 3.8 knows only the types 1 to 3. */
export const watchActionsOf38 = watchActions.filter(
  (action) => action.kind !== 'remove' || action.type <= WatcherType.any,
)
/** A znode that is older than the client's last zxid, one that is newer in both ways, and one of a later epoch with the same counter. */
export const furtherWatchActions: readonly WatchAction[] = (['data', 'exist', 'child'] as const).flatMap(
  (list) =>
    [0, 3, 2 ** 32 + 1].map((zxid) => ({ kind: 'set' as const, list, node: { mzxid: zxid, pzxid: zxid } })),
)
export const changes = ['dataChanged', 'childrenChanged', 'deleted', 'created'] as const

/** Applies an action to the watch tables. `effect` is the transition function: the spec's, or a user's variant of it. */
export function happen(
  watches: Watches,
  action: WatcherStep,
  effect: EffectOf,
): Pick<model.Watched, 'watches' | 'notifications'> {
  if (action.kind === 'lost')
    return { watches: model.forget(watches, action.connection, effect), notifications: [] }
  const path = paths[action.path]!
  if (action.kind === 'change') return model.fire(watches, { type: action.type, path }, effect)
  const { connection, deed: request } = action
  switch (request.kind) {
    case 'read':
      return model.register(watches, connection, { op: request.op, path, watch: true }, request.err, effect)
    case 'add':
      return model.addWatch(watches, connection, path, request.mode, effect)
    case 'remove':
      return model.removeWatches(watches, connection, path, request.type, effect, {
        keepsWatchesByMode: true,
      })
    case 'set': {
      const list = (name: typeof request.list) => (request.list === name ? [path] : [])
      const asked = {
        relativeZxid: seen,
        dataWatches: list('data'),
        existWatches: list('exist'),
        childWatches: list('child'),
        persistentWatches: list('persistent'),
        persistentRecursiveWatches: list('recursive'),
      }
      return model.setWatches(watches, connection, asked, () => nodeOf(request.node), effect)
    }
  }
}

function nodeOf(node: Node | null): { readonly mzxid: bigint; readonly pzxid: bigint } | undefined {
  return node === null ? undefined : { mzxid: BigInt(node.mzxid), pzxid: BigInt(node.pzxid) }
}

export const nameOf = (type: number): string => formatCode(EventType, type)

/** An action with its path and numbers in full. */
export function tracedEvent(action: WatcherAction): TracedEvent {
  if (action.kind === 'lost' || action.kind === 'back')
    return { name: action.kind, connection: action.connection }
  const path = paths[action.path]!
  if (action.kind === 'change') return { name: action.type, path }
  const { connection, deed: request } = action
  switch (request.kind) {
    case 'read':
      return { name: request.op, connection, path, err: request.err }
    case 'add':
      return { name: 'addWatch', connection, path, mode: request.mode }
    case 'remove':
      return { name: 'removeWatches', connection, path, type: request.type }
    case 'set':
      return {
        name: 'setWatches',
        connection,
        path,
        list: request.list,
        seen: Number(seen),
        node: request.node,
      }
  }
}

export function formatAction(action: WatcherAction, format = formatCode): string {
  if (action.kind === 'lost') return `connection ${action.connection + 1} is lost`
  if (action.kind === 'back') return `the client of connection ${action.connection + 1} is back`
  const path = paths[action.path]!
  if (action.kind === 'change') return `${path}: ${action.type}`
  const { deed: request } = action
  const who = `connection ${action.connection + 1}`
  switch (request.kind) {
    case 'read':
      return `${who}: ${request.op} ${path} with a watch comes to ${format(ErrorCode, request.err)}`
    case 'add':
      return `${who}: addWatch ${path} mode ${format(AddWatchMode, request.mode)}`
    case 'remove':
      return `${who}: removeWatches ${path} type ${format(WatcherType, request.type)}`
    case 'set': {
      const { node } = request
      const was = node === null ? 'not there' : `of mzxid ${node.mzxid}, pzxid ${node.pzxid}`
      return `${who}: setWatches from zxid ${seen}, ${request.list} ${path}, which is ${was}`
    }
  }
}
