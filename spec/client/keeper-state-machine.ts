/**
 * The states of `client-machine.ts` as an application sees them, under the names of Apache's `KeeperState`. A test compares the
 * two machines in every reachable state.
 */
import { setup } from 'xstate'

export type KeeperStateEvent =
  /** The answer to the handshake. */
  | { readonly type: 'WELCOME'; readonly isReadOnly: boolean }
  /** The answer to the handshake shows that the session has ended: a refusal, or a welcome with another session. */
  | { readonly type: 'SESSION_ENDED' }
  /** The client gives up the session by its own clock. */
  | { readonly type: 'TIMED_OUT' }
  /** The client, or its application, asks for a new session. */
  | { readonly type: 'NEW_SESSION' }
  /** A connection or an attempt has ended, or was given up. */
  | { readonly type: 'LOST' }
  | { readonly type: 'IDENTITY_REFUSED' }
  | { readonly type: 'CLOSE' }

const IDENTITY_REFUSED = {
  target: 'AuthFailed',
  description: 'the server refuses its auth request or its SASL credentials',
  meta: { rule: ['CLIENT-18', 'CLIENT-19'], way: 'error' },
} as const

export const keeperStateMachine = setup({
  types: { events: {} as KeeperStateEvent },
  guards: { isOnlyForReads: ({ event }) => event.type === 'WELCOME' && event.isReadOnly },
}).createMachine({
  id: 'keeperState',
  description: 'A session, as its client sees it',
  initial: 'Disconnected',
  on: {
    CLOSE: {
      target: '.Closed',
      description: 'the application closes the client',
      meta: { rule: 'CLIENT-50' },
    },
  },
  states: {
    Disconnected: {
      description:
        'it tries one server after another, and those behind its last zxid turn it away; its session may be alive or not',
      on: {
        WELCOME: [
          {
            guard: 'isOnlyForReads',
            target: 'ConnectedReadOnly',
            description: 'a server without a quorum accepts it, if the application allows that',
            meta: { rule: 'CLIENT-70' },
          },
          {
            target: 'SyncConnected',
            description: 'a server opens its session, or renews it before it has expired',
            meta: { rule: 'CLIENT-14', way: 'normal' },
          },
        ],
        SESSION_ENDED: {
          target: 'Expired',
          description: 'it reaches a server, which reports that the session has expired',
          meta: { rule: ['CLIENT-15', 'CLIENT-16'], way: 'error' },
        },
        TIMED_OUT: {
          target: 'Expired',
          description: 'some libraries give up after a whole timeout of silence',
          meta: { rule: 'CLIENT-85', clause: 'a', way: 'error' },
        },
        LOST: {
          description: 'while no server answers it can stay Disconnected, even after its session has expired',
          meta: { rule: 'CLIENT-16' },
        },
      },
    },
    SyncConnected: {
      description: 'requests are served; when idle, it pings after a third of the timeout',
      on: {
        LOST: {
          target: 'Disconnected',
          description: 'the connection breaks, or the server is silent for two thirds of the timeout',
          meta: { rule: 'CLIENT-21', way: 'error' },
        },
        IDENTITY_REFUSED,
      },
    },
    ConnectedReadOnly: {
      description: 'only reads are served',
      on: {
        LOST: {
          target: 'Disconnected',
          description: 'the connection breaks, or it finds a server with a quorum',
          meta: { rule: ['CLIENT-21', 'CLIENT-73'] },
        },
        IDENTITY_REFUSED,
      },
    },
    Expired: {
      description:
        'the client never uses this session again; its ephemeral znodes go when the servers end it',
      on: {
        NEW_SESSION: {
          target: 'Disconnected',
          description: 'the library or the application starts a new session',
          meta: { rule: 'CLIENT-16' },
        },
      },
    },
    AuthFailed: {
      type: 'final',
      description: 'the client stops, and waiting requests fail; the session is left to expire',
    },
    Closed: { type: 'final', description: 'the session ends at once if connected, else by its timeout' },
  },
})
