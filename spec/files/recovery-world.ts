/**
 * The environment of `recovery-machine.ts`: clients write between any two steps of a snapshot. The spec's tree evaluates their
 * requests, so the committed tree doesn't depend on the replay that it checks.
 */
import { isWithin } from '../notation/is-within.js'
import { defaultSettings } from '../tree/default-settings.js'
import { parentOf } from '../tree/paths.js'
import { closeSession, emptyTree, evaluate } from '../tree/tree-model.js'
import type { At } from '../tree/tree-types.js'
import { CreateMode, openAcl, type Request } from '../vocabulary/index.js'
import { type AclTable, numberAcls } from './acl-numbers.js'
import type { RecoveryContext, RecoveryEvent } from './recovery-machine.js'
import { childPaths, type Database, ephemeralPaths, formatAcl, type Transaction } from './replay-model.js'

export interface RecoveryBounds {
  /** The writes after the snapshot's zxid. Each part of a multi counts. */
  readonly writes: number
  /** How many of {@link writtenPaths} the clients use. */
  readonly znodes: number
  /** The sessions that can be open at once. */
  readonly sessions: number
  readonly multis: boolean
}

export interface RecoveringServer {
  readonly value: string
  readonly context: RecoveryContext
}

export interface RecoveryWorld extends RecoveringServer {
  readonly committed: Database
  /** The running server's ACL numbers. */
  readonly aclTable?: AclTable
  readonly lastZxid: number
  /** The writes since the snapshot began; null before. */
  readonly writes: number | null
}

/** With `inMulti`, a write is a further part of the last transaction. `owner` is the session of an ephemeral znode. */
export type Write = { readonly inMulti?: true } & (
  | { readonly kind: 'create'; readonly path: string; readonly owner?: number; readonly isReadOnly?: true }
  | { readonly kind: 'delete' | 'setData' | 'setACL'; readonly path: string }
  | { readonly kind: 'createSession' | 'closeSession'; readonly session: number }
)

export type RecoveryStep =
  | Write
  | { readonly kind: 'visit'; readonly path: string }
  | { readonly kind: (typeof serverSteps)[number] }

interface Machine {
  can(server: RecoveringServer, event: RecoveryEvent): boolean
  /** Returns the same state for an event that the machine ignores. */
  step(server: RecoveringServer, event: RecoveryEvent): RecoveringServer
}

export const writtenPaths = ['/a', '/a/b', '/c', '/a/b/d']
const serverSteps = ['snapshot', 'saveSessions', 'saveAcls', 'seal', 'crash', 'replay'] as const
const readOnlyAcl = [{ ...openAcl[0]!, perms: 1 }]
const settings = { ...defaultSettings, skipAcl: true }

export function recoveryWorld(machine: Machine, bounds: RecoveryBounds) {
  function offeredWrites(world: RecoveryWorld): readonly Write[] {
    if (world.writes === bounds.writes) return []
    const writes = successfulWrites(world, bounds)
    // Creations before the snapshot lead to each shape of the tree.
    if (world.writes === null) return writes.filter((write) => write.kind === 'create' && !write.isReadOnly)
    const last = world.context.log.at(-1)?.type ?? ''
    if (!bounds.multis || !['CREATE', 'DELETE', 'SET_DATA'].includes(last)) return writes
    const parts = writes.filter(({ kind }) => ['create', 'delete', 'setData'].includes(kind))
    return [
      ...writes,
      ...parts
        .filter((part) => isSameClient(world, part))
        .map((part) => ({ ...part, inMulti: true }) as const),
    ]
  }

  return {
    initial: ({ value, context }: RecoveringServer): RecoveryWorld => ({
      value,
      context,
      committed: {
        tree: new Map([['/', emptyTree().get('/')!]]),
        sessions: Array.from({ length: bounds.sessions }, (_, at) => BigInt(at + 1)),
      },
      aclTable: [openAcl],
      lastZxid: bounds.sessions,
      writes: null,
    }),
    steps: (world: RecoveryWorld): readonly RecoveryStep[] => [
      ...[
        ...serverSteps.map((kind) => ({ kind })),
        ...world.context.unvisited.map((path) => ({ kind: 'visit', path }) as const),
      ].filter((step) => machine.can(world, occur(world, step).event)),
      // A write waits while the machine doesn't accept it.
      ...offeredWrites(world).filter(
        (write) => world.writes === null || machine.can(world, occur(world, write).event),
      ),
    ],
    next(world: RecoveryWorld, step: RecoveryStep): RecoveryWorld {
      const { event, ...changes } = occur(world, step)
      const { value, context } = machine.step(world, event)
      return { ...world, ...changes, value, context }
    },
  }
}

export const isRecovered = ({ value }: RecoveringServer): boolean => isWithin(value, 'recovered')

