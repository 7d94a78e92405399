/** Values and words for the posters of watches. The watched path is always `/app`. */
import type { AnyStateMachine } from 'xstate'
import { AddWatchMode, ErrorCode, WatcherType } from '../../../spec/vocabulary/index.js'
import { eventName, type notifications, type WatcherEvents } from '../../../spec/watcher/watch-events.js'
import {
  type WatchLifeContext,
  type WatchLifeEvent,
  watchLifeMachine,
} from '../../../spec/watcher/watch-life-machine.js'
import { watcherMachine } from '../../../spec/watcher/watcher-machine.js'
import { watchesMachine } from '../../../spec/watcher/watches-machine.js'
import { goal, type Offer, type Runnable, situation, withOtherEvents } from './runnable.js'

/** The client has seen the zxid 1. */
const relativeZxid = 1n
const unchanged = { mzxid: 1n, pzxid: 1n }
const withNewData = { mzxid: 2n, pzxid: 1n }
const withNewChild = { mzxid: 1n, pzxid: 2n }

const addWatches = [
  { event: { type: 'ADD_WATCH', mode: AddWatchMode.persistent }, text: 'addWatch /app' },
  { event: { type: 'ADD_WATCH', mode: AddWatchMode.persistentRecursive }, text: 'addWatch /app, recursive' },
] as const

const modeConditions = { isPersistent: 'the mode is persistent', isRecursive: 'the mode is recursive' }

const effect: NonNullable<Runnable['effect']> = (action, { change }) => {
  if (!action.startsWith('tell')) return undefined
  const name =
    action === 'tellChange'
      ? `Node${String(change).replace(/^./, (first) => first.toUpperCase())}`
      : eventName(action as keyof typeof notifications)
  return `The client gets ${name}.`
}

/** The world is whether `/app` exists. */
type LifeOffer = Offer<boolean, WatchLifeEvent>

function lifeOffers(exists: boolean): readonly LifeOffer[] {
  const read = (op: 'exists' | 'getData' | 'getChildren', world: boolean): LifeOffer => ({
    event: { type: 'READ', op, err: world ? ErrorCode.Ok : ErrorCode.NoNode },
    text: `${op} /app with a watch${world ? '' : ', when /app is missing'}`,
    world,
  })
  const change = { type: 'CHANGE', at: 'here', isReadable: true } as const
  const back = (node: typeof unchanged | undefined, meanwhile: string): LifeOffer => ({
    event: { type: 'RECONNECTED', relativeZxid, node },
    text: `the client reconnects; meanwhile ${meanwhile}`,
    world: node !== undefined,
  })
  const ifThere: readonly LifeOffer[] = [
    { event: { ...change, change: 'dataChanged' }, text: 'setData /app' },
    { event: { ...change, change: 'childrenChanged' }, text: 'create /app/child' },
    { event: { ...change, change: 'dataChanged', at: 'below' }, text: 'setData /app/child' },
    { event: { ...change, change: 'deleted' }, text: 'delete /app', world: false },
    {
      event: { ...change, change: 'deleted', isReadable: false },
      text: 'delete /app, after the client has lost READ on it',
      world: false,
    },
    back(unchanged, 'nothing has changed'),
    back(withNewData, '/app got new data'),
    back(withNewChild, '/app got a child'),
    back(undefined, '/app was deleted'),
    {
      event: { type: 'RECONNECTED', relativeZxid, node: withNewData, isReadable: false },
      text: 'the client reconnects; meanwhile /app got new data, and the client lost READ on it',
    },
  ]
  const ifMissing: readonly LifeOffer[] = [
    { event: { ...change, change: 'created' }, text: 'create /app', world: true },
    {
      event: { ...change, change: 'created', isReadable: false },
      text: 'create /app, without READ for the client',
      world: true,
    },
    back(undefined, 'nothing has changed'),
    back({ mzxid: 2n, pzxid: 2n }, '/app was created'),
    back(undefined, '/app was created and deleted again'),
  ]
  return [
    read('getData', true),
    read('getChildren', true),
    read('exists', false),
    read('getData', false),
    ...addWatches,
    ...(exists ? ifThere : ifMissing),
    { event: { type: 'REMOVE_WATCHES' }, text: 'the client removes the watch' },
    { event: { type: 'CLOSE' }, text: 'the client closes its session' },
  ]
}

