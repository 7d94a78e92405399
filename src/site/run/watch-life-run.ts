/** Configures the site's interactive state diagram of a watch's life cycle: the events on offer, goals and texts (see `runnable.ts`). */
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import {
  reaching,
  type WatchKind,
  type WatchLifeContext,
  type WatchLifeEvent,
  watchLifeMachine,
} from '../../../spec/watcher/watch-life-machine.js'
import { arrowsIn } from './moves.js'
import {
  type Explanation,
  goal,
  type Move,
  type Offer,
  type RunnableDiagram,
  type RunState,
  situation,
} from './runnable.js'
import {
  addWatches,
  describeNotification,
  formatTree,
  modeConditions,
  newApp,
  relativeZxid,
  unchanged,
  type WatchedTree,
  withNewChild,
  withNewData,
  writesOn,
} from './watched-tree.js'

type LifeOffer = Offer<WatchedTree, WatchLifeEvent>
type Change = Extract<WatchLifeEvent, { type: 'CHANGE' }>

const kindIn = ({ snapshots: [snapshot] }: RunState) => (snapshot!.context as WatchLifeContext).kind

const [noChange, createdAndDeleted] = ['nothing has changed', '/app was created and deleted']
const reconnectAfter = (meanwhile: string): string => `reconnect; meanwhile ${meanwhile}`
const afterChange = reconnectAfter('/app has changed')

/** @param isUsedUp a client that was notified can read the znode as it is now, which begins the life of a new watch */
function reads(tree: WatchedTree, isUsedUp: boolean): readonly LifeOffer[] {
  const read = (op: 'exists' | 'getData' | 'getChildren', exists: boolean, rule: string): LifeOffer => ({
    event: { type: 'READ', op, err: exists ? ErrorCode.Ok : ErrorCode.NoNode },
    text: `${exists === tree.exists ? '' : `${exists ? 'create' : 'delete'} /app, then `}${op} /app with a watch`,
    choice: `${exists ? '' : 'delete /app, then '}${op} /app with a watch`,
    world: { ...newApp, exists },
    rule,
    ...(isUsedUp && tree.isReadable && exists === tree.exists && { afterEnd: 'restart', world: tree }),
  })
  return [
    read('getData', true, 'WATCHER-22'),
    read('getChildren', true, 'WATCHER-23'),
    read('exists', false, 'WATCHER-21'),
    read('getData', false, 'WATCHER-22'),
  ]
}

function changes(tree: WatchedTree): readonly LifeOffer[] {
  const writes = writesOn(tree)
  const here = (change: Change['change'], isReadable = tree.isReadable): Change => ({
    type: 'CHANGE',
    change,
    at: 'here',
    isReadable,
  })
  const below = (change: Change['change']): Change => ({ ...here(change, true), at: 'below' })
  const hidden = (write: typeof writes.create, change: Change['change'], text: string): LifeOffer => ({
    ...write,
    event: here(change, false),
    text,
    world: { ...write.world, isReadable: false },
  })
  if (!tree.exists)
    return [
      { ...writes.create, event: here('created', true) },
      hidden(writes.create, 'created', 'create /app, without READ for the client'),
    ]
  return [
    { ...writes.setData, event: here('dataChanged') },
    { ...writes.createChild, earlier: below('created'), event: here('childrenChanged') },
    { ...writes.setChildData, event: below('dataChanged') },
    { ...writes.delete, event: here('deleted') },
    hidden(writes.delete, 'deleted', 'the client loses READ, then delete /app'),
    { ...writes.deleteChild, earlier: below('deleted'), event: here('childrenChanged') },
  ]
}

/** The writes after the watch has fired. They keep READ as it is, which records whether the client was notified. */
const laterChanges = (tree: WatchedTree): readonly LifeOffer[] =>
  changes(tree)
    .filter(({ world }) => world!.isReadable === tree.isReadable)
    .map((offer) => ({
      ...offer,
      afterEnd: arrowsIn(watchLifeMachine).filter(
        ({ guard }) =>
          offer.event.type === 'CHANGE' &&
          offer.event.at === 'here' &&
          guard?.toLowerCase() === `fires${offer.event.change.toLowerCase()}`,
      ),
      rule: 'WATCHER-36',
      outcome: 'No notification: the watch is used up. The client has to read again to set a new one.',
    }))

function reconnections(tree: WatchedTree): readonly LifeOffer[] {
  const writes = writesOn(tree)
  const back = (node: typeof unchanged | undefined, meanwhile: string, world = tree): LifeOffer => ({
    event: { type: 'RECONNECTED', relativeZxid, node, isReadable: world.isReadable },
    text: reconnectAfter(meanwhile),
    world,
  })
  if (!tree.exists)
    return [
      back(undefined, noChange),
      back({ mzxid: 2n, pzxid: 2n }, '/app was created', newApp),
      { ...back(undefined, createdAndDeleted), choice: afterChange },
    ]
  return [
    back(unchanged, noChange),
    { ...back(withNewData, '/app got new data'), choice: afterChange },
    {
      ...back(withNewChild, '/app got a child', writes.createChild.world),
      obstacle: writes.createChild.obstacle,
    },
    {
      ...back(undefined, '/app was deleted', { ...newApp, exists: false }),
      obstacle: writes.delete.obstacle,
    },
    back(withNewData, '/app got new data, and the client lost READ', { ...tree, isReadable: false }),
  ]
}

