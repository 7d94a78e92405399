/**
 * Runs the machine `watchLife` for each watch of one connection on one path. That machine decides whether a watch is set,
 * which notifications it sends, and when it ends. The machine of the watch tables (`watch-tables-machine.ts`, or its
 * counterpart for 3.8) decides where a watch is stored, which watch it replaces, and which watches are affected by a removal
 * or a lost connection.
 */
import { type MachineState, type Stepper, stepper } from '../notation/stepper.js'
import { AddWatchMode, ErrorCode, type EventType } from '../vocabulary/index.js'
import { type EffectOf, eventTypes, notifications, type WatcherEvents } from './watch-events.js'
import { waitsFor } from './watch-halves.js'
import {
  type WatchKind,
  type WatchLifeContext,
  type WatchLifeEvent,
  watchLifeMachine,
} from './watch-life-machine.js'
import { type Mode, type Modes, noModes, setIn, type TableName } from './watch-tables.js'

export interface Life extends Stepper<typeof watchLifeMachine> {
  isFinal(value: string): boolean
}

type Watch = MachineState<WatchLifeContext>

export const standardLife: Life = {
  ...stepper(watchLifeMachine),
  isFinal: (value) => watchLifeMachine.states[value]?.type === 'final',
}

/** Maps each kind of watch to its mode, and to a request that sets such a watch. */
const kinds = {
  data: { mode: 'standard', setBy: { type: 'GET_DATA', err: ErrorCode.Ok } },
  exist: { mode: 'standard', setBy: { type: 'EXISTS', err: ErrorCode.NoNode } },
  child: { mode: 'standard', setBy: { type: 'GET_CHILDREN', err: ErrorCode.Ok } },
  persistent: { mode: 'persistent', setBy: { type: 'ADD_WATCH', mode: AddWatchMode.persistent } },
  recursive: {
    mode: 'persistentRecursive',
    setBy: { type: 'ADD_WATCH', mode: AddWatchMode.persistentRecursive },
  },
} as const

const reads = { EXISTS: 'exists', GET_DATA: 'getData', GET_CHILDREN: 'getChildren' } as const
export const changeTypes = {
  CREATED: 'created',
  DATA_CHANGED: 'dataChanged',
  DELETED: 'deleted',
  CHILDREN_CHANGED: 'childrenChanged',
} as const
const restored: Readonly<Partial<Record<WatcherEvents['type'], WatchKind>>> = {
  SET_DATA: 'data',
  SET_EXIST: 'exist',
  SET_CHILD: 'child',
  SET_PERSISTENT: 'persistent',
  SET_RECURSIVE: 'recursive',
}

export class WatchLives {
  private readonly unset: Watch
  /**
   * Maps each kind of watch to its state in the machine `watchLife` just after it is set. A watch table stores a watch in
   * that state simply as its mode, such as `standard`. A variant (a user's change of the protocol) may add other states, and
   * a watch in one of those is stored as `state:kind`.
   */
  private readonly fresh = {} as Record<WatchKind, Watch>

  constructor(
    private readonly life: Life,
    private readonly tables: EffectOf,
  ) {
    this.unset = life.initial()
    for (const kind of Object.keys(kinds) as WatchKind[]) {
      const set = this.step(this.unset, translate(kinds[kind].setBy))
      // In a variant of `watchLife`, the request may not set this kind of watch. `setWatches` can still restore such a
      // watch, so it then gets the spec's usual state.
      const value = kinds[kind].mode === 'standard' ? 'oneTimeWatch' : 'persistentWatch'
      this.fresh[kind] = set.context.kind === kind && this.isSet(set) ? set : { value, context: { kind } }
    }
  }

  /**
   * Applies an event to `modes`, which has one entry for each watch table. Returns the new modes, and the notifications to
   * send (`tells`).
   */
  readonly effect: EffectOf = (modes, event) => {
    const inTables = this.tables(modes, event)
    if (event.type === 'CONNECTION_LOST') return inTables
    const own = translate(event)
    const tells = new Set<EventType>()
    const after = { ...modes }
    if (own.type === 'CHANGE' || own.type === 'REMOVE_WATCHES') {
      const isHere = (change: string) => own.type === 'CHANGE' && own.at === 'here' && own.change === change
      for (const [table, mode] of setIn(modes)) {
        if (own.type === 'CHANGE' ? isOtherHalf(table, mode, own.change) : inTables.modes[table] === mode)
          continue
        // The znode existed before the change unless this is its creation, and exists afterwards unless this is its deletion.
        const watch = this.step(this.load(table, mode, !isHere('created')), own, tells)
        after[table] = this.store(table, watch, !isHere('deleted'))
      }
    } else {
      // A read or addWatch creates a new watch. An entry of setWatches continues a watch that has lost its connection.
      const kind = restored[event.type]
      const before = kind ? this.step(this.fresh[kind], { type: 'CONNECTION_LOST' }) : this.unset
      const exists = 'err' in own ? own.err !== ErrorCode.NoNode : 'node' in own && own.node !== undefined
      Object.assign(after, this.place(this.step(before, own, tells), modes, exists))
    }
    return { modes: after, tells: [...tells], rules: inTables.rules }
  }

