/**
 * The environment ("world") in which the model checker runs the clients of a recipe, such as a lock. It is a simplified ZooKeeper
 * with totally ordered writes, stale reads (SERVICE-25), lost replies and expiring sessions.
 */
import { type Answer, type Change, type Data, lastNumber, type Request } from './request.js'
import { childrenOf, find, numberText, seen, written, type Znode, type Znodes, zero } from './znodes.js'
import { isWithin } from '../notation/is-within.js'

export interface RecipeClient<Context> {
  /** The state of its machine. */
  readonly value: string
  readonly context: Context
  /** Whether the session has ended at the service, and the client doesn't know it yet. */
  readonly isOver: boolean
  /** Present if an operator has deleted the client's znode, and the client doesn't know it yet. */
  readonly isDeleted?: true
  /** How many writes the client's server may be behind. */
  readonly lag: number
  /** Its last read, with a fingerprint of the answer. The request `change` waits until that fingerprint differs. */
  readonly read: { readonly request: Request; readonly answer: string } | null
}

export interface RecipeWorld<Context = unknown> {
  readonly clients: readonly RecipeClient<Context>[]
  /** The tree's versions, newest first: a server that is `lag` writes behind answers from `znodes[lag]`. */
  readonly znodes: readonly Znodes[]
  /** One counter for sequence numbers and versions, as ten digits. */
  readonly next: string
  /** How often applications have made the calls that the recipe counts. */
  readonly called?: Readonly<Record<string, number>>
}

/** Steps of the world. `lag` is how many writes behind the answer is. */
export type RecipeStep =
  /** The application calls. */
  | { readonly kind: 'call'; readonly client: number; readonly call: string }
  /** The application writes through the recipe, in a request of its own. */
  | { readonly kind: 'write'; readonly client: number }
  | { readonly kind: 'change'; readonly client: number; readonly fate: 'done' | 'answer lost' | 'lost' }
  | { readonly kind: 'read' | 'notify'; readonly client: number; readonly lag: number }
  /** The client loses its connection while it waits for a change, and connects again. */
  | { readonly kind: 'reconnect'; readonly client: number }
  /** The session ends, and the client learns of it. */
  | { readonly kind: 'expire' | 'learn'; readonly client: number }
  /** An operator deletes the client's znode, and the client notices it. */
  | { readonly kind: 'delete' | 'notice'; readonly client: number }
  /** The client abandons its session for a new one; for `restart`, its whole process starts anew. */
  | { readonly kind: 'abandon' | 'restart'; readonly client: number }
  /** Other clients use up the folder's numbers, before this one creates its znode (TREE-44). */
  | { readonly kind: 'exhaust'; readonly client: number }
  /** Abandoned sessions end. */
  | { readonly kind: 'expire abandoned' }

export const firstWorld = <Context>(
  clients: number,
  value: string,
  context: Context,
  znodes: Readonly<Record<string, Data>> = {},
): RecipeWorld<Context> => ({
  clients: Array.from({ length: clients }, () => ({ value, context, isOver: false, lag: 0, read: null })),
  znodes: [
    Object.entries(znodes).map(([path, data]) => ({
      path,
      data,
      version: zero,
      created: zero,
      isEphemeral: false,
      client: null,
      isFormer: false,
    })),
  ],
  next: numberText(1),
})

/** The steps of a client's request and its session. @param asked the request; null if none is in flight */
export function stepsOfClient<Context>(
  { clients, znodes }: RecipeWorld<Context>,
  client: number,
  asked: Request | null,
  hasPersistentWatch = false,
): readonly RecipeStep[] {
  const { isOver, isDeleted, lag, read } = clients[client]!
  // A server answers nothing in a session that has ended.
  if (isOver) return [{ kind: 'learn', client }]
  const expire = { kind: 'expire', client } as const
  // The notification comes before every later answer.
  if (isDeleted) return [{ kind: 'notice', client }, expire]
  if (asked === null) return [expire]
  const lags = Array.from({ length: lag + 1 }, (_, behind) => behind)
  if (asked === 'change')
    return [
      ...lags
        .filter((behind) => answerTo(znodes[behind]!, read!.request, client).short !== read!.answer)
        .map((behind) => ({ kind: 'notify', client, lag: behind }) as const),
      ...(hasPersistentWatch ? [{ kind: 'reconnect', client } as const] : []),
      expire,
    ]
  if (isRead(asked))
    return [
      ...('sync' in asked ? [0] : lags).map((behind) => ({ kind: 'read', client, lag: behind }) as const),
      expire,
    ]
  return [
    ...(['done', 'answer lost', 'lost'] as const).map((fate) => ({ kind: 'change', client, fate }) as const),
    expire,
  ]
}