/** The machine's event for a step, and the step's changes of the world. */
export function occur(
  world: RecoveryWorld,
  step: RecoveryStep,
): Partial<RecoveryWorld> & { event: RecoveryEvent } {
  const live = world.committed
  const { aclTable = numberAcls(live.tree) } = world
  switch (step.kind) {
    case 'snapshot':
      return { event: { type: 'SNAPSHOT' }, writes: world.writes ?? 0 }
    case 'saveSessions':
      return { event: { type: 'SAVE_SESSIONS', live } }
    case 'saveAcls':
      return { event: { type: 'SAVE_ACLS', live, aclTable } }
    case 'visit':
      return { event: { type: 'VISIT', live, path: step.path, aclTable } }
    case 'seal':
      return { event: { type: 'SEAL' } }
    case 'crash':
      return { event: { type: 'CRASH' } }
    case 'replay':
      return { event: world.context.log[0] ?? { type: 'END_OF_LOG' } }
    default: {
      const lastZxid = world.lastZxid + (step.inMulti ? 0 : 1)
      const [committed, transaction] = commit(live, step, { zxid: BigInt(lastZxid), now: 1000 * lastZxid })
      const writes = world.writes === null ? null : world.writes + 1
      return {
        event: { type: 'COMMIT', transaction },
        committed,
        aclTable: numberAcls(committed.tree, aclTable),
        lastZxid,
        writes,
      }
    }
  }
}

/** A failed write changes nothing, so the clients send none. A session's id is the zxid of its creation. */
function successfulWrites({ committed, lastZxid }: RecoveryWorld, bounds: RecoveryBounds): Write[] {
  const { tree } = committed
  const sessions = committed.sessions.map(Number)
  const writes: Write[] = sessions.map((session) => ({ kind: 'closeSession', session }))
  if (sessions.length < bounds.sessions) writes.push({ kind: 'createSession', session: lastZxid + 1 })
  if (sessions.length === 0) return writes
  for (const path of writtenPaths.slice(0, bounds.znodes)) {
    if (tree.has(path)) {
      writes.push({ kind: 'setData', path }, { kind: 'setACL', path })
      if (childPaths(tree, path).length === 0) writes.push({ kind: 'delete', path })
    } else if (tree.get(parentOf(path)!)?.ephemeralOwner === 0n) {
      writes.push({ kind: 'create', path }, { kind: 'create', path, isReadOnly: true })
      for (const owner of sessions) writes.push({ kind: 'create', path, owner })
    }
  }
  return writes
}

/** All ephemeral znodes of a multi have one owner. */
function isSameClient({ context, lastZxid }: RecoveryWorld, part: Write): boolean {
  if (part.kind !== 'create' || part.owner === undefined) return true
  const owners = [0n, BigInt(part.owner)]
  return context.log.every(
    (each) => each.zxid < lastZxid || each.type !== 'CREATE' || owners.includes(each.ephemeralOwner),
  )
}

function commit({ tree, sessions }: Database, write: Write, at: At): [Database, Transaction] {
  if ('session' in write) {
    const session = BigInt(write.session)
    if (write.kind === 'createSession')
      return [
        { tree, sessions: [...sessions, session] },
        { type: 'CREATE_SESSION', session, ...at },
      ]
    return [
      { tree: closeSession(tree, session, at).tree, sessions: sessions.filter((each) => each !== session) },
      { type: 'CLOSE_SESSION', session, paths: ephemeralPaths(tree, session), ...at },
    ]
  }
  const { path } = write
  const node = tree.get(path)
  const data = Uint8Array.of(Number(at.zxid))
  const run = (request: Request, sessionId = 0n): Database => ({
    tree: evaluate(tree, request, { sessionId, identities: [] }, at, settings).tree,
    sessions,
  })
  switch (write.kind) {
    case 'create': {
      const acl = write.isReadOnly ? readOnlyAcl : openAcl
      const ephemeralOwner = BigInt(write.owner ?? 0)
      const flags = write.owner === undefined ? CreateMode.persistent : CreateMode.ephemeral
      const after = run({ op: 'create', path, data, acl, flags }, ephemeralOwner)
      const parentCVersion = after.tree.get(parentOf(path)!)!.cversion
      return [after, { type: 'CREATE', path, data, acl, ephemeralOwner, parentCVersion, ...at }]
    }
    case 'delete':
      return [run({ op: 'delete', path, version: -1 }), { type: 'DELETE', path, ...at }]
    case 'setData': {
      const after = run({ op: 'setData', path, data, version: -1 })
      return [after, { type: 'SET_DATA', path, data, version: after.tree.get(path)!.version, ...at }]
    }
    case 'setACL': {
      const acl = formatAcl(node!.acl) === formatAcl(openAcl) ? readOnlyAcl : openAcl
      const after = run({ op: 'setACL', path, acl, version: -1 })
      return [after, { type: 'SET_ACL', path, acl, aversion: after.tree.get(path)!.aversion, ...at }]
    }
  }
}
