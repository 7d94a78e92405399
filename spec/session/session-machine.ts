/**
 * This machine describes the life of a session on its server, from its handshake to the transaction that ends it. The empty
 * actions are effects, which the service model recognizes by name and performs. For example, `welcome` accepts a handshake,
 * and `orderCloseSession` proposes the closing transaction.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path. `brief` is the transition's short label. `when` turns a function of (context, event) into a guard,
 * and `does` turns such a function into an action that updates the context with its result.
 */
import { assign, setup } from 'xstate'
import { named } from '../notation/named.js'
import type { Bytes, SessionId } from '../vocabulary/index.js'
import { isSamePassword, passwordOf } from './password.js'
import { endOfTick, negotiate, type SessionSettings } from './timeouts.js'

/** A client's connection, numbered by the caller. */
export type ConnectionId = number

/** The state of one session. Times in milliseconds. */
export interface SessionContext {
  readonly id: SessionId
  readonly settings: SessionSettings
  /**
   * The timeout that the last handshake negotiated (SESSION-26, SESSION-43). A new leader resets it to the timeout with which
   * the session was created (SESSION-72).
   */
  readonly timeOut: number
  /** The time at which the session becomes overdue, unless it is touched first. It is a multiple of tickTime (SESSION-30). */
  readonly expiresAt: number
  /** The client connection that the session is attached to, or null if there is none. */
  readonly connection: ConnectionId | null
}

/** The data with which a new session begins, when a client sends a handshake without a session id. */
export interface SessionInput {
  readonly id: SessionId
  readonly settings: SessionSettings
  /** The requested timeout. */
  readonly asked: number
  readonly connection: ConnectionId
  /**
   * The time at which the session's createSession gets its place in the order of writes. The timeout runs from then
   * (SESSION-27).
   */
  readonly now: number
}

export type SessionEvents =
  /** The createSession transaction has taken effect. */
  | { readonly type: 'CREATED' }
  /** The server has received a request from the session's client. */
  | { readonly type: 'TOUCH'; readonly now: number }
  /** The session's connection has ended. */
  | { readonly type: 'DISCONNECT'; readonly now: number }
  /** The client reconnects: a handshake on another connection has the session's id. */
  | {
      readonly type: 'RENEW'
      readonly passwd: Bytes
      readonly asked: number
      readonly connection: ConnectionId
      readonly now: number
    }
  /** The server checks for overdue sessions. */
  | { readonly type: 'CHECK_EXPIRY'; readonly now: number }
  /**
   * The leader has lost a learner, or gets no report from it. The session's client may have been attached to that learner
   * through `connection`. This event changes nothing, because the client may still move to another server.
   */
  | { readonly type: 'LEARNER_SILENT'; readonly connection: ConnectionId }
  /** A new leader begins to serve. Its history contains the session's createSession, with this timeout, but no closeSession. */
  | { readonly type: 'NEW_LEADER'; readonly timeOut: number; readonly now: number }
  /** The client asks to close the session. */
  | { readonly type: 'CLOSE' }
  /** The closeSession transaction has taken effect. */
  | { readonly type: 'ENDED' }

const nothing = (): void => {}
const { when, does } = named<SessionContext, SessionEvents>()

/**
 * Returns the session's fields after a handshake, which negotiates the timeout, restarts it, and attaches the session to a
 * connection.
 */
function shakeHands(
  { asked, connection, now }: Pick<SessionInput, 'asked' | 'connection' | 'now'>,
  settings: SessionSettings,
) {
  const timeOut = negotiate(asked, settings)
  return { timeOut, expiresAt: endOfTick(now + timeOut, settings.tickTime), connection }
}

/**
 * Builds the transitions that `attached` and `detached` share. TOUCH is among them, because a queued request can touch the
 * session after its connection has ended.
 * @param expiry the description of the expiry in diagrams
 */
const whileOpen = (expiry: string) =>
  ({
    TOUCH: { actions: 'touch', meta: { rule: 'SESSION-25', clause: 'a' } },
    CHECK_EXPIRY: {
      guard: 'isOverdue',
      target: 'closing',
      actions: 'orderCloseSession',
      description: expiry,
      meta: { rule: 'SESSION-31', clause: ['a', 'b'], way: 'error', brief: 'the timeout expires' },
    },
    LEARNER_SILENT: { meta: { rule: 'SESSION-55' } },
  }) as const

