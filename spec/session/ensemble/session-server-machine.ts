/**
 * This machine describes how one server of an ensemble handles one session. The leader decides whether the session is alive
 * (see `session-machine.ts`). A follower asks the leader to revalidate a reconnecting client, and reports the client's
 * activity in its responses to PING. The empty actions are effects, which the caller recognizes by name and performs. `touch`
 * restarts the timeout, `welcome` accepts a handshake, and `orderWrite` proposes a transaction.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path. `when` turns a function of (context, event) into a guard, and `does` turns such a function into an
 * action that updates the context with its result.
 */
import { assign, setup } from 'xstate'
import { named } from '../../notation/named.js'
import type { Sid } from '../../quorum/quorum.js'

export interface SessionServerInput {
  readonly sid: Sid
  /** The longest tolerated silence, in half ticks. A half tick is the time between two PINGs. */
  readonly maxSilence: number
}

export interface SessionServerContext extends SessionServerInput {
  /** The number of half ticks since this server last heard from its leader or, if it leads, from a quorum. */
  readonly silence: number
  /**
   * On the leader, this is the only server from which the session's writes are accepted, or null if any may send them
   * (SESSION-50).
   */
  readonly owner: Sid | null
}

/** In these events, `isAlive` means that the leader knows the session and has not decided to end it. */
export type SessionServerEvent =
  | { readonly type: 'LEAD' | 'FOLLOW' | 'LEAVE' | 'PING' | 'REPORT' }
  | { readonly type: 'HALF_TICK'; readonly hearsQuorum: boolean }
  /** The client reconnects to this server. Only a leader knows `isAlive`. */
  | { readonly type: 'HANDSHAKE'; readonly isAlive: boolean }
  /** A request of the client. A ping counts as a read. */
  | { readonly type: 'REQUEST'; readonly kind: 'read' | 'sync' | 'write' }
  | { readonly type: 'CREATE'; readonly from: Sid }
  | { readonly type: 'REVALIDATE'; readonly from: Sid; readonly isAlive: boolean }
  | { readonly type: 'REVALIDATED'; readonly isAlive: boolean }
  | { readonly type: 'WRITE'; readonly from: Sid; readonly isAlive: boolean }

const nothing = (): void => {}
const { when, does } = named<SessionServerContext, SessionServerEvent>()

const leaving = { target: 'looking', actions: ['forget', 'closeConnections'] } as const

