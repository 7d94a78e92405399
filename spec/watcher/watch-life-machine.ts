/**
 * This machine describes the life of one watch as its client sees it, across all connections of the session. The service
 * model runs the machine once for each watch (`watch-lives.ts`), and the checker compares the result with the server's tables
 * (`watch-tables-machine.ts`). The `tell…` actions stand for notifications.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path. `brief` is the transition's short label. `when` turns a function of (context, event) into a guard,
 * and `does` turns such a function into an action that updates the context with its result.
 */
import { setup } from 'xstate'
import { named } from '../notation/named.js'
import { AddWatchMode, ErrorCode, type Zxid } from '../vocabulary/index.js'

/**
 * The kind of a watch, which determines the list of `setWatches2` in which the client sends it after a reconnection
 * (WATCHER-60).
 */
export type WatchKind = 'data' | 'exist' | 'child' | 'persistent' | 'recursive'

export interface WatchLifeContext {
  readonly kind: WatchKind | null
}

export type WatchLifeEvent =
  /** A read that asked for a watch has completed. Its result `err` is an {@link ErrorCode}. */
  | { readonly type: 'READ'; readonly op: 'exists' | 'getData' | 'getChildren'; readonly err: number }
  | { readonly type: 'ADD_WATCH'; readonly mode: number }
  /** A znode has changed, either at the watched path or below it. */
  | {
      readonly type: 'CHANGE'
      readonly change: 'created' | 'dataChanged' | 'deleted' | 'childrenChanged'
      readonly at: 'here' | 'below'
      /** Whether the watching client may READ the changed znode (WATCHER-39). */
      readonly isReadable: boolean
    }
  /** The session continues on a new connection. `relativeZxid` is the last zxid that the client has seen. */
  | {
      readonly type: 'RECONNECTED'
      readonly relativeZxid: Zxid
      readonly node: { readonly mzxid: Zxid; readonly pzxid: Zxid } | undefined
      /** Whether the watching client may READ the watched znode (WATCHER-67). The default is true. */
      readonly isReadable?: boolean
    }
  | { readonly type: 'REMOVE_WATCHES' | 'CLOSE' | 'CONNECTION_LOST' | 'EXPIRED' }

type Change = Extract<WatchLifeEvent, { type: 'CHANGE' }>
type ReconnectionEvent = Extract<WatchLifeEvent, { type: 'RECONNECTED' }>

/** The changes that trigger each kind of watch (WATCHER-30 to WATCHER-34). */
export const reaching: Readonly<Record<WatchKind, readonly Change['change'][]>> = {
  data: ['dataChanged', 'deleted'],
  exist: ['created'],
  child: ['childrenChanged', 'deleted'],
  persistent: ['created', 'dataChanged', 'deleted', 'childrenChanged'],
  recursive: ['created', 'dataChanged', 'deleted'],
}
const reaches = ({ kind }: WatchLifeContext, { change, at }: Change): boolean =>
  reaching[kind!].includes(change) && (at === 'here' || kind === 'recursive')

/**
 * Whether the watched znode exists, and was created or changed in a way that would have fired the watch while the client was
 * disconnected (WATCHER-61 to WATCHER-63).
 */
function hasMissed({ kind }: WatchLifeContext, { node, relativeZxid }: ReconnectionEvent): boolean {
  if (node === undefined) return false
  return kind === 'exist' || (kind === 'data' ? node.mzxid : node.pzxid) > relativeZxid
}

const { when, does } = named<WatchLifeContext, WatchLifeEvent>()
const firesBy = (change: Change['change']) =>
  when<'CHANGE'>((context, event) => event.change === change && reaches(context, event) && event.isReadable)
const firesAs = (kind: WatchKind) =>
  when<'CHANGE'>((context, event) => context.kind === kind && reaches(context, event) && event.isReadable)
const missedAs = (kind: WatchKind) =>
  when<'RECONNECTED'>((context, event) => context.kind === kind && hasMissed(context, event))
const keepAs = (kind: WatchKind) => does(() => ({ kind }))
const tell = (): void => {}

const removed = {
  target: 'removed',
  description: 'the client removes the watch, or closes its session',
} as const
const endedByClient = {
  REMOVE_WATCHES: { ...removed, meta: { rule: 'WATCHER-51' } },
  CLOSE: { ...removed, meta: { rule: ['WATCHER-70', 'WATCHER-71'] } },
} as const

