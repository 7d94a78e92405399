/** Configures the site's interactive state diagrams of the server's watch tables: the events on offer, goals and texts (see `runnable.ts`). */
import type { AnyStateMachine } from 'xstate'
import { ErrorCode, WatcherType } from '../../../spec/vocabulary/index.js'
import type { WatcherEvents } from '../../../spec/watcher/watch-events.js'
import { watchTables38Machine } from '../../../spec/watcher/watch-tables-38-machine.js'
import { watchTablesMachine } from '../../../spec/watcher/watch-tables-machine.js'
import { activeStates } from './moves.js'
import { type Explanation, goal, type Move, type Offer, type RunnableDiagram, situation } from './runnable.js'
import {
  addWatches,
  describeNotification,
  formatTree,
  modeConditions,
  needsApp,
  newApp,
  relativeZxid,
  unchanged,
  type WatchedTree,
  withNewChild,
  withNewData,
  writesOn,
} from './watched-tree.js'

type TableOffer = Offer<WatchedTree, WatcherEvents>

function tableOffers(tree: WatchedTree): readonly TableOffer[] {
  const writes = writesOn(tree)
  const obstacle = needsApp(tree)
  const children = { type: 'CHILDREN_CHANGED', at: 'here' } as const
  const setAgain = (type: 'SET_DATA' | 'SET_EXIST' | 'SET_CHILD', node: typeof unchanged, watch: string) => ({
    event: { type, relativeZxid, node: tree.exists ? node : undefined },
    text: `setWatches: ${watch}`,
  })
  return [
    { event: { type: 'GET_DATA', err: ErrorCode.Ok }, text: 'getData /app with a watch', obstacle },
    {
      event: { type: 'EXISTS', err: tree.exists ? ErrorCode.Ok : ErrorCode.NoNode },
      text: 'exists /app with a watch',
    },
    { event: { type: 'GET_CHILDREN', err: ErrorCode.Ok }, text: 'getChildren /app with a watch', obstacle },
    ...addWatches,
    { ...writes.create, event: { type: 'CREATED', at: 'here' } },
    { ...writes.setData, event: { type: 'DATA_CHANGED', at: 'here' } },
    { ...writes.setChildData, event: { type: 'DATA_CHANGED', at: 'below' } },
    {
      ...(tree.hasChild ? writes.deleteChild : writes.createChild),
      earlier: { type: tree.hasChild ? 'DELETED' : 'CREATED', at: 'below' },
      event: children,
      choice: 'create or delete /app/child',
    },
    { ...writes.delete, event: { type: 'DELETED', at: 'here' } },
    ...Object.entries(WatcherType).map(([name, kind]) => ({
      event: { type: 'REMOVE_WATCHES', kind } as const,
      text: `removeWatches /app, type ${name}`,
    })),
    { ...setAgain('SET_DATA', unchanged, 'a data watch'), obstacle },
    setAgain('SET_DATA', withNewData, 'a data watch that has missed a change'),
    setAgain('SET_EXIST', unchanged, 'an exist watch'),
    { ...setAgain('SET_CHILD', unchanged, 'a child watch'), obstacle },
    setAgain('SET_CHILD', withNewChild, 'a child watch that has missed a change'),
    { event: { type: 'SET_PERSISTENT' }, text: 'setWatches: a persistent watch' },
    { event: { type: 'SET_RECURSIVE' }, text: 'setWatches: a recursive watch' },
    { event: { type: 'CONNECTION_LOST' }, text: 'the connection ends' },
  ]
}

function explain({ offer: { event, worldRule }, taken, before, after }: Move): Explanation {
  if (taken.length === 0) return { outcome: 'No watch fires.' }
  if (worldRule !== undefined || event.type === 'CONNECTION_LOST') return {}
  const ended = activeStates(before).filter(
    (id) => !id.endsWith('.none') && !activeStates(after).includes(id),
  )
  // Only the tables of 3.8 replace a watch.
  if (event.type !== 'REMOVE_WATCHES')
    return ended.length === 0
      ? {}
      : { rule: 'WATCHER-90', notes: ['The new watch replaces the earlier one.'] }
  if (ended.length === 0) return { outcome: 'There is no such watch, so the request fails with NoWatcher.' }
  // In the tables of 3.8, a persistent watch is one data entry and one child entry. This request has removed only one.
  const isHalf = ended.length === 1 && /\.(data|child)\.persistent/.test(ended[0]!)
  return isHalf ? { rule: 'WATCHER-91' } : {}
}

const tablesRun = (machine: AnyStateMachine): RunnableDiagram<WatchedTree> => ({
  machines: [machine],
  subsystem: 'watcher',
  hint: 'Call addWatch and then getData, and change the data. Which watch is left?',
  goals: [
    goal('Use up a watch', { source: 'watching.data.standard' }),
    {
      text: 'Fire two watches with one write',
      isReachedBy: ({ offer, taken }) =>
        offer.worldRule !== undefined && taken.length > 1 && taken.some(({ target }) => target !== undefined),
    },
  ],
  choices: [
    'getData /app with a watch',
    'setData /app',
    'getChildren /app with a watch',
    'create or delete /app/child',
    'exists /app with a watch',
    'create or delete /app',
    'addWatch /app',
    'addWatch /app, recursive',
    'the connection ends',
  ],
  situations: { usual: situation('A connection without watches', machine, undefined, newApp) },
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
  offers: ({ world }) => tableOffers(world),
  variables: ({ world }) => ({ 'The znode /app': formatTree(world) }),
  effect: describeNotification,
  explain,
})

export const watchesRun = tablesRun(watchTablesMachine)
export const watcherRun = tablesRun(watchTables38Machine)