export const sessionServerMachine = setup({
  types: {
    context: {} as SessionServerContext,
    events: {} as SessionServerEvent,
    input: {} as SessionServerInput,
  },
  guards: {
    isRead: when<'REQUEST'>((_, { kind }) => kind === 'read'),
    isAlive: when<'HANDSHAKE' | 'REVALIDATE' | 'REVALIDATED'>((_, { isAlive }) => isAlive),
    hasExpired: when<'WRITE'>((_, { isAlive }) => !isAlive),
    hasMoved: when<'WRITE'>(({ owner }, { from }) => owner !== null && owner !== from),
    hearsQuorum: when<'HALF_TICK'>((_, { hearsQuorum }) => hearsQuorum),
    hasTimedOut: when(({ silence, maxSilence }) => silence >= maxSilence),
  },
  actions: {
    countSilence: does(({ silence }) => ({ silence: silence + 1 })),
    endSilence: assign({ silence: 0 }),
    forget: assign({ silence: 0, owner: null }),
    becomeOwner: does(({ sid }) => ({ owner: sid })),
    setOwner: does<'CREATE' | 'REVALIDATE'>((_, { from }) => ({ owner: from })),
    touch: nothing,
    restartTimeout: nothing,
    welcome: nothing,
    refuse: nothing,
    answer: nothing,
    closeConnections: nothing,
    askLeader: nothing,
    forward: nothing,
    report: nothing,
    confirm: nothing,
    deny: nothing,
    orderWrite: nothing,
    failExpired: nothing,
    failMoved: nothing,
  },
}).createMachine({
  id: 'sessionServer',
  description: 'A session across an ensemble: the part of one server',
  context: ({ input }) => ({ ...input, silence: 0, owner: null }),
  initial: 'looking',
  states: {
    looking: {
      description: 'it serves no client',
      on: {
        FOLLOW: {
          target: 'following',
          description: 'it joins a leader',
          meta: { rule: 'SESSION-53', way: 'normal' },
        },
        LEAD: {
          target: 'leading',
          actions: 'restartTimeout',
          description: "it leads, and restarts the session's timeout",
          meta: { rule: 'SESSION-72', way: 'normal' },
        },
      },
    },
    following: {
      description: 'it answers reads and pings by itself, also while it is cut off',
      initial: 'reported',
      states: {
        reported: { on: { PING: { actions: 'endSilence', meta: { rule: 'BROADCAST-59' } } } },
        touched: {
          description: "the leader doesn't know of the last request yet",
          on: {
            PING: {
              target: 'reported',
              actions: ['endSilence', 'report'],
              description: "the leader's PING: it reports the session",
              meta: { rule: 'SESSION-31', way: 'normal' },
            },
          },
        },
      },
      on: {
        REQUEST: [
          {
            guard: 'isRead',
            target: '.touched',
            actions: 'answer',
            description: 'it answers a read or a ping',
            meta: { rule: 'SESSION-25' },
          },
          {
            target: '.touched',
            actions: 'forward',
            description: 'it forwards a write or a sync',
            meta: { rule: 'SESSION-25' },
          },
        ],
        HANDSHAKE: { actions: 'askLeader', meta: { rule: 'SESSION-53' } },
        REVALIDATED: [
          {
            guard: 'isAlive',
            target: '.touched',
            actions: 'welcome',
            description: 'the leader confirms a reconnection',
            meta: { rule: 'SESSION-43' },
          },
          { actions: 'refuse', meta: { rule: 'SESSION-42' } },
        ],
        HALF_TICK: [
          {
            guard: 'hasTimedOut',
            ...leaving,
            description: 'the leader is silent for syncLimit ticks',
            meta: { rule: 'BROADCAST-60', way: 'error' },
          },
          { actions: 'countSilence', meta: { rule: 'BROADCAST-60' } },
        ],
        LEAVE: {
          ...leaving,
          description: 'it crashes, or loses its leader',
          meta: { rule: 'BROADCAST-60', way: 'error' },
        },
      },
    },
    leading: {
      description: "it keeps the session's deadline; a write that a follower forwards doesn't move it",
      on: {
        REQUEST: [
          { guard: 'isRead', actions: ['touch', 'answer'], meta: { rule: 'SESSION-25' } },
          // The leader forwards a write of its own client to itself, so that the write goes through the checks of WRITE
          // below.
          { actions: ['touch', 'forward'], meta: { rule: 'SESSION-25' } },
        ],
        // A follower's answer to PING lists the session as active.
        REPORT: { actions: 'touch', meta: { rule: 'SESSION-31' } },
        CREATE: { actions: 'setOwner', meta: { rule: 'SESSION-50' } },
        WRITE: [
          // The write is refused, because an ephemeral znode that was created after closeSession would never be deleted.
          { guard: 'hasExpired', actions: 'failExpired', meta: { rule: 'SESSION-51' } },
          // A late write from the client's previous server is refused, because it could take effect after newer writes.
          { guard: 'hasMoved', actions: 'failMoved', meta: { rule: 'SESSION-51' } },
          { actions: 'orderWrite', meta: { rule: 'SESSION-51' } },
        ],
        HANDSHAKE: [
          { guard: 'isAlive', actions: ['touch', 'becomeOwner', 'welcome'], meta: { rule: 'SESSION-54' } },
          { actions: 'refuse', meta: { rule: 'SESSION-42' } },
        ],
        REVALIDATE: [
          { guard: 'isAlive', actions: ['touch', 'setOwner', 'confirm'], meta: { rule: 'SESSION-54' } },
          { actions: 'deny', meta: { rule: 'SESSION-53' } },
        ],
        HALF_TICK: [
          { guard: 'hearsQuorum', actions: 'endSilence', meta: { rule: 'BROADCAST-62' } },
          {
            guard: 'hasTimedOut',
            ...leaving,
            description: 'no quorum answers for syncLimit ticks',
            meta: { rule: 'BROADCAST-62', way: 'error' },
          },
          { actions: 'countSilence', meta: { rule: 'BROADCAST-62' } },
        ],
        LEAVE: {
          ...leaving,
          description: 'it crashes, or is deposed',
          meta: { rule: 'BROADCAST-62', way: 'error' },
        },
      },
    },
  },
})