export const sessionMachine = setup({
  types: {
    context: {} as SessionContext,
    events: {} as SessionEvents,
    input: {} as SessionInput,
  },
  guards: {
    hasConnection: ({ context }) => context.connection !== null,
    passwordIsRight: when<'RENEW'>(({ id }, { passwd }) => isSamePassword(passwordOf(id), passwd)),
    isOverdue: when<'CHECK_EXPIRY'>(({ expiresAt }, { now }) => now >= expiresAt),
  },
  actions: {
    touch: does<'TOUCH'>(({ timeOut, settings }, { now }) => ({
      expiresAt: endOfTick(now + timeOut, settings.tickTime),
    })),
    // A new leader restarts the timeout, because it doesn't know when the session was last touched, and clients couldn't ping
    // during the election. Keeping the old deadline could expire the session of a live client.
    restartTimeout: does<'NEW_LEADER'>(({ settings }, { timeOut, now }) => ({
      timeOut,
      expiresAt: endOfTick(now + timeOut, settings.tickTime),
      connection: null,
    })),
    detach: assign(() => ({ connection: null })),
    takeOver: does<'RENEW'>(({ settings }, handshake) => shakeHands(handshake, settings)),
    welcome: nothing,
    refuse: nothing,
    closeEarlierConnection: nothing,
    orderCloseSession: nothing,
    deleteEphemerals: nothing,
    closeConnection: nothing,
  },
}).createMachine({
  id: 'session',
  description: 'A session, as the servers see it',
  context: ({ input }) => ({
    id: input.id,
    settings: input.settings,
    ...shakeHands(input, input.settings),
  }),
  initial: 'opening',
  states: {
    opening: {
      description: 'the server negotiates the timeout: 2 to 20 ticks, by default; a tick is usually 2 s',
      on: {
        CREATED: [
          {
            guard: 'hasConnection',
            target: 'attached',
            actions: 'welcome',
            description: 'createSession is committed; the client gets id, password and timeout',
            meta: { rule: 'SESSION-17', way: 'normal', brief: 'createSession commits' },
          },
          {
            target: 'detached',
            description: 'it is created, but the connection broke meanwhile',
            meta: { rule: 'SESSION-46' },
          },
        ],
        DISCONNECT: { actions: 'detach', meta: { rule: 'SESSION-46' } },
      },
    },
    attached: {
      description: 'reads, writes and pings restart the timeout; followers report them to the leader',
      on: {
        DISCONNECT: {
          target: 'detached',
          actions: 'detach',
          description: 'the connection breaks',
          meta: { rule: 'SESSION-46', brief: 'the connection breaks' },
        },
        RENEW: [
          {
            guard: 'passwordIsRight',
            actions: ['closeEarlierConnection', 'takeOver', 'welcome'],
            description: 'a reconnection moves it; on the same server, that closes the old connection',
            meta: { rule: 'SESSION-44', clause: 'a' },
          },
          {
            target: 'detached',
            actions: ['closeEarlierConnection', 'detach', 'refuse'],
            description: 'a wrong password on the same server: both connections are closed',
            meta: { rule: 'SESSION-41' },
          },
        ],
        ...whileOpen(
          'the leader hears nothing from the client for the whole timeout, and expires the session',
        ),
        CLOSE: {
          target: 'closing',
          actions: 'orderCloseSession',
          description: 'the client closes the session',
          meta: { rule: 'SESSION-60', way: 'normal', brief: 'the client closes it' },
        },
        NEW_LEADER: {
          target: 'detached',
          actions: 'restartTimeout',
          description: 'a new leader: the connection is lost, and the timeout restarts',
          meta: { rule: 'SESSION-72', clause: ['a', 'b'] },
        },
      },
    },
    detached: {
      description: 'no connection, but the session and its ephemeral znodes stay; the timeout keeps running',
      on: {
        RENEW: [
          {
            guard: 'passwordIsRight',
            target: 'attached',
            actions: ['takeOver', 'welcome'],
            description: 'the client reconnects in time, to any up-to-date server, with id and password',
            meta: { rule: 'SESSION-43', clause: 'a', brief: 'it reconnects in time' },
          },
          { actions: 'refuse', meta: { rule: 'SESSION-41' } },
        ],
        ...whileOpen('the timeout passes without a reconnection: the leader expires the session'),
        CLOSE: {
          target: 'closing',
          actions: 'orderCloseSession',
          description: 'the server serves a closeSession that was already waiting',
          meta: { rule: 'SESSION-64' },
        },
        NEW_LEADER: {
          actions: 'restartTimeout',
          description: 'a new leader restarts the timeout',
          meta: { rule: 'SESSION-72', clause: 'a' },
        },
      },
    },
    // The closeSession transaction is already proposed, so reconnections are refused. A client that could reconnect now would
    // rely on ephemeral znodes that are about to be deleted.
    closing: {
      description: 'its end is decided: no client can renew it',
      on: {
        DISCONNECT: { actions: 'detach', meta: { rule: 'SESSION-46' } },
        RENEW: {
          actions: ['closeEarlierConnection', 'detach', 'refuse'],
          meta: { rule: 'SESSION-42', clause: 'a' },
        },
        ENDED: {
          target: 'ended',
          actions: ['deleteEphemerals', 'closeConnection', 'detach'],
          description: 'closeSession is committed',
          meta: { rule: 'SESSION-33', clause: 'a', way: 'normal', brief: 'closeSession commits' },
        },
        NEW_LEADER: {
          target: 'detached',
          actions: 'restartTimeout',
          description: 'a new leader lacks the closeSession: the timeout restarts',
          meta: { rule: 'SESSION-72', clause: 'a' },
        },
      },
    },
    ended: {
      description: 'its ephemeral znodes are deleted, which fires watches; its connection is closed',
      on: {
        RENEW: {
          actions: 'refuse',
          description: 'a client that reconnects is refused, and so sees Expired',
          meta: { rule: 'SESSION-42', clause: 'a' },
        },
      },
    },
  },
})
