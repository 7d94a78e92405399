/**
 * The environment ("world") in which the model checker runs `client-machine.ts`: lost connections, expired sessions, and stale
 * servers (SERVICE-25). It is asynchronous: each step may take any time, which covers pauses of client, server and network.
 */
import { isEqual } from '../notation/is-equal.js'
import { isWithin } from '../notation/is-within.js'
import {
  type ClientContext,
  type ClientEvents,
  clientMachine,
  type ClientRequest,
  newClient,
} from './client-machine.js'

export interface Connection {
  /** The session that the server has welcomed: 0 before that, -1 for one that only a read-only server knows (SERVICE-83). */
  readonly session: number
  /** The last write that the server shows. Writes are numbered in their order, as by zxids. */
  readonly zxid: number
  /** The zxids of the answers that are on their way, in order. */
  readonly answers: readonly number[]
  /** Whether the server has taken a request. */
  readonly isUsed: boolean
  /** Whether the server has ended the session because the client asked for it. */
  readonly isClosed: boolean
  /** The requests without an answer, if the client has dropped some from its `sent`. */
  readonly unanswered?: readonly ClientRequest[]
}

export interface ClientWorld {
  /** The state of the client's machine. */
  readonly value: string
  readonly context: ClientContext
  /** How many requests the application has made. */
  readonly asked: number
  /** The requests whose writes have taken effect, in order. */
  readonly writes: readonly number[]
  readonly connection: Connection | null
  /** Writes of the session's lost connections that may still take effect. */
  readonly late: readonly number[]
  /** The sessions that still exist, although the client has given them up. */
  readonly abandoned: readonly number[]
  /** The session that exists at the service; 0 if none does. */
  readonly living: number
  /** The greatest zxid that the application has seen, and whether it saw a smaller one later. */
  readonly seen: number
  readonly wentBack: boolean
  /** Present if the client has reported the end of a session while it had none. */
  readonly hasEndedNothing?: true
  /** A request that the client has completed with another request's answer. */
  readonly misanswered?: number
}

export type ClientStep =
  | { readonly kind: 'ask'; readonly isWrite: boolean }
  | { readonly kind: 'cancel'; readonly number: number }
  /** The client opens a connection. */
  | { readonly kind: 'attempt' }
  /**
   * A server that shows this zxid takes the handshake. `other`: it opens another session instead of a refusal. `read-only`: it has no
   * quorum, and the client has asked it for a new session (CLIENT-71).
   */
  | { readonly kind: 'greet'; readonly zxid: number; readonly session: 'asked' | 'other' | 'read-only' }
  /** The server takes the next request. */
  | { readonly kind: 'serve'; readonly zxid: number }
  | {
      readonly kind:
        | 'serve late'
        | 'serve abandoned'
        | 'answer'
        | 'lose'
        | 'resume'
        | 'time out'
        | 'expire'
        | 'report'
        | 'refuse identity'
        | 'close'
    }

export const firstWorld: ClientWorld = {
  value: 'waiting',
  context: newClient,
  asked: 0,
  writes: [],
  connection: null,
  late: [],
  abandoned: [],
  living: 0,
  seen: 0,
  wentBack: false,
}

const opening: Connection = { session: 0, zxid: 0, answers: [], isUsed: false, isClosed: false }

/** The requests of the connection whose answers have yet to arrive. */
export const unanswered = ({ context, connection }: ClientWorld): readonly ClientRequest[] =>
  connection === null ? [] : (connection.unanswered ?? context.sent)

/** The requests that the server has yet to take. */
const underway = (world: ClientWorld): readonly ClientRequest[] =>
  unanswered(world).slice(world.connection?.answers.length)

/** Whether the client's machine handles an event in its current state. */
type Handles = (event: ClientEvents) => boolean