export const watchLifeRun: Runnable<boolean> = {
  machines: [watchLifeMachine],
  subsystem: 'watcher',
  hint: 'Set a watch, and fire it. Then go back and lose it: break the connection, and let the session expire.',
  goals: [goal('Fire a watch', { target: 'usedUp' }), goal('Lose a watch', { target: 'lost' })],
  choices: [
    'getData /app with a watch',
    'setData /app',
    'delete /app',
    'the connection breaks',
    'the client reconnects; meanwhile nothing has changed',
    'the session has expired',
  ],
  situations: { usual: situation('A client without watches', watchLifeMachine, undefined, true) },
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
  offers: ({ world }) => withOtherEvents(watchLifeMachine, lifeOffers(world)),
  variables({ snapshots: [snapshot], world }) {
    const { kind } = snapshot!.context as WatchLifeContext
    const watch = kind === null || snapshot!.status === 'done' ? 'no watch' : `one ${kind} watch`
    return {
      'The znode /app': world ? 'exists' : 'is missing',
      'The client has': watch,
      'The server has': snapshot!.can({ type: 'CONNECTION_LOST' }) ? watch : 'no watch',
    }
  },
  effect,
}

const tableOffers: readonly Offer<null, WatcherEvents>[] = [
  { event: { type: 'GET_DATA', err: ErrorCode.Ok }, text: 'getData /app with a watch' },
  {
    event: { type: 'EXISTS', err: ErrorCode.NoNode },
    text: 'exists /app with a watch, when /app is missing',
  },
  { event: { type: 'GET_CHILDREN', err: ErrorCode.Ok }, text: 'getChildren /app with a watch' },
  ...addWatches,
  { event: { type: 'CREATED', at: 'here' }, text: 'create /app' },
  { event: { type: 'DATA_CHANGED', at: 'here' }, text: 'setData /app' },
  { event: { type: 'DATA_CHANGED', at: 'below' }, text: 'setData /app/child' },
  { event: { type: 'CHILDREN_CHANGED', at: 'here' }, text: 'the list of children of /app changes' },
  { event: { type: 'DELETED', at: 'here' }, text: 'delete /app' },
  ...Object.entries(WatcherType).map(([name, kind]) => ({
    event: { type: 'REMOVE_WATCHES', kind } as const,
    text: `removeWatches /app, type ${name}`,
  })),
  { event: { type: 'SET_DATA', relativeZxid, node: unchanged }, text: 'setWatches: a data watch' },
  {
    event: { type: 'SET_DATA', relativeZxid, node: withNewData },
    text: 'setWatches: a data watch that has missed a change',
  },
  { event: { type: 'SET_EXIST', relativeZxid, node: undefined }, text: 'setWatches: an exist watch' },
  { event: { type: 'SET_CHILD', relativeZxid, node: unchanged }, text: 'setWatches: a child watch' },
  {
    event: { type: 'SET_CHILD', relativeZxid, node: withNewChild },
    text: 'setWatches: a child watch that has missed a change',
  },
  { event: { type: 'SET_PERSISTENT' }, text: 'setWatches: a persistent watch' },
  { event: { type: 'SET_RECURSIVE' }, text: 'setWatches: a recursive watch' },
]

const tablesRun = (machine: AnyStateMachine): Runnable => ({
  machines: [machine],
  subsystem: 'watcher',
  hint: 'Call addWatch and then getData, and change the data. Which watch is left?',
  goals: [],
  choices: [],
  situations: { usual: situation('A connection without watches', machine, undefined, null) },
  conditions: {
    ...modeConditions,
    succeeds: 'the read succeeds',
    succeedsOrNoNode: 'exists succeeds, or finds no znode',
    isHere: 'the watched znode itself changes',
    isGone: 'the znode was deleted meanwhile',
    isThere: 'the znode was created meanwhile',
    dataChangedSince: 'the data has changed meanwhile',
    childrenChangedSince: 'the children have changed meanwhile',
    namesData: 'the type is data or any',
    namesChild: 'the type is children or any',
    namesPersistent: 'the type is persistent or any',
    namesRecursive: 'the type is recursive or any',
  },
  offers: () => withOtherEvents(machine, tableOffers),
  effect,
})

export const watchesRun = tablesRun(watchesMachine)
export const watcherRun = tablesRun(watcherMachine)
