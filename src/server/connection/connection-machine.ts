/**
 * The state machine of a client's connection: a handshake or a four-letter word, then requests, then the end (SERVICE-10,
 * WIRE-90). Carries the handshake rules of `spec/session` and `spec/wire`.
 *
 * `ClientSessions` implements the guards and actions. Ordinary requests are no events of this machine.
 */
import { fromInput, setupHostMethods } from '../../core/machine/methods-of.js'

/** The guards and actions of the machine, for any of a server's connections. */
export interface ConnectionHost<Connection> {
  /** Whether this server is read-only, and the client doesn't accept that or has a global session. */
  needsQuorum(connection: Connection): boolean
  /** Whether the client has seen a later zxid than this server. */
  isClientAhead(connection: Connection): boolean
  asksForNewSession(connection: Connection): boolean
  /** Whether the client requests a new session, and gets a local one. */
  getsLocalSession(connection: Connection): boolean
  /** Whether the leader must confirm the client's session, whose password is right. */
  needsLeader(connection: Connection): boolean
  /** Whether the session that the client names exists, and its password is right. */
  canRenew(connection: Connection): boolean
  createSession(connection: Connection): void
  openLocalSession(connection: Connection): void
  askLeader(connection: Connection): void
  renewSession(connection: Connection): void
  /** Closes the connection that the session had until now. */
  closeEarlierConnection(connection: Connection): void
  sendSession(connection: Connection): void
  rejectSession(connection: Connection): void
  rejectAhead(connection: Connection): void
  rejectWithoutQuorum(connection: Connection): void
  answerWord(connection: Connection): void
  reportBadInput(connection: Connection): void
  reportLate(connection: Connection): void
  /** Whether the connection has requests in progress. */
  hasUnanswered(connection: Connection): boolean
  /** Closes the connection after its last reply. */
  end(connection: Connection): void
  /** Unbinds the connection from its session, and removes its watches. */
  detach(connection: Connection): void
}

export interface HostedConnection {
  readonly host: ConnectionHost<never>
}

export type ConnectionEvent =
  | { type: 'WORD' }
  /** The handshake has arrived. */
  | { type: 'CONNECT' }
  /** The new session's `createSession` is committed. */
  | { type: 'ESTABLISHED' }
  /** The leader has confirmed or denied the client's session. */
  | { type: 'ALIVE' }
  | { type: 'NOT_ALIVE' }
  | { type: 'BAD_INPUT' }
  /** No handshake has arrived in time. */
  | { type: 'LATE' }
  /** A request ends the connection, as a failed authentication does. Earlier requests are still answered. */
  | { type: 'FINISH' }
  /** A finishing connection has got its last reply. */
  | { type: 'ANSWERED' }
  /** Its session has ended, or another connection serves it now. */
  | { type: 'END' }
  /** The socket has closed. */
  | { type: 'LOST' }