/** The steps that a world allows, without a limit on requests. @param handles by default, the spec's machine decides */
export function stepsOf(
  world: ClientWorld,
  handles: Handles = (event) => clientMachine.resolveState(world).can(event),
): readonly ClientStep[] {
  const { value, context, connection, late, abandoned, living } = world
  const steps: ClientStep[] = late.length > 0 ? [{ kind: 'serve late' }] : []
  if (abandoned.length > 0) steps.push({ kind: 'serve abandoned' })
  if (value === 'closed') return steps
  steps.push({ kind: 'ask', isWrite: true }, { kind: 'ask', isWrite: false })
  // The application can't tell whether its request was sent.
  const pending = context.sent.filter(({ number }) => context.outcomes[number] === undefined)
  for (const { number } of [...pending, ...context.waiting]) steps.push({ kind: 'cancel', number })
  if (handles({ type: 'CLOSE' })) steps.push({ kind: 'close' })
  if (handles({ type: 'ATTEMPT' })) steps.push({ kind: 'attempt' })
  // CLIENT-85: the timeout is taken to be longer than a write is in flight. The session itself may still exist.
  const isWriting = late.length > 0 || underway(world).some(({ isWrite }) => isWrite)
  if (!isWriting && handles({ type: 'TIMED_OUT' })) steps.push({ kind: 'time out' })
  if (handles({ type: 'REPORTED' })) steps.push({ kind: 'report' })
  if (handles({ type: 'RESUMED' })) steps.push({ kind: 'resume' })
  if (living !== 0) steps.push({ kind: 'expire' })
  return connection === null ? steps : [...steps, { kind: 'lose' }, ...stepsOn(connection, world, handles)]
}

function stepsOn(connection: Connection, world: ClientWorld, handles: Handles): readonly ClientStep[] {
  const { context, writes, living } = world
  const zxidsFrom = (first: number): readonly number[] =>
    Array.from({ length: writes.length + 1 - first }, (_, at) => first + at)
  if (connection.session === 0) {
    const isOver = context.session !== 0 && context.session !== living
    const sessions = isOver ? (['asked', 'read-only', 'other'] as const) : (['asked', 'read-only'] as const)
    return zxidsFrom(0).flatMap((zxid) =>
      sessions.map((session) => ({ kind: 'greet', zxid, session }) as const),
    )
  }
  const steps: ClientStep[] = []
  if (connection.answers.length > 0 || connection.isClosed) steps.push({ kind: 'answer' })
  if (!connection.isUsed) steps.push({ kind: 'refuse identity' })
  // A server answers nothing in a session that has ended.
  if (connection.session !== living && connection.session !== -1) return steps
  const [next] = underway(world)
  if (next === undefined)
    return handles({ type: 'ENDED' }) ? [...steps, { kind: 'serve', zxid: connection.zxid }] : steps
  const shown = next.isWrite ? [writes.length + 1] : zxidsFrom(connection.zxid)
  return [...steps, ...shown.map((zxid) => ({ kind: 'serve', zxid }) as const)]
}

/** Only the difference between sessions matters, so their numbers return: 1 and 2 in turn, unless the client has given one up that exists. */
function newSession({ context, living }: ClientWorld): number {
  const session = 3 - Math.max(context.session, context.relied, 1)
  return session === living ? 3 - session : session
}

/** A transition of the client's machine: its target, and the names of its actions. */
export interface Reaction extends Pick<ClientWorld, 'value' | 'context'> {
  readonly actions: readonly string[]
}

/** The world after the client has handled an event of {@link serve}. @param handles in the client's new state */
export function react(
  world: ClientWorld,
  { type }: ClientEvents,
  { value, context, actions }: Reaction,
  handles: Handles,
): ClientWorld {
  const expires = isWithin(value, 'expired') && !isWithin(world.value, 'expired')
  const reportsEnd = expires || (type === 'TIMED_OUT' && actions.includes('reportEnd'))
  const hadNoSession = world.context.session === 0 && world.context.relied === 0
  const others = type === 'ANSWER' ? without(world.context.sent, unanswered(world).slice(0, 1)) : []
  const wrong = others.find(
    ({ number }) => context.outcomes[number] === 'answered' && world.context.outcomes[number] === undefined,
  )
  const client = {
    value,
    context,
    ...(reportsEnd && hadNoSession && { hasEndedNothing: true as const }),
    ...(wrong && { misanswered: wrong.number }),
  }
  if (world.connection === null || value === 'closed') return { ...world, ...client }
  // CLIENT-10: a client that leaves for another connection closes this one.
  const leaves =
    expires || (value !== world.value && !handles({ type: 'LOST' }) && handles({ type: 'ATTEMPT' }))
  if (leaves) return { ...serve(world, { kind: 'lose' }).world, ...client }
  // A request stays on the connection even if the client forgets it.
  const { unanswered: known, ...connection } = world.connection
  const earlier = unanswered(world).slice(type === 'ANSWER' ? 1 : 0)
  const all = [...earlier, ...without(context.sent, world.context.sent)]
  const differs =
    known === undefined
      ? type !== 'ATTEMPT' && type !== 'WELCOME' && without(earlier, context.sent).length > 0
      : !isEqual(all, context.sent)
  return { ...world, ...client, connection: differs ? { ...connection, unanswered: all } : connection }
}

