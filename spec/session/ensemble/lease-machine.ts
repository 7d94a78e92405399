/**
 * How a client that holds a lock renews its lease: the time for which it may assume that its session is alive.
 * There are two modes:
 *
 * - With `trustsAnyAnswer`, the answer to a ping renews the lease, as in Apache's client. That is unsafe: a follower that is cut
 *   off still answers pings, while the leader expires the session.
 * - Without it, a renewal is a `sync` and then a write. The write commits only under a leader that has a quorum.
 *
 * A write alone is not enough, because a forwarded write doesn't restart the session's timeout at the leader. The follower's
 * report does: the list of active sessions with which it answers the leader's PING, every half tick. The sync makes the write
 * travel behind such a report, since packets between two servers stay in order (CLIENT-52):
 *
 * 1. The client gets the answer to some request R. So its follower has marked the session as active, however late R arrived.
 * 2. A quarter of the timeout after that answer, the client sends the sync. The leader has sent a PING in between.
 * 3. The sync's answer reaches the follower behind that PING. So the follower has already sent its report of R.
 * 4. The client sends the write, which reaches the leader behind the report.
 * 5. The write succeeds. So the session was alive when the report arrived, and lasts at least a whole timeout from R's sending.
 *
 * The machine makes one renewal at a time. A client may overlap them, since none relies on another.
 *
 * Times are in half ticks. The `send…` actions are empty: `lease-step.ts` performs them by name.
 *
 * In `meta`, `rule` names a rule of the spec's README. `way` tells the diagrams whether a transition is on the normal path
 * or an error path. `when` makes a guard of a function of (context, event), and `does` an action that updates the context
 * with its result.
 */
import { assign, setup } from 'xstate'
import { named } from '../../notation/named.js'

export interface LeaseInput {
  readonly timeout: number
  /** If true, any response renews the lease (CLIENT-22). If false, only a response that needed a quorum does (CLIENT-51). */
  readonly trustsAnyAnswer: boolean
  /** The holder stops when it loses its connection, as Curator's leaders do. */
  readonly stopsOnDisconnect: boolean
}

export interface LeaseContext extends LeaseInput {
  /** The time until the lease ends. */
  readonly left: number
  /**
   * The value that `left` gets if the renewal in flight succeeds. It counts down while the client waits, because otherwise a
   * late response would extend the lease too far.
   */
  readonly promised: number
  /** The time since the last handshake, ping or sync. */
  readonly quiet: number
  /** The time since the client sent R, the newest handshake or request whose response it has waited for. */
  readonly age: number
  /**
   * The time until the leader has certainly asked the follower for a report that covers the request R (see `age`). The
   * countdown starts when R's response arrives.
   */
  readonly reportIn: number
  /** Whether the application holds a lock, or waits for its lease. */
  readonly isHeld: boolean
}

export interface LeaseEvent {
  /** `WELCOME`: the server accepts the handshake. `KEEP_ALIVE`: the ping timer fires. `ANSWER`: the awaited reply arrives. */
  readonly type:
    | 'CONNECT'
    | 'WELCOME'
    | 'KEEP_ALIVE'
    | 'ANSWER'
    | 'DISCONNECT'
    | 'HALF_TICK'
    | 'ACQUIRE'
    | 'RELEASE'
}

const nothing = (): void => {}
const { when, does } = named<LeaseContext, LeaseEvent>()

/** The result is rounded up, so that the model never pings more often than a real client, and never has a shorter lease. */
const thirds = (count: number, timeout: number): number => Math.ceil((count * timeout) / 3)

/** The client keeps pinging while it waits for an answer. */
const whileWaiting = {
  KEEP_ALIVE: { guard: 'isDue', actions: ['noteRequest', 'sendPing'], meta: { rule: 'CLIENT-20' } },
} as const