function explainChange({ offer, taken, before }: Move): Explanation {
  const { change, at, isReadable } = offer.event as Change
  const kind = kindIn(before)!
  const isHidden = !isReadable && reaching[kind].includes(change)
  const isBelow = kind === 'recursive' && (at === 'below' || change === 'childrenChanged')
  const rule = isHidden ? 'WATCHER-39' : isBelow ? 'WATCHER-34' : offer.worldRule
  if (taken.length > 0) return { rule }
  return {
    rule: isHidden ? 'WATCHER-39a' : rule,
    outcome: isHidden
      ? 'The client lacks READ, so it is not notified.'
      : `This doesn’t fire a ${kind} watch on /app.`,
  }
}

const listRules: Readonly<Record<WatchKind, string>> = {
  data: 'WATCHER-61',
  exist: 'WATCHER-62',
  child: 'WATCHER-63',
  persistent: 'WATCHER-64',
  recursive: 'WATCHER-64',
}

/** Whether the client is never notified of a change that would have fired its watch on an open connection. */
const missesEvent = ({ text, taken: [arrow] }: Move): boolean =>
  text === reconnectAfter(createdAndDeleted) ||
  (arrow?.source === 'persistentDisconnected' &&
    arrow.event === 'RECONNECTED' &&
    text !== reconnectAfter(noChange))

function explainReconnection(move: Move): Explanation {
  const { guard, target } = move.taken[0]!
  const kind = kindIn(move.before)!
  const rule = listRules[kind]
  if (guard === 'missedUnreadable') return {}
  if (missesEvent(move)) return { rule, notes: ['The client is never notified of what happened meanwhile.'] }
  if (target === 'usedUp' || move.text === reconnectAfter(noChange)) return { rule }
  return { rule, outcome: `This change doesn’t concern a ${kind} watch, so the watch is set again.` }
}

export const watchLifeRun: RunnableDiagram<WatchedTree> = {
  machines: [watchLifeMachine],
  subsystem: 'watcher',
  hint: 'Set a watch, and call setData twice. Then go back, break the connection, and let the session expire.',
  goals: [
    {
      text: 'Fire a watch',
      isReachedBy: ({ taken }) =>
        taken.some(({ actions }) => actions.some((each) => each.startsWith('tell'))),
    },
    { text: 'Miss an event', isReachedBy: missesEvent },
    goal('Lose a watch', { target: 'lost' }),
  ],
  choices: [
    'getData /app with a watch',
    'setData /app',
    'create or delete /app',
    'delete /app, then exists /app with a watch',
    'the connection breaks',
    reconnectAfter(noChange),
    afterChange,
    'the session has expired',
  ],
  situations: { usual: situation('A client without watches', watchLifeMachine, undefined, newApp) },
  conditions: {
    ...modeConditions,
    listsChildren: 'getChildren succeeds',
    succeeds: 'the read succeeds',
    awaitsCreation: 'exists finds no znode',
    isReached: 'the change concerns this kind of watch',
    firesCreated: 'the watch is an exist watch',
    firesDataChanged: 'the watch is a data watch',
    firesChildrenChanged: 'the watch is a child watch',
    firesDeleted: 'the watch is a data or child watch',
    firesPersistent: 'the watch covers only its own znode',
    firesRecursive: 'the watch is recursive',
    missedUnreadable: 'the watch has missed a change of a znode that the client may not read',
    missedCreation: 'the watch is an exist watch, and the znode exists',
    missedDeletion: 'the watch is a data or child watch, and the znode is gone',
    missedData: 'the watch is a data watch, and the data has changed',
    missedChildren: 'the watch is a child watch, and the children have changed',
  },
  offers: ({ snapshots: [snapshot], world }): readonly LifeOffer[] => [
    ...reads(world, snapshot!.matches('usedUp')),
    ...addWatches,
    ...(snapshot!.can({ type: 'CONNECTION_LOST' }) ? changes(world) : []),
    ...(snapshot!.matches('usedUp') ? laterChanges(world) : []),
    ...reconnections(world),
    { event: { type: 'CONNECTION_LOST' }, text: 'the connection breaks' },
    { event: { type: 'EXPIRED' }, choice: 'the session has expired', notes: ['The watch will never fire.'] },
    { event: { type: 'REMOVE_WATCHES' }, text: 'the client removes the watch' },
    { event: { type: 'CLOSE' }, text: 'the client closes its session' },
  ],
  variables(state) {
    const [snapshot, kind] = [state.snapshots[0]!, kindIn(state)]
    const watch = kind === null || snapshot.status === 'done' ? 'no watch' : `one ${kind} watch`
    const isUnaware = snapshot.matches('usedUp') && !state.world.isReadable
    return {
      'The znode /app': formatTree(state.world),
      'The client has': isUnaware ? 'a watch that it still waits for' : watch,
      'The server has': snapshot.can({ type: 'CONNECTION_LOST' }) ? watch : 'no watch',
    }
  },
  effect: describeNotification,
  explain(move) {
    if (move.offer.afterEnd !== undefined) return {}
    const { type } = move.offer.event
    if (type === 'CHANGE') return explainChange(move)
    return type === 'RECONNECTED' ? explainReconnection(move) : {}
  },
}