const without = (requests: readonly ClientRequest[], others: readonly ClientRequest[]) =>
  requests.filter(({ number }) => others.every((other) => other.number !== number))

/** What a step does at the service, and the event that it is for the client; null if the client doesn't notice. */
export function serve(
  world: ClientWorld,
  step: ClientStep,
): { readonly world: ClientWorld; readonly event: ClientEvents | null } {
  const { context, connection, writes, late, living } = world
  switch (step.kind) {
    case 'ask': {
      const asked = world.asked + 1
      const request = { number: asked, isWrite: step.isWrite }
      return { world: { ...world, asked }, event: { type: 'ASK', request } }
    }
    case 'cancel':
      return { world, event: { type: 'CANCEL', number: step.number } }
    case 'attempt':
      return { world: { ...world, connection: opening }, event: { type: 'ATTEMPT' } }
    case 'report':
      return { world, event: { type: 'REPORTED' } }
    case 'close':
      return { world, event: { type: 'CLOSE' } }
    case 'expire':
      // SESSION-35: its requests are dropped.
      return { world: { ...world, living: 0, late: [] }, event: null }
    case 'greet': {
      const closed = { ...world, connection: null }
      // SESSION-47: the server closes the connection, so that the client sees no older state.
      if (step.zxid < context.zxid) return { world: closed, event: { type: 'LOST' } }
      if (step.session === 'read-only') {
        const welcomed = { ...opening, session: -1, zxid: step.zxid }
        return {
          world: { ...world, connection: welcomed },
          event: { type: 'WELCOME', session: 3, isReadOnly: true },
        }
      }
      const isLiving = context.session !== 0 && context.session === living
      if (context.session !== 0 && !isLiving && step.session === 'asked')
        return { world: closed, event: { type: 'REFUSED' } }
      const session = isLiving ? living : newSession(world)
      const welcomed = { ...opening, session, zxid: step.zxid }
      const sessions = isLiving ? {} : { living: session, late: [], abandoned: [...world.abandoned, ...late] }
      return {
        world: { ...world, ...sessions, connection: welcomed },
        event: { type: 'WELCOME', session, isReadOnly: false },
      }
    }
    case 'serve': {
      const [request] = underway(world)
      if (request === undefined) {
        const closed = { ...connection!, isClosed: true }
        return { world: { ...world, living: 0, late: [], connection: closed }, event: null }
      }
      const answers = [...connection!.answers, step.zxid]
      const served = { ...world, connection: { ...connection!, zxid: step.zxid, answers, isUsed: true } }
      // SERVICE-55: no earlier request of this session takes effect after a write of this connection.
      const written = { late: [], writes: [...writes, request.number] }
      return { world: request.isWrite ? { ...served, ...written } : served, event: null }
    }
    case 'serve late': {
      const [number, ...others] = late as [number, ...number[]]
      return { world: { ...world, late: others, writes: [...writes, number] }, event: null }
    }
    case 'serve abandoned': {
      const [number, ...others] = world.abandoned as [number, ...number[]]
      return { world: { ...world, abandoned: others, writes: [...writes, number] }, event: null }
    }
    case 'answer': {
      const [zxid, ...answers] = connection!.answers
      if (zxid === undefined) return { world: { ...world, connection: null }, event: { type: 'ENDED' } }
      const [seen, wentBack] = [Math.max(zxid, world.seen), world.wentBack || zxid < world.seen]
      return {
        world: { ...world, seen, wentBack, connection: { ...connection!, answers } },
        event: { type: 'ANSWER', zxid },
      }
    }
    case 'lose': {
      const left = underway(world).flatMap(({ number, isWrite }) => (isWrite ? [number] : []))
      return {
        world: { ...world, connection: null, late: living === 0 ? [] : [...late, ...left] },
        event: { type: 'LOST' },
      }
    }
    case 'time out':
      return { world: { ...world, connection: null }, event: { type: 'TIMED_OUT' } }
    case 'resume':
      return { world, event: { type: 'RESUMED' } }
    case 'refuse identity':
      return { world: { ...world, connection: null }, event: { type: 'IDENTITY_REFUSED' } }
  }
}