/** An operator can delete the znode of a client that is in the state in which it watches it. */
export function stepsOfOperator<Context>(
  { clients, znodes: [now = []] }: RecipeWorld<Context>,
  client: number,
  watchesOwnIn: string | undefined,
): readonly RecipeStep[] {
  const canDelete =
    watchesOwnIn !== undefined &&
    isWithin(clients[client]!.value, watchesOwnIn) &&
    now.some((znode) => isOwnedBy(znode, client))
  return canDelete ? [{ kind: 'delete', client }] : []
}

/** The counter can reach its end before any creation of a sequential znode. */
export function stepsOfCounter(
  { next }: RecipeWorld,
  client: number,
  asked: Request | null,
): readonly RecipeStep[] {
  if (next === lastNumber || asked === null || asked === 'change') return []
  return listOf(asked).some((change) => 'create' in change && change.sequential)
    ? [{ kind: 'exhaust', client }]
    : []
}

const isOwnedBy = ({ isEphemeral, client, isFormer }: Znode, at: number): boolean =>
  isEphemeral && client === at && !isFormer

type ReadRequest = Extract<
  Request,
  { readonly getData: string } | { readonly getChildren: string } | { readonly sync: string }
>

const isRead = (request: Request): request is ReadRequest =>
  typeof request === 'object' && ('getData' in request || 'getChildren' in request || 'sync' in request)

const listOf = (request: Request | null): readonly Change[] =>
  Array.isArray(request) ? (request as readonly Change[]) : [request as Change]

interface RequestOutcome<Context> {
  readonly world: RecipeWorld<Context>
  /** What the client hears; null if it hears nothing. */
  readonly answer: Answer | null
}

/** What a step does at the service. @param asked the client's request, or what it writes through the recipe */
export function serve<Context>(
  world: RecipeWorld<Context>,
  step: Exclude<RecipeStep, { readonly kind: 'call' }>,
  asked: Request | null,
): RequestOutcome<Context> {
  const { znodes } = world
  const [now = []] = znodes
  if (step.kind === 'expire abandoned')
    return {
      world: after(
        world,
        now.filter((znode) => !isAbandoned(znode)),
      ),
      answer: null,
    }
  const { client: at } = step
  const of = (change: Partial<RecipeClient<Context>>, from = world): RecipeWorld<Context> => ({
    ...from,
    clients: from.clients.with(at, { ...from.clients[at]!, ...change }),
  })
  const end = world.next === lastNumber ? ({ isExhausted: true } as const) : undefined
  switch (step.kind) {
    case 'exhaust':
      return { world: { ...world, next: lastNumber }, answer: null }
    case 'expire':
      return { world: of({ isOver: true }, noticed(withoutOwn(world, at), at)), answer: null }
    case 'delete':
      return { world: of({ isDeleted: true }, withoutOwn(world, at)), answer: null }
    case 'notice': {
      // The server that notifies has applied the deletion (WATCHER-40).
      const before = znodes.findIndex((each) => each.some((znode) => isOwnedBy(znode, at)))
      const lag = Math.min(world.clients[at]!.lag, before === -1 ? Infinity : before - 1)
      return { world: of({ lag }, noticed(world, at)), answer: { type: 'DELETED' } }
    }
    case 'reconnect':
      return { world: of({ read: watchedFromNow(world, at) }), answer: { type: 'RECONNECTED' } }
    case 'learn':
    case 'abandon':
      return {
        world: of({ isOver: false, read: watchedFromNow(world, at) }, inNextSession(noticed(world, at), at)),
        answer: { type: 'ENDED' },
      }
    case 'restart':
      // The new process has seen nothing yet, and doesn't know the id of the last one.
      return {
        world: of({ isOver: false, lag: znodes.length - 1 }, forgotten(noticed(world, at), at, true)),
        answer: null,
      }
    case 'read': {
      const request = asked as ReadRequest
      const { answer, short } = answerTo(znodes[step.lag]!, request, at)
      const read = 'sync' in request ? null : { request, answer: short }
      return {
        world: of({ lag: step.lag, read }),
        answer: answer.type === 'ZNODE' ? { ...answer, ...end } : answer,
      }
    }
    case 'notify':
      return { world: of({ lag: step.lag }), answer: { type: 'CHANGED' } }
    case 'write': {
      // Nobody reads this in the recipe, so its versions don't matter.
      const found = written(now, listOf(asked), at, zero)
      return { world: typeof found === 'string' ? world : after(world, found), answer: null }
    }
    case 'change': {
      if (step.fate === 'lost') return { world, answer: { type: 'LOST' } }
      const changes = listOf(asked)
      const found = written(now, changes, at, world.next)
      if (typeof found === 'string')
        return step.fate === 'done'
          ? { world: of({ lag: 0 }), answer: { type: 'REFUSED', code: found, ...end } }
          : { world, answer: { type: 'LOST' } }
      const isNumbered = changes.some((change) => 'create' in change || 'setData' in change)
      const next = isNumbered && end === undefined ? numberText(Number(world.next) + 1) : world.next
      const changed = { ...after(world, found), next }
      // After a lost answer another server may answer next, and not have the write yet.
      if (step.fate === 'answer lost') return { world: changed, answer: { type: 'LOST' } }
      return { world: of({ lag: 0 }, changed), answer: { type: 'DONE', ...end } }
    }
  }
}