export const watchLifeMachine = setup({
  types: { context: {} as WatchLifeContext, events: {} as WatchLifeEvent },
  guards: {
    listsChildren: when<'READ'>((_, { op, err }) => op === 'getChildren' && err === ErrorCode.Ok),
    succeeds: when<'READ'>((_, { err }) => err === ErrorCode.Ok),
    awaitsCreation: when<'READ'>((_, { op, err }) => op === 'exists' && err === ErrorCode.NoNode),
    isPersistent: when<'ADD_WATCH'>((_, { mode }) => mode === AddWatchMode.persistent),
    isRecursive: when<'ADD_WATCH'>((_, { mode }) => mode === AddWatchMode.persistentRecursive),
    isReached: when<'CHANGE'>(reaches),
    firesCreated: firesBy('created'),
    firesDataChanged: firesBy('dataChanged'),
    firesChildrenChanged: firesBy('childrenChanged'),
    firesDeleted: firesBy('deleted'),
    firesPersistent: firesAs('persistent'),
    firesRecursive: firesAs('recursive'),
    missedUnreadable: when<'RECONNECTED'>(
      (context, event) => event.isReadable === false && hasMissed(context, event),
    ),
    missedCreation: missedAs('exist'),
    missedDeletion: when<'RECONNECTED'>(({ kind }, { node }) => kind !== 'exist' && node === undefined),
    missedData: missedAs('data'),
    missedChildren: missedAs('child'),
  },
  actions: {
    keepAsData: keepAs('data'),
    keepAsExist: keepAs('exist'),
    keepAsChild: keepAs('child'),
    keepAsPersistent: keepAs('persistent'),
    keepAsRecursive: keepAs('recursive'),
    tellCreated: tell,
    tellDataChanged: tell,
    tellChildrenChanged: tell,
    tellDeleted: tell,
    /** Sends the notification that matches the change in the current event. */
    tellChange: tell,
  },
}).createMachine({
  id: 'watchLife',
  description: 'The life of a watch, as its client sees it',
  context: { kind: null },
  initial: 'noWatch',
  states: {
    noWatch: {
      on: {
        READ: [
          {
            guard: 'listsChildren',
            target: 'oneTimeWatch',
            actions: 'keepAsChild',
            description: 'getChildren sets a child watch',
            meta: { rule: ['WATCHER-23', 'WATCHER-20'], way: 'normal', brief: 'a read sets a watch' },
          },
          {
            guard: 'succeeds',
            target: 'oneTimeWatch',
            actions: 'keepAsData',
            description: 'getData or exists sets a data watch',
            meta: {
              rule: ['WATCHER-21', 'WATCHER-22', 'WATCHER-20'],
              way: 'normal',
              brief: 'a read sets a watch',
            },
          },
          {
            guard: 'awaitsCreation',
            target: 'oneTimeWatch',
            actions: 'keepAsExist',
            description: 'exists on a missing znode sets an exist watch',
            meta: { rule: ['WATCHER-21', 'WATCHER-20'], way: 'normal', brief: 'a read sets a watch' },
          },
          {
            description: 'getData or getChildren that fails, as with NoNode, sets none',
            meta: { rule: ['WATCHER-22', 'WATCHER-23'] },
          },
        ],
        ADD_WATCH: [
          {
            guard: 'isPersistent',
            target: 'persistentWatch',
            actions: 'keepAsPersistent',
            description: 'addWatch, recursive or not',
            meta: { rule: 'WATCHER-25', clause: 'a' },
          },
          {
            guard: 'isRecursive',
            target: 'persistentWatch',
            actions: 'keepAsRecursive',
            description: 'addWatch, recursive or not',
            meta: { rule: 'WATCHER-25', clause: 'a' },
          },
        ],
      },
    },
    oneTimeWatch: {
      description: "waits for the next change; setACL and a child's setData fire nothing",
      on: {
        CHANGE: [
          {
            guard: 'firesCreated',
            target: 'usedUp',
            actions: 'tellCreated',
            description: 'create: an exist watch gets NodeCreated',
            meta: { rule: ['WATCHER-30', 'WATCHER-36'], way: 'normal', brief: 'a change: one event' },
          },
          {
            guard: 'firesDataChanged',
            target: 'usedUp',
            actions: 'tellDataChanged',
            description: 'setData: a data watch gets NodeDataChanged',
            meta: { rule: ['WATCHER-31', 'WATCHER-36'], way: 'normal', brief: 'a change: one event' },
          },
          {
            guard: 'firesDeleted',
            target: 'usedUp',
            actions: 'tellDeleted',
            description: 'delete: a data or child watch gets NodeDeleted',
            meta: { rule: ['WATCHER-32', 'WATCHER-36'], way: 'normal', brief: 'a change: one event' },
          },
          {
            guard: 'firesChildrenChanged',
            target: 'usedUp',
            actions: 'tellChildrenChanged',
            description: 'create or delete of a child: a child watch gets NodeChildrenChanged',
            meta: { rule: ['WATCHER-33', 'WATCHER-36'], way: 'normal', brief: 'a change: one event' },
          },
          {
            guard: 'isReached',
            target: 'usedUp',
            description: 'the client lacks READ on the changed znode: used up without an event',
            meta: { rule: 'WATCHER-39', clause: ['a', 'b'] },
          },
        ],
        CONNECTION_LOST: {
          target: 'disconnected',
          description: 'the connection breaks',
          meta: { rule: 'WATCHER-70', way: 'error', brief: 'the connection breaks' },
        },
        ...endedByClient,
      },
    },
    disconnected: {
      description:
        'the server forgets the watch, but the client keeps it, and sends it again when it reconnects',
      on: {
        RECONNECTED: [
          {
            guard: 'missedUnreadable',
            target: 'usedUp',
            description: 'reconnected without READ on the changed znode: no event',
            meta: { rule: 'WATCHER-67' },
          },
          {
            guard: 'missedCreation',
            target: 'usedUp',
            actions: 'tellCreated',
            description: 'reconnected: an exist watch gets a missed NodeCreated',
            meta: { rule: 'WATCHER-62', brief: 'reconnect, changed: one late event' },
          },
          {
            guard: 'missedDeletion',
            target: 'usedUp',
            actions: 'tellDeleted',
            description: 'a data or child watch, a missed NodeDeleted',
            meta: { rule: ['WATCHER-61', 'WATCHER-63'], brief: 'reconnect, changed: one late event' },
          },
          {
            guard: 'missedData',
            target: 'usedUp',
            actions: 'tellDataChanged',
            description: 'a data watch, one NodeDataChanged',
            meta: { rule: 'WATCHER-61', brief: 'reconnect, changed: one late event' },
          },
          {
            guard: 'missedChildren',
            target: 'usedUp',
            actions: 'tellChildrenChanged',
            description: 'a child watch, one NodeChildrenChanged',
            meta: { rule: 'WATCHER-63', brief: 'reconnect, changed: one late event' },
          },
          {
            target: 'oneTimeWatch',
            description: 'reconnected, and the znode shows no change: set again',
            meta: { rule: ['WATCHER-60', 'WATCHER-83'], clause: 'a', brief: 'reconnect, no change seen' },
          },
        ],
        EXPIRED: {
          target: 'lost',
          description: 'the session has expired',
          meta: {
            rule: ['WATCHER-71', 'SESSION-42'],
            clause: 'a',
            way: 'error',
            brief: 'the session expires',
          },
        },
      },
    },
    persistentWatch: {
      description: 'stays after it fires; reports only znodes that the client may READ',
      on: {
        CHANGE: [
          {
            guard: 'firesPersistent',
            actions: 'tellChange',
            description: 'not recursive: gets all four events of its znode',
            meta: { rule: ['WATCHER-11', 'WATCHER-34'] },
          },
          {
            guard: 'firesRecursive',
            actions: 'tellChange',
            description: 'recursive: also those of all znodes below, but never NodeChildrenChanged',
            meta: { rule: 'WATCHER-34' },
          },
        ],
        CONNECTION_LOST: {
          target: 'persistentDisconnected',
          description: 'the connection breaks',
          meta: { rule: 'WATCHER-70', way: 'error' },
        },
        ...endedByClient,
      },
    },
    persistentDisconnected: {
      description: 'the server forgets the watch, but the client keeps it',
      on: {
        RECONNECTED: {
          target: 'persistentWatch',
          description: 'reconnected: set again, but missed changes are never reported',
          meta: { rule: 'WATCHER-64' },
        },
        EXPIRED: {
          target: 'lost',
          description: 'its session has expired',
          meta: { rule: ['WATCHER-71', 'SESSION-42'], clause: 'a', way: 'error' },
        },
      },
    },
    usedUp: {
      type: 'final',
      description: 'an event names the path, not the data: the client reads and watches again',
    },
    lost: {
      type: 'final',
      description: 'ended with the session: it never fires, and a new session starts without watches',
    },
    removed: { type: 'final' },
  },
})
