/** The tiny data tree behind the interactive diagrams of watches: the watched znode `/app`, at most one child, and the possible writes. */
import { AddWatchMode } from '../../../spec/vocabulary/index.js'
import { eventName, type notifications } from '../../../spec/watcher/watch-events.js'
import type { RunnableDiagram } from './runnable.js'

export interface WatchedTree {
  readonly exists: boolean
  readonly hasChild: boolean
  /** Whether the last ACL of `/app` grants READ. The child's always does. */
  readonly isReadable: boolean
}

export const newApp: WatchedTree = { exists: true, hasChild: false, isReadable: true }

export const formatTree = ({ exists, hasChild, isReadable }: WatchedTree): string =>
  exists ? `exists${hasChild ? ', with a child' : ''}${isReadable ? '' : ', without READ'}` : 'is missing'

export const needsApp = ({ exists }: WatchedTree): string | false => !exists && '/app is missing.'

/** Another client's writes, as `Offer`s: `world` is the tree afterwards, and `obstacle` says why a write is impossible now. */
export function writesOn(tree: WatchedTree) {
  const write = (
    text: string,
    worldRule: string,
    obstacle: string | false,
    changed?: Partial<WatchedTree>,
  ) => ({ text, worldRule, obstacle, world: { ...tree, ...changed } })
  const needsChild = !tree.hasChild && '/app has no child.'
  const needsEmptyApp = tree.hasChild ? '/app has a child. Delete that first.' : needsApp(tree)
  const choice = 'create or delete /app'
  return {
    create: { ...write('create /app', 'WATCHER-30', tree.exists && '/app exists already.', newApp), choice },
    setData: write('setData /app', 'WATCHER-31', needsApp(tree)),
    delete: { ...write('delete /app', 'WATCHER-32', needsEmptyApp, { exists: false }), choice },
    createChild: write('create /app/child', 'WATCHER-33', needsEmptyApp, { hasChild: true }),
    setChildData: write('setData /app/child', 'WATCHER-34', needsChild),
    deleteChild: write('delete /app/child', 'WATCHER-33', needsChild, { hasChild: false }),
  }
}

/** The last zxid that a reconnecting client has seen. In the Stats below, zxid 2 is a change that it has missed. */
export const relativeZxid = 1n
export const unchanged = { mzxid: 1n, pzxid: 1n }
export const withNewData = { mzxid: 2n, pzxid: 1n }
export const withNewChild = { mzxid: 1n, pzxid: 2n }

export const addWatches = [
  { event: { type: 'ADD_WATCH', mode: AddWatchMode.persistent }, text: 'addWatch /app' },
  { event: { type: 'ADD_WATCH', mode: AddWatchMode.persistentRecursive }, text: 'addWatch /app, recursive' },
] as const

export const modeConditions = { isPersistent: 'the mode is persistent', isRecursive: 'the mode is recursive' }

export const describeNotification: NonNullable<RunnableDiagram['effect']> = (action, { change, at }) => {
  if (!action.startsWith('tell')) return undefined
  const name =
    action === 'tellChange'
      ? `Node${String(change).replace(/^./, (first) => first.toUpperCase())}`
      : eventName(action as keyof typeof notifications)
  return `The client gets ${name} for ${at === 'below' ? '/app/child' : '/app'}.`
}