export const leaseMachine = setup({
  types: { context: {} as LeaseContext, events: {} as LeaseEvent, input: {} as LeaseInput },
  guards: {
    isDue: when(({ quiet, timeout }) => quiet >= thirds(1, timeout)),
    isHeld: when(({ isHeld }) => isHeld),
    isReleased: when(({ isHeld }) => !isHeld),
    mayRenew: when(({ isHeld, reportIn }) => isHeld && reportIn === 0),
    trustsAnyAnswer: when(({ trustsAnyAnswer }) => trustsAnyAnswer),
    stopsOnDisconnect: when(({ stopsOnDisconnect }) => stopsOnDisconnect),
  },
  actions: {
    countDown: does(({ left, promised, quiet, age, reportIn, timeout }) => ({
      left: Math.max(0, left - 1),
      promised: Math.max(0, promised - 1),
      quiet: Math.min(timeout, quiet + 1),
      age: Math.min(timeout, age + 1),
      reportIn: Math.max(0, reportIn - 1),
    })),
    // Sets the lease that a successful renewal will give, counted from now. With `trustsAnyAnswer`, that is two thirds of the
    // timeout, as in Apache's client. The last third is a safety margin, because the response to a ping doesn't show what the
    // leader knows. Without that option, only a handshake runs this action, and it gives the entire timeout.
    countFromNow: does(({ timeout, trustsAnyAnswer }) => ({
      promised: trustsAnyAnswer ? thirds(2, timeout) : timeout,
    })),
    // A renewal by a sync and a write gives the entire timeout, counted from the sending of the previous request (R above),
    // because the two responses show that the leader knows of that request.
    countFromLastRequest: does(({ timeout, age }) => ({ promised: timeout - age })),
    startAge: assign({ age: 0, reportIn: 0 }),
    // Rounded down, so that the wait is never longer than the real one.
    awaitReport: does(({ timeout }) => ({ reportIn: Math.floor(timeout / 4) })),
    acquire: assign({ isHeld: true }),
    release: assign({ isHeld: false }),
    dropPromise: assign({ promised: 0 }),
    noteRequest: assign({ quiet: 0 }),
    renew: does(({ left, promised }) => ({ left: Math.max(left, promised), promised: 0 })),
    // Sets `age` to its maximum, so that no request of the lost connection can extend the lease.
    abandonRenewal: does(({ timeout }) => ({ promised: 0, quiet: timeout, age: timeout, reportIn: 0 })),
    endLease: assign({ left: 0 }),
    sendPing: nothing,
    sendSync: nothing,
    sendWrite: nothing,
  },
}).createMachine({
  id: 'lease',
  description: 'How the holder of a lock renews its lease',
  context: ({ input }) => ({
    ...input,
    left: 0,
    promised: 0,
    quiet: input.timeout,
    age: input.timeout,
    reportIn: 0,
    isHeld: true,
  }),
  initial: 'disconnected',
  on: {
    HALF_TICK: { actions: 'countDown', meta: { rule: 'CLIENT-23' } },
    DISCONNECT: [
      {
        guard: 'stopsOnDisconnect',
        target: '.disconnected',
        actions: ['abandonRenewal', 'endLease'],
        description: 'the connection is lost; a cautious holder stops',
        meta: { rule: 'CLIENT-24', way: 'error' },
      },
      {
        target: '.disconnected',
        actions: 'abandonRenewal',
        description: 'the connection is lost; the lease runs on',
        meta: { rule: 'CLIENT-53', way: 'error' },
      },
    ],
  },
  states: {
    disconnected: {
      on: {
        CONNECT: {
          target: 'connecting',
          actions: ['countFromNow', 'noteRequest'],
          description: 'it sends a handshake',
          meta: { rule: 'CLIENT-22' },
        },
      },
    },
    connecting: {
      entry: 'startAge',
      on: {
        WELCOME: [
          {
            guard: 'trustsAnyAnswer',
            target: 'idle',
            actions: 'renew',
            description: 'it trusts any answer: the lease is renewed',
            meta: { rule: 'CLIENT-22' },
          },
          // No sync is needed: the leader itself has validated the handshake, and restarted the timeout then (SESSION-54).
          // The write only has to show that this leader has a quorum.
          {
            guard: 'isHeld',
            target: 'writing',
            actions: 'sendWrite',
            description: 'it is welcomed, and sends a write',
            meta: { rule: 'CLIENT-53' },
          },
          {
            target: 'idle',
            actions: 'dropPromise',
            description: 'it holds nothing',
            meta: { rule: 'CLIENT-51' },
          },
        ],
      },
    },
    idle: {
      entry: 'awaitReport',
      on: {
        ACQUIRE: { guard: 'isReleased', actions: 'acquire', meta: { rule: 'CLIENT-51' } },
        RELEASE: { guard: 'isHeld', actions: 'release', meta: { rule: 'CLIENT-51' } },
        KEEP_ALIVE: {
          guard: 'isDue',
          target: 'renewing',
          description: 'a third of the timeout has passed',
          meta: { rule: 'CLIENT-20' },
        },
      },
    },
    renewing: {
      always: [
        {
          guard: 'trustsAnyAnswer',
          target: 'pinging',
          actions: ['countFromNow', 'noteRequest', 'sendPing'],
          description: 'it trusts any answer, and pings',
          meta: { rule: 'CLIENT-22' },
        },
        {
          guard: 'mayRenew',
          target: 'syncing',
          actions: ['countFromLastRequest', 'noteRequest', 'sendSync'],
          description: 'an answer is a quarter of the timeout old: it sends a sync',
          meta: { rule: 'CLIENT-52' },
        },
        {
          target: 'touching',
          actions: ['noteRequest', 'sendPing'],
          description: 'it only pings',
          meta: { rule: 'CLIENT-20' },
        },
      ],
    },
    touching: {
      description: 'the answer renews nothing, but a later renewal can count from this ping',
      entry: 'startAge',
      on: {
        ANSWER: { target: 'idle', description: 'the ping is answered', meta: { rule: 'CLIENT-52' } },
        ...whileWaiting,
      },
    },
    pinging: {
      description: 'a server that is cut off answers too',
      on: {
        ANSWER: {
          target: 'idle',
          actions: 'renew',
          description: 'the lease is renewed',
          meta: { rule: 'CLIENT-22' },
        },
        ...whileWaiting,
      },
    },
    syncing: {
      entry: 'startAge',
      description: 'the answer shows that the follower has reported the earlier requests',
      on: {
        ANSWER: {
          target: 'writing',
          actions: 'sendWrite',
          description: 'it sends a write',
          meta: { rule: 'CLIENT-52' },
        },
        ...whileWaiting,
      },
    },
    writing: {
      entry: 'startAge',
      description: 'the answer shows that a leader with a quorum has got that report in time',
      on: {
        ANSWER: {
          target: 'idle',
          actions: 'renew',
          description: 'the lease is renewed',
          meta: { rule: 'CLIENT-51' },
        },
        ...whileWaiting,
      },
    },
  },
})
