/** The model checker's interface to a recipe, a client algorithm such as a lock: one client's state machine, its calls, and its properties. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import type { Invariant } from '../notation/invariant.js'
import type { RecipeClient, RecipeStep, RecipeWorld } from './recipe-world.js'
import type { Asks, Change, Data, Request } from './request.js'
import type { Znodes } from './znodes.js'

/** The recipes of the spec. */
export const recipeNames = [
  'lock',
  'shared-lock',
  'semaphore',
  'membership',
  'counter',
  'barrier',
  'queue',
  'topic',
  'value',
] as const
export type RecipeName = (typeof recipeNames)[number]

export interface Recipe<Context = unknown> {
  readonly name: string
  /** One client's machine. A state's `meta.asks` is the request in flight, and the reply arrives as an event. */
  readonly machine: AnyStateMachine
  /** The events that an application sends whenever the machine takes them, each in words: `wants the lock`. */
  readonly calls: Readonly<Record<string, string>>
  /** Znodes that exist at first, with their data. */
  readonly znodes?: Readonly<Record<string, Data>>
  /** Whether clients wait with a persistent watch, which misses changes while the connection is lost (WATCHER-64). */
  readonly hasPersistentWatch?: boolean
  /** The state in which a client watches its own znode, and hears `DELETED` if an operator deletes it. */
  readonly watchesOwnIn?: string
  /** What the application writes through the recipe while the machine is in a state; null for nothing. */
  readonly writes?: {
    readonly in: string
    readonly words: string
    readonly changes: (context: Context) => readonly Change[] | null
  }
  /** Counters for the invariants, which survive a client's restart: the `calls` to count, and the context's result fields. */
  readonly counts?: {
    readonly calls: readonly string[]
    readonly results: readonly (keyof Context & string)[]
  }
  /** What holds after each step. */
  readonly invariants: readonly RecipeInvariant<Context>[]
  /** Present if the recipe orders znodes by their numbers: further invariants for the end of the counter (TREE-44). */
  readonly atLastNumber?: readonly RecipeInvariant<Context>[]
  /** What clients can always reach once connections and sessions are no longer lost. */
  readonly goal?: {
    readonly rule: string
    readonly name: string
    holds(world: RecipeWorld<Context>): boolean
    /** Calls that the way to the goal may need. */
    readonly calls?: readonly string[]
  }
}

export type RecipeInvariant<Context> = Invariant<
  [after: RecipeWorld<Context>, before: RecipeWorld<Context>, step: RecipeStep]
>

/** The world after a call of an application. */
export function countCall<World extends Pick<RecipeWorld, 'called'>>(
  { counts }: Pick<Recipe<never>, 'counts'>,
  world: World,
  call: string,
): World {
  if (counts?.calls.includes(call) !== true) return world
  return { ...world, called: { ...world.called, [call]: (world.called?.[call] ?? 0) + 1 } }
}

/** The context of a client's new process. */
export function restarted<Context>(
  { counts }: Pick<Recipe<Context>, 'counts'>,
  first: Context,
  last: Context,
): Context {
  const kept = counts?.results.map((name) => [name, last[name]] as const) ?? []
  return { ...first, ...Object.fromEntries(kept) }
}

/** The request that is in flight in each state of a machine; null for none. */
export function requestsOf<Context>(
  machine: AnyStateMachine,
): (client: Pick<RecipeClient<Context>, 'value' | 'context'>) => Request | null {
  const requests = new Map<string, Asks<Context>['asks']>()
  const visit = (node: AnyStateNode): void => {
    const { asks } = (node.meta ?? {}) as Partial<Asks<Context>>
    if (asks !== undefined) requests.set(node.path.join('.'), asks)
    Object.values<AnyStateNode>(node.states).forEach(visit)
  }
  visit(machine.root)
  return ({ value, context }) => {
    const request = requests.get(value) ?? null
    return typeof request === 'function' ? request(context) : request
  }
}

/** The znodes after the last write. */
export const znodesIn = ({ znodes: [now = []] }: Pick<RecipeWorld, 'znodes'>): Znodes => now

/** Whether a client has a znode of its present session. */
export const hasZnode = (world: Pick<RecipeWorld, 'znodes'>, at: number): boolean =>
  znodesIn(world).some(({ client, isFormer }) => client === at && !isFormer)

/** The invariant that a client has at most one znode in a folder. A second one would leak until the session ends. */
export const oneZnodeEach = <Context>(rule: string, folder: string): RecipeInvariant<Context> => ({
  rule,
  name: 'a client has one znode at most',
  broken({ clients, znodes: [now = []] }) {
    const at = clients.findIndex(
      (_, client) =>
        now.filter((znode) => znode.client === client && !znode.isFormer && znode.path.startsWith(folder))
          .length > 1,
    )
    return at === -1 ? null : `client ${at + 1} has several`
  },
})

/** Whether a client is in a state, or in one of its inner states, which a variant may add. */
export const isIn = (value: string, state: string): boolean =>
  value === state || value.startsWith(`${state}.`)

/** Clients in a state, or in one of its inner states. */
export const clientsIn = <Context>(
  { clients }: RecipeWorld<Context>,
  state: string,
): readonly RecipeClient<Context>[] => clients.filter(({ value }) => isIn(value, state))

/** Whether the client has lost its session or its znode, and doesn't know it yet. */
export const isUnaware = ({ isOver, isDeleted }: RecipeClient<unknown>): boolean =>
  isOver || isDeleted === true