/** CLIENT-42: a watch that is set again, on a new connection or in a new session, reports no earlier change. */
function watchedFromNow(
  { clients, znodes: [now = []] }: RecipeWorld,
  at: number,
): RecipeClient<unknown>['read'] {
  const { read } = clients[at]!
  return read && { ...read, answer: answerTo(now, read.request, at).short }
}

/** A read's answer, and a short text that differs when the answer does. */
function answerTo(
  znodes: Znodes,
  request: Request,
  reader: number,
): { readonly answer: Answer; readonly short: string } {
  const read = request as ReadRequest
  if ('sync' in read) return { answer: { type: 'DONE' }, short: '' }
  if ('getChildren' in read) {
    const children = childrenOf(znodes, read.getChildren, reader)
    return { answer: { type: 'CHILDREN', children }, short: children.join() }
  }
  const znode = seen(find(znodes, read.getData, reader), reader)
  return {
    answer: { type: 'ZNODE', znode },
    short: znode === null ? '' : `${znode.created}.${znode.version}`,
  }
}

/** Whether a session owns the znode that no client uses any more. */
export const isAbandoned = ({ isEphemeral, client, isFormer }: Znode): boolean =>
  isEphemeral && (client === null || isFormer)

/** The world after a write. Each server may now be behind by one more. */
const after = <Context>(world: RecipeWorld<Context>, znodes: Znodes): RecipeWorld<Context> => ({
  ...world,
  clients: world.clients.map((client) => ({ ...client, lag: client.lag + 1 })),
  znodes: [znodes, ...world.znodes],
})

const withoutOwn = <Context>(world: RecipeWorld<Context>, at: number): RecipeWorld<Context> =>
  after(
    world,
    world.znodes[0]!.filter((znode) => !isOwnedBy(znode, at)),
  )

/** The world when no notification of a deletion is on its way to a client. */
function noticed<Context>(world: RecipeWorld<Context>, at: number): RecipeWorld<Context> {
  const { isDeleted, ...client } = world.clients[at]!
  return isDeleted ? { ...world, clients: world.clients.with(at, client) } : world
}

const inNextSession = <Context>(world: RecipeWorld<Context>, at: number): RecipeWorld<Context> => ({
  ...world,
  znodes: world.znodes.map((each) =>
    each.map((znode) => (znode.client === at ? { ...znode, isFormer: true } : znode)),
  ),
})

/** The world when it no longer matters which znodes a client has created. Its session still owns the ephemeral ones. */
export const forgotten = <Context>(
  world: RecipeWorld<Context>,
  at: number,
  isNewProcess = false,
): RecipeWorld<Context> => ({
  ...world,
  znodes: world.znodes.map((each) =>
    each.map((znode) =>
      znode.client === at && (isNewProcess || !znode.isEphemeral)
        ? { ...znode, client: null, isFormer: false }
        : znode,
    ),
  ),
})
