/** The model of `zoospec check --model recovery`: one snapshot of a changing tree, a crash, and the replay of the log. */
import { describeZnode, recoveryGoal, recoveryInvariants } from '../../../spec/files/recovery-invariants.js'
import {
  type RecoveryContext,
  type RecoveryEvent,
  recoveryMachine,
} from '../../../spec/files/recovery-machine.js'
import {
  occur,
  type RecoveryStep,
  type RecoveryWorld,
  recoveryWorld,
  writtenPaths,
} from '../../../spec/files/recovery-world.js'
import { type Database, formatAcl, type Transaction } from '../../../spec/files/replay-model.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { openAcl } from '../../../spec/vocabulary/index.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { type BoundOptions, type BoundValues, withDefaults } from '../model/model-options.js'
import type { Model } from '../model/model.js'
import type { ShownState } from '../model/shown.js'
import { pack, unpack } from '../values/packed.js'

export const recoveryBounds = {
  writes: { default: 3, about: 'writes after the snapshot has begun' },
  znodes: {
    default: 2,
    min: 1,
    max: writtenPaths.length,
    about: `znodes that clients write, of ${writtenPaths.join(', ')}`,
  },
  sessions: { default: 1, min: 1, about: 'sessions that are open at once' },
  multis: {
    default: false,
    about: 'writes can be parts of a multi, and the snapshot continues between them',
  },
} satisfies BoundOptions

/** The world's variables and the machine's side by side, so that the checker stores each value once. */
type State = Readonly<Record<string, unknown>>

const prefix = 'context.'
/** Most steps change few variables, so each is converted once. */
const [packed, unpacked] = [new WeakMap<object, unknown>(), new WeakMap<object, unknown>()]

function unpackVariable(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  const known = unpacked.get(value)
  if (known !== undefined) return known
  const made = unpack(value)
  unpacked.set(value, made)
  if (typeof made === 'object') packed.set(made!, value)
  return made
}

/** The invariants ask for the world of the state that was just made. */
let last: { readonly state: State; readonly world: RecoveryWorld } | undefined

function packWorld(world: RecoveryWorld): State {
  const { context, ...rest } = world
  const state: Record<string, unknown> = {}
  for (const [name, value] of Object.entries(rest)) state[name] = packed.get(value as object) ?? pack(value)
  for (const [name, value] of Object.entries(context))
    state[prefix + name] = packed.get(value as object) ?? pack(value)
  last = { state, world }
  return state
}

export function unpackWorld(state: State): RecoveryWorld {
  if (last?.state === state) return last.world
  const context: Record<string, unknown> = {}
  const world: Record<string, unknown> = { context }
  for (const name in state) {
    if (name.startsWith(prefix)) context[name.slice(prefix.length)] = unpackVariable(state[name])
    else world[name] = unpackVariable(state[name])
  }
  return world as unknown as RecoveryWorld
}

/** The numbers are shown only if the replay uses them. */
function showAclNumbers({ aclTable = [], aclNumbers = {}, aclCounts }: RecoveryContext): ShownState {
  if (aclCounts === undefined) return {}
  const entries = aclTable.flatMap((acl, number) =>
    acl === null
      ? []
      : [
          [
            `ACL number ${number}`,
            { acl: formatAcl(acl), references: String(aclCounts[number] ?? 0) },
          ] as const,
        ],
  )
  const numbers = Object.keys(aclNumbers)
    .sort()
    .map((path) => [path, String(aclNumbers[path])] as const)
  return { 'ACL numbers': Object.fromEntries(numbers), ...Object.fromEntries(entries) }
}