// The input is a connection. Each guard or action calls its host's method of the same name.
export const connectionMachine = setupHostMethods<HostedConnection, ConnectionEvent>().createMachine({
  id: 'connection',
  initial: 'awaitingHandshake',
  context: fromInput,
  states: {
    awaitingHandshake: {
      on: {
        WORD: { target: 'closing', actions: ['answerWord', 'end'], meta: { rule: 'WIRE-17' } },
        // The first guard that holds decides (SESSION-40). A server that is behind must refuse before it looks for the session:
        // it may not have the session yet, and would report it as expired.
        CONNECT: [
          {
            guard: 'needsQuorum',
            target: 'closing',
            actions: ['rejectWithoutQuorum', 'end'],
            meta: { rule: ['SESSION-48', 'SESSION-49'] },
          },
          {
            guard: 'isClientAhead',
            target: 'closing',
            actions: ['rejectAhead', 'end'],
            meta: { rule: 'SESSION-47' },
          },
          {
            guard: 'getsLocalSession',
            target: 'connected',
            actions: ['openLocalSession', 'sendSession'],
            meta: { rule: ['SESSION-90', 'SERVICE-83'] },
          },
          {
            guard: 'asksForNewSession',
            target: 'establishing',
            actions: ['createSession'],
            meta: { rule: 'SESSION-16' },
          },
          {
            guard: 'needsLeader',
            target: 'revalidating',
            actions: ['closeEarlierConnection', 'askLeader'],
            meta: { rule: 'SESSION-53' },
          },
          {
            guard: 'canRenew',
            target: 'connected',
            actions: ['closeEarlierConnection', 'renewSession', 'sendSession'],
            meta: { rule: ['SESSION-43', 'SESSION-44'] },
          },
          {
            target: 'closing',
            actions: ['closeEarlierConnection', 'rejectSession', 'end'],
            meta: { rule: ['SESSION-41', 'SESSION-42'] },
          },
        ],
        BAD_INPUT: {
          target: 'closing',
          actions: ['reportBadInput', 'end'],
          meta: { rule: ['WIRE-16', 'WIRE-40'] },
        },
        LATE: { target: 'closing', actions: ['reportLate', 'end'], meta: { rule: 'WIRE-19' } },
        END: { target: 'closing', actions: ['end'] },
        LOST: { target: 'closed' },
      },
    },
    // The session's transaction is being logged. Requests wait until it is applied.
    establishing: {
      on: {
        ESTABLISHED: { target: 'connected', actions: ['sendSession'], meta: { rule: 'SESSION-17' } },
        BAD_INPUT: {
          target: 'closing',
          actions: ['reportBadInput', 'detach', 'end'],
          meta: { rule: ['WIRE-16', 'WIRE-40'] },
        },
        END: { target: 'closing', actions: ['detach', 'end'], meta: { rule: ['SESSION-34', 'SESSION-44'] } },
        LOST: { target: 'closed', actions: ['detach'], meta: { rule: ['SESSION-46', 'WATCHER-70'] } },
      },
    },
    // Requests wait until the leader has confirmed the session.
    revalidating: {
      on: {
        ALIVE: {
          target: 'connected',
          actions: ['renewSession', 'sendSession'],
          meta: { rule: 'SESSION-43' },
        },
        NOT_ALIVE: {
          target: 'closing',
          actions: ['detach', 'rejectSession', 'end'],
          meta: { rule: 'SESSION-42' },
        },
        END: { target: 'closing', actions: ['detach', 'end'], meta: { rule: ['SESSION-44', 'SESSION-53'] } },
        LOST: { target: 'closed', actions: ['detach'], meta: { rule: ['SESSION-46', 'WATCHER-70'] } },
      },
    },
    connected: {
      on: {
        FINISH: [
          {
            guard: 'hasUnanswered',
            target: 'finishing',
            meta: { rule: ['SERVICE-34', 'SERVICE-37', 'WIRE-58'] },
          },
          {
            target: 'closing',
            actions: ['detach', 'end'],
            meta: { rule: ['SERVICE-34', 'SERVICE-37', 'WIRE-58'] },
          },
        ],
        BAD_INPUT: [
          {
            guard: 'hasUnanswered',
            target: 'finishing',
            actions: ['reportBadInput'],
            meta: { rule: ['WIRE-16', 'WIRE-40'] },
          },
          {
            target: 'closing',
            actions: ['reportBadInput', 'detach', 'end'],
            meta: { rule: ['WIRE-16', 'WIRE-40'] },
          },
        ],
        END: { target: 'closing', actions: ['detach', 'end'], meta: { rule: ['SESSION-34', 'SESSION-44'] } },
        LOST: { target: 'closed', actions: ['detach'], meta: { rule: ['SESSION-46', 'WATCHER-70'] } },
      },
    },
    // Further requests are ignored, earlier ones still answered. Watches stay, because no reply may overtake an event (SERVICE-40).
    finishing: {
      on: {
        ANSWERED: {
          target: 'closing',
          actions: ['detach', 'end'],
          meta: { rule: ['SERVICE-12', 'WATCHER-70'] },
        },
        END: { target: 'closing', actions: ['detach', 'end'], meta: { rule: ['SESSION-44', 'WATCHER-70'] } },
        LOST: { target: 'closed', actions: ['detach'], meta: { rule: 'WATCHER-70' } },
      },
    },
    // The last replies are still sent.
    closing: {
      on: {
        LOST: { target: 'closed' },
      },
    },
    closed: { type: 'final' },
  },
})
