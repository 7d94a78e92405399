/** The state machine of a ZooKeeper client library: connection, session and request queues. Effects on watches are only named actions. */
import { setup } from 'xstate'
import { named } from '../notation/named.js'

/** Requests are numbered in the order of the application's calls. */
export interface ClientRequest {
  readonly number: number
  readonly isWrite: boolean
}

/** A request's result for the application. `none`: it had no effect. `unknown`: it may have taken effect. */
export type Outcome = 'answered' | 'none' | 'unknown'

export interface ClientContext {
  /** The session that the next handshake asks for; 0 for a new one. */
  readonly session: number
  /** The session that the application relies on: until it is told of its end. */
  readonly relied: number
  /** The last zxid that the client has seen. */
  readonly zxid: number
  /** Requests that wait for a connection, and those that wait for their answer. */
  readonly waiting: readonly ClientRequest[]
  readonly sent: readonly ClientRequest[]
  /** By the request's number. */
  readonly outcomes: Readonly<Record<number, Outcome>>
}

export type ClientEvents =
  | { readonly type: 'ASK'; readonly request: ClientRequest }
  /** The application no longer waits for a request. */
  | { readonly type: 'CANCEL'; readonly number: number }
  /** It is time for the next attempt. */
  | { readonly type: 'ATTEMPT' }
  /** The answer to the handshake. */
  | { readonly type: 'WELCOME'; readonly session: number; readonly isReadOnly: boolean }
  | { readonly type: 'REFUSED' }
  /** The answer to the oldest request. */
  | { readonly type: 'ANSWER'; readonly zxid: number }
  /** The connection has ended, or was given up. */
  | { readonly type: 'LOST' }
  /** The client has received nothing for the whole timeout, and chooses to wait no longer. */
  | { readonly type: 'TIMED_OUT' }
  /** The process runs again: it was busy for long, or the machine slept. */
  | { readonly type: 'RESUMED' }
  /** Everyone who relied on the session knows that it has ended. */
  | { readonly type: 'REPORTED' }
  /** The application closes the client. */
  | { readonly type: 'CLOSE' }
  /** The server doesn't accept an identity of the client. It serves no request after that. */
  | { readonly type: 'IDENTITY_REFUSED' }
  /** The answer to closeSession. */
  | { readonly type: 'ENDED' }

export const newClient: ClientContext = {
  session: 0,
  relied: 0,
  zxid: 0,
  waiting: [],
  sent: [],
  outcomes: {},
}

const { when, does } = named<ClientContext, ClientEvents>()
const nothing = (): void => {}

const isWrite = (request: ClientRequest): boolean => request.isWrite
const isRead = (request: ClientRequest): boolean => !request.isWrite

/** The outcomes with those of more requests. */
const told = (
  outcomes: ClientContext['outcomes'],
  requests: readonly ClientRequest[],
  outcome: Outcome,
): ClientContext['outcomes'] => ({
  ...outcomes,
  ...Object.fromEntries(requests.map(({ number }) => [number, outcome])),
})

const identityRefused = {
  target: 'closed',
  actions: 'failAll',
  description: 'the server refuses its identity: AuthFailed',
  meta: { rule: ['CLIENT-18', 'CLIENT-19'], way: 'error' },
} as const