  /** Whether the given events end every watch in `modes` without sending a notification. */
  endsSilently(modes: Modes, ...events: readonly WatchLifeEvent[]): boolean {
    const tells = new Set<EventType>()
    const left = setIn(modes).map(([table, mode]) =>
      events.reduce((watch, event) => this.step(watch, event, tells), this.load(table, mode, true)),
    )
    return tells.size === 0 && !left.some((watch) => this.isSet(watch))
  }

  /** Applies an event to one watch, and returns the watch's next state. Any notifications that result are added to `tells`. */
  private step(watch: Watch, event: WatchLifeEvent, tells?: Set<EventType>): Watch {
    const after = this.life.step(watch.value, watch.context, event)
    for (const action of after?.transition.actions ?? []) {
      if (action in notifications) tells?.add(notifications[action as keyof typeof notifications])
      if (action === 'tellChange' && event.type === 'CHANGE') tells?.add(eventTypes[event.change])
    }
    return after ?? watch
  }

  private isSet({ value, context }: Watch): boolean {
    return context.kind !== null && value !== this.unset.value && !this.life.isFinal(value)
  }

  /**
   * Returns `modes` with a new watch added to each table that stores its kind. If the watch isn't set, `modes` is returned
   * unchanged.
   */
  private place(watch: Watch, modes: Modes, exists: boolean): Modes {
    if (!this.isSet(watch)) return modes
    const { setBy } = kinds[watch.context.kind!]
    const after = { ...this.tables(modes, setBy).modes }
    for (const [table, mode] of setIn(this.tables(noModes, setBy).modes))
      if (after[table] === mode) after[table] = this.store(table, watch, exists)
    return after
  }

  /**
   * Converts a table's entry to the state of its watch.
   * @param exists whether the znode exists, which tells a data watch from an exist watch, because both use the same table
   */
  private load(table: TableName, mode: string, exists: boolean): Watch {
    const [value, kind] = mode.split(':') as [string, WatchKind?]
    if (kind !== undefined) return { value, context: { kind } }
    if (mode === 'persistent') return this.fresh.persistent
    if (mode === 'persistentRecursive') return this.fresh.recursive
    return this.fresh[table === 'data' && !exists ? 'exist' : table]
  }

  private store(table: TableName, watch: Watch, exists: boolean): Mode | 'none' {
    if (!this.isSet(watch)) return 'none'
    const { kind } = watch.context
    const { mode } = kinds[kind!]
    const { value, context } = this.load(table, mode, exists)
    return value === watch.value && context.kind === kind ? mode : (`${watch.value}:${kind}` as Mode)
  }
}

/**
 * Returns the mode of a stored watch. A watch table stores either the mode itself or, for a state that a variant has added,
 * `state:kind`.
 */
export const plainMode = (stored: string): string => kinds[stored.split(':')[1] as WatchKind]?.mode ?? stored

/**
 * WATCHER-90: Apache 3.8 stores a persistent or recursive watch in both the data and the child table. Returns true if this
 * table's copy ignores the change, because only the other table fires for it.
 */
const isOtherHalf = (table: TableName, mode: Mode, type: keyof typeof eventTypes): boolean =>
  (table === 'data' || table === 'child') && plainMode(mode) !== 'standard' && !waitsFor(table, { type })

/** Converts an event of the watch tables' machine to the corresponding event of the machine `watchLife`. */
function translate(event: WatcherEvents): WatchLifeEvent {
  if ('err' in event) return { type: 'READ', op: reads[event.type], err: event.err }
  if ('mode' in event || 'kind' in event) return event
  if ('at' in event) return { isReadable: true, ...event, type: 'CHANGE', change: changeTypes[event.type] }
  return { relativeZxid: 0n, node: undefined, isReadable: true, ...event, type: 'RECONNECTED' }
}
