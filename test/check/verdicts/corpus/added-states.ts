/** Changes that depend on what a model tells its machines: events in added states, and durations. */
import type { sessionMachine } from '../../../../spec/session/session-machine.js'
import { add, chain, patch, provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'

const pausing = (on: object) => ({
  election: chain(
    add({ states: { looking: { states: { pausing: { on: { NOTIFICATION: {}, ...on } } } } } }),
    patch({ states: { stopped: { on: { START: { target: 'looking.pausing' } } } } }),
  ),
})

export const addedStates: readonly Case[] = [
  ...['election', 'composed'].map((model): Case => ({
    change: `a server of ${model} counts no votes before its first timeout`,
    why: 'the others repeat their votes',
    model,
    bounds: { servers: 2, rounds: 2, crashes: 0 },
    machines: pausing({ RESEND: { target: 'counting', actions: 'tellAll' } }),
    verdict: 'holds',
  })),
  {
    change: 'a server also settles while it collects votes',
    why: 'it has no quorum then',
    model: 'election',
    bounds: { servers: 2 },
    machines: {
      election: add({
        states: {
          looking: { states: { collecting: { on: { SETTLE: { target: 'decided', actions: 'settle' } } } } },
        },
      }),
    },
    verdict: 'violated',
  },
  {
    change: 'a leader that may resign has an inner state',
    why: 'it still leads',
    model: 'resignation',
    bounds: {},
    machines: { resignation: add({ states: { leading: { initial: 'fresh', states: { fresh: {} } } } }) },
    verdict: 'holds',
  },
  {
    change: 'a client backs off after a failed handshake',
    why: 'it tries again from there',
    model: 'client',
    bounds: { requests: 1 },
    machines: {
      client: chain(
        add({ states: { backingOff: { on: { ATTEMPT: { target: 'greeting', actions: 'greet' } } } } }),
        patch({ states: { greeting: { on: { LOST: { target: 'backingOff' } } } } }),
      ),
    },
    verdict: 'holds',
  },
  {
    change: 'a client silently forgets its session when a handshake times out',
    why: 'its application relies on the old session',
    model: 'client',
    bounds: { requests: 1 },
    machines: {
      client: add({
        states: { greeting: { on: { TIMED_OUT: { target: 'waiting', actions: 'forgetSession' } } } },
      }),
    },
    verdict: 'violated',
    rule: 'CLIENT-64',
  },
  {
    change: 'a restoration is prepared in a state of its own',
    why: 'the leader replaces its data one step later',
    model: 'restoration',
    bounds: { servers: 2, crashes: 0 },
    machines: {
      restoration: chain(
        add({
          states: { prepared: { on: { LEADS: { target: 'replaced' }, SERVES: { target: 'unchanged' } } } },
        }),
        patch({ states: { requested: { on: { LEADS: { '#2': { target: 'prepared' } } } } } }),
      ),
    },
    verdict: 'holds',
  },
  {
    change: 'a session expires 500 ms after it is overdue',
    why: 'that is less than a tick',
    model: 'session',
    bounds: { sessions: 1 },
    machines: {
      session: provide<typeof sessionMachine>({
        guards: {
          isOverdue: ({ context, event }) =>
            event.type === 'CHECK_EXPIRY' && event.now >= context.expiresAt + 500,
        },
      }),
    },
    verdict: 'holds',
  },
]