export const clientMachine = setup({
  types: { context: {} as ClientContext, events: {} as ClientEvents },
  guards: {
    hasSession: when(({ session }) => session !== 0),
    isOnlyForReads: when<'WELCOME'>((_, { isReadOnly }) => isReadOnly),
    isOwn: when<'WELCOME'>(({ session }, event) => session === 0 || session === event.session),
  },
  actions: {
    enqueue: does<'ASK'>(({ waiting }, { request }) => ({ waiting: [...waiting, request] })),
    withdraw: does<'CANCEL'>(({ waiting, outcomes }, { number }) => ({
      waiting: waiting.filter((request) => request.number !== number),
      outcomes: told(
        outcomes,
        waiting.filter((request) => request.number === number),
        'none',
      ),
    })),
    sendWaiting: does(({ waiting, sent }) => ({ waiting: [], sent: [...sent, ...waiting] })),
    sendReads: does(({ waiting, sent }) => ({
      waiting: waiting.filter(isWrite),
      sent: [...sent, ...waiting.filter(isRead)],
    })),
    takeAnswer: does<'ANSWER'>(({ sent, outcomes, ...context }, { zxid }) => ({
      zxid: Math.max(zxid, context.zxid),
      sent: sent.slice(1),
      outcomes: told(outcomes, sent.slice(0, 1), 'answered'),
    })),
    failWrites: does(({ waiting, sent, outcomes }) => ({
      waiting: [...sent.filter(isRead), ...waiting],
      sent: [],
      outcomes: told(outcomes, sent.filter(isWrite), 'unknown'),
    })),
    reportEnd: does(({ waiting, outcomes }) => ({
      relied: 0,
      waiting: waiting.filter(isRead),
      outcomes: told(outcomes, waiting.filter(isWrite), 'none'),
    })),
    forgetSession: does(() => ({ session: 0 })),
    takeSession: does<'WELCOME'>(({ relied }, { session }) => ({
      session,
      relied: relied === 0 ? session : relied,
    })),
    failAll: does(({ waiting, sent, outcomes }, { type }) => {
      const uncertain = type === 'IDENTITY_REFUSED' ? [] : sent.filter(isWrite)
      const withAll = told(outcomes, [...sent, ...waiting], 'none')
      return { waiting: [], sent: [], outcomes: told(withAll, uncertain, 'unknown') }
    }),
    greet: nothing,
    setWatches: nothing,
    closeSession: nothing,
    ping: nothing,
  },
}).createMachine({
  id: 'client',
  description: 'A client library: its connection and its requests',
  context: newClient,
  initial: 'waiting',
  on: {
    ASK: { actions: 'enqueue', meta: { rule: 'CLIENT-31' } },
    CANCEL: { actions: 'withdraw', meta: { rule: 'CLIENT-31' } },
  },
  states: {
    waiting: {
      description: 'no connection; requests wait',
      on: {
        ATTEMPT: {
          target: 'greeting',
          actions: 'greet',
          description: 'it connects to the next server',
          meta: { rule: ['CLIENT-10', 'CLIENT-13'], way: 'normal' },
        },
        TIMED_OUT: {
          guard: 'hasSession',
          target: 'expired',
          actions: 'reportEnd',
          description: 'it may give up the session after a whole timeout of silence',
          meta: { rule: ['CLIENT-85', 'CLIENT-34'], way: 'error' },
        },
        CLOSE: {
          target: 'closed',
          actions: 'failAll',
          description: 'the application closes the client',
          meta: { rule: 'CLIENT-50' },
        },
      },
    },
    greeting: {
      description: 'asks a server for its session',
      on: {
        WELCOME: [
          {
            guard: 'isOnlyForReads',
            target: 'readOnly',
            actions: ['setWatches', 'sendReads'],
            description: 'a server without a quorum accepts it',
            meta: { rule: ['CLIENT-70', 'CLIENT-72'] },
          },
          {
            guard: 'isOwn',
            target: 'connected',
            actions: ['takeSession', 'setWatches', 'sendWaiting'],
            description: 'the server opens or renews the session; watches are set again',
            meta: { rule: ['CLIENT-14', 'CLIENT-41', 'CLIENT-31', 'CLIENT-32'], way: 'normal' },
          },
          {
            target: 'connected',
            actions: ['reportEnd', 'takeSession', 'setWatches', 'sendWaiting'],
            description: 'the server answers with another session: the old one is reported as expired',
            meta: { rule: ['CLIENT-15', 'CLIENT-17'], way: 'error' },
          },
        ],
        REFUSED: {
          target: 'expired',
          actions: 'reportEnd',
          description: 'the server refuses the session: unsent writes fail with SessionExpired',
          meta: { rule: ['CLIENT-16', 'CLIENT-34'], way: 'error' },
        },
        LOST: {
          target: 'waiting',
          description: 'the attempt fails, or gets no answer in time',
          meta: { rule: ['CLIENT-11', 'CLIENT-12'], way: 'error' },
        },
        CLOSE: {
          target: 'closed',
          actions: 'failAll',
          description: 'the application closes the client',
          meta: { rule: 'CLIENT-50' },
        },
      },
    },
    connected: {
      description: 'sends requests, and gets their answers in order',
      on: {
        ASK: { actions: ['enqueue', 'sendWaiting'], meta: { rule: 'CLIENT-30' } },
        ANSWER: { actions: 'takeAnswer', meta: { rule: 'CLIENT-30' } },
        IDENTITY_REFUSED: identityRefused,
        LOST: {
          target: 'waiting',
          actions: 'failWrites',
          description:
            'the connection is lost: unanswered writes fail with ConnectionLoss, and may have taken effect',
          meta: { rule: ['CLIENT-21', 'CLIENT-32', 'CLIENT-33', 'CLIENT-35'], way: 'error' },
        },
        RESUMED: { actions: 'ping', meta: { rule: 'CLIENT-26' } },
        CLOSE: {
          target: 'closing',
          actions: 'closeSession',
          description: 'the application closes it: it asks the server to end the session',
          meta: { rule: 'CLIENT-50', way: 'normal' },
        },
      },
    },
    readOnly: {
      description: 'the server has no quorum: reads are sent, writes wait',
      on: {
        ASK: { actions: ['enqueue', 'sendReads'], meta: { rule: 'CLIENT-72' } },
        ANSWER: { actions: 'takeAnswer', meta: { rule: 'CLIENT-30' } },
        IDENTITY_REFUSED: identityRefused,
        LOST: {
          target: 'waiting',
          actions: 'failWrites',
          description: 'the connection is lost, or it finds a server with a quorum',
          meta: { rule: ['CLIENT-32', 'CLIENT-73'] },
        },
        RESUMED: { actions: 'ping', meta: { rule: 'CLIENT-26' } },
        CLOSE: {
          target: 'closed',
          actions: 'failAll',
          description: 'the application closes the client',
          meta: { rule: 'CLIENT-50' },
        },
      },
    },
    expired: {
      description: 'the session is over, and its ephemeral znodes go with it',
      on: {
        REPORTED: {
          target: 'waiting',
          actions: 'forgetSession',
          description: 'the application is notified; the client will ask for a new session',
          meta: { rule: 'CLIENT-17' },
        },
        CLOSE: {
          target: 'closed',
          actions: 'failAll',
          description: 'the application closes the client',
          meta: { rule: 'CLIENT-50' },
        },
      },
    },
    closing: {
      description: 'waits for the answer',
      on: {
        ANSWER: { actions: 'takeAnswer', meta: { rule: 'CLIENT-30' } },
        ENDED: {
          target: 'closed',
          actions: 'failAll',
          description: 'the server confirms the end of the session',
          meta: { rule: 'CLIENT-50', way: 'normal' },
        },
        IDENTITY_REFUSED: identityRefused,
        LOST: {
          target: 'closed',
          actions: 'failAll',
          description: 'the connection is lost first',
          meta: { rule: 'CLIENT-50', way: 'error' },
        },
      },
    },
    closed: { type: 'final' },
  },
})