export function recovery(
  given: Partial<BoundValues<typeof recoveryBounds>> = {},
  variant?: Variant,
): Model<State, RecoveryStep> {
  const coverage = new Coverage()
  const machine = coveredMachine(recoveryMachine, variant, coverage)
  const { initial, steps, next } = recoveryWorld(
    {
      can: ({ value, context }, event) => machine.can(value, context, event),
      step: (server, event) => machine.step(server.value, server.context, event) ?? server,
    },
    withDefaults(recoveryBounds, given),
  )
  return {
    name: 'recovery',
    coverage,
    processes: ['clients', 'server'],
    initial: () => [packWorld(initial(machine.initial()))],
    actions: (state) => steps(unpackWorld(state)),
    next: (state, step) => packWorld(next(unpackWorld(state), step)),
    invariants: recoveryInvariants.map((each) => ({
      ...each,
      broken: (state) => each.broken(unpackWorld(state)),
    })),
    // The goal reports a server that halts.
    mayEnd: () => true,
    goal: {
      ...recoveryGoal,
      holds: (state) => recoveryGoal.holds(unpackWorld(state)),
      lacks: () => 'the server never completes its recovery',
      isFault: () => false,
    },
    tell(state, step) {
      const world = unpackWorld(state)
      const { event } = occur(world, step)
      const rules = machine.step(world.value, world.context, event)?.transition.rules ?? []
      return { text: describeEvent(event, world), rules, process: event.type === 'COMMIT' ? 0 : 1 }
    },
    show(state) {
      const { value, context, committed } = unpackWorld(state)
      return {
        server: {
          state: value,
          log: context.log.map(formatTransaction),
          acls: context.acls,
          unvisited: context.unvisited,
        },
        ...showAclNumbers(context),
        ...showDatabase('committed', committed),
        ...showDatabase('snapshot', context),
      }
    },
    view(state) {
      const { value, context, committed } = unpackWorld(state)
      return { state: value, committed: viewDatabase(committed), snapshot: viewDatabase(context) }
    },
  }
}

function describeEvent(event: RecoveryEvent, { lastZxid }: RecoveryWorld): string {
  switch (event.type) {
    case 'COMMIT':
      return `a client commits ${formatTransaction(event.transaction)}`
    case 'SNAPSHOT':
      return `the server begins a snapshot at zxid ${lastZxid}`
    case 'SAVE_SESSIONS':
      return 'the server saves the sessions'
    case 'SAVE_ACLS':
      return 'the server saves the ACLs'
    case 'VISIT':
      return event.live.tree.has(event.path)
        ? `the server saves ${event.path}`
        : `the server finds ${event.path} deleted`
    case 'SEAL':
      return 'the server completes the snapshot'
    case 'CRASH':
      return 'the server crashes, and loads the snapshot'
    case 'END_OF_LOG':
      return 'the server reaches the end of its log'
    default:
      return `the server replays ${formatTransaction(event)}`
  }
}

export function formatTransaction(transaction: Transaction): string {
  const words = [transaction.type, 'path' in transaction ? transaction.path : transaction.session]
  if ('ephemeralOwner' in transaction && transaction.ephemeralOwner !== 0n)
    words.push(`for session ${transaction.ephemeralOwner}`)
  if ('acl' in transaction && formatAcl(transaction.acl) !== formatAcl(openAcl))
    words.push(`with ${formatAcl(transaction.acl)}`)
  return `${words.join(' ')} (zxid ${transaction.zxid})`
}

const viewDatabase = (database: Database) => ({
  sessions: database.sessions.map(String),
  znodes: [...database.tree.keys()].sort().map((path) => ({ path, ...describeZnode(database, path) })),
})

/** Fields that are 0 or empty are left out, and so are times, which follow from the zxids. */
function showDatabase(name: string, database: Database): ShownState {
  const { sessions, znodes } = viewDatabase(database)
  const isShown = ([field, text]: [string, unknown]): boolean =>
    !field.endsWith('time') && text !== '0' && text !== '[]'
  const parts = znodes.map(
    ({ path, ...fields }) =>
      [`${name} ${path}`, Object.fromEntries(Object.entries<string>(fields).filter(isShown))] as const,
  )
  return { [`${name} sessions`]: sessions, ...Object.fromEntries(parts) }
}
