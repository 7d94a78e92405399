/**
 * This machine describes the life of a local session, which either ends or becomes global before it owns a znode. It is
 * touched and renewed like any session (see `session-machine.ts`), but only by its own server. Once it reaches the state
 * `global`, it behaves like any other session. The empty actions are effects, which the caller recognizes by name and
 * performs. To "order" is to propose a transaction, to "welcome" is to accept a handshake, and to "own" is to create an
 * ephemeral znode.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path.
 */
import { setup } from 'xstate'

export interface LocalSessionContext {
  /** Whether a local session may be upgraded to a global one. It is the setting `localSessionsUpgradingEnabled`. */
  readonly mayBecomeGlobal: boolean
}

export type LocalSessionEvents =
  /** The session's client asks to create an ephemeral znode. */
  | { readonly type: 'ASK_TO_OWN' }
  /** The createSession transaction that makes the session global has taken effect. */
  | { readonly type: 'CREATED' }
  /** The client reconnects to the server that holds the session. */
  | { readonly type: 'RENEW_HERE' }
  /** The client reconnects to another server. */
  | { readonly type: 'RENEW_ELSEWHERE' }
  | { readonly type: 'CLOSE' }
  | { readonly type: 'OVERDUE' }
  /**
   * The session's server has lost its leader, or has stopped leading. `isCreationKept` says whether the next leader has the
   * session's createSession transaction.
   */
  | { readonly type: 'LEADER_LOST'; readonly isCreationKept: boolean }

const nothing = (): void => {}

export const localSessionMachine = setup({
  types: {
    context: {} as LocalSessionContext,
    events: {} as LocalSessionEvents,
    input: {} as LocalSessionContext,
  },
  guards: {
    mayBecomeGlobal: ({ context }) => context.mayBecomeGlobal,
    isCreationKept: ({ event }) => event.type === 'LEADER_LOST' && event.isCreationKept,
  },
  actions: {
    orderCreateSession: nothing,
    orderRequest: nothing,
    refuseToOwn: nothing,
    welcome: nothing,
    refuse: nothing,
    closeConnection: nothing,
  },
}).createMachine({
  id: 'localSession',
  description: 'A session that only one server knows',
  context: ({ input }) => input,
  initial: 'local',
  states: {
    local: {
      description: 'opened without a transaction',
      meta: { rule: 'SESSION-90' },
      on: {
        // A session must become global before it creates an ephemeral znode. A local session ends without a transaction, so
        // nothing would delete that znode.
        ASK_TO_OWN: [
          {
            guard: 'mayBecomeGlobal',
            target: 'becomingGlobal',
            actions: ['orderCreateSession', 'orderRequest'],
            description: 'the client creates an ephemeral znode, and upgrading is enabled',
            meta: { rule: 'SESSION-96', clause: 'a', way: 'normal' },
          },
          {
            actions: 'refuseToOwn',
            description: 'without upgrading, creating an ephemeral fails with EphemeralOnLocalSession',
            meta: { rule: 'SESSION-97', clause: 'a' },
          },
        ],
        RENEW_HERE: { actions: 'welcome', meta: { rule: 'SESSION-91' } },
        RENEW_ELSEWHERE: {
          actions: 'refuse',
          description: 'other servers refuse it as expired',
          meta: { rule: 'SESSION-92' },
        },
        CLOSE: {
          target: 'ended',
          actions: 'closeConnection',
          description: 'the client closes it',
          meta: { rule: 'SESSION-94' },
        },
        OVERDUE: {
          target: 'ended',
          actions: 'closeConnection',
          description: 'its own server expires it after the timeout',
          meta: { rule: 'SESSION-94', way: 'error' },
        },
        LEADER_LOST: {
          target: 'ended',
          actions: 'closeConnection',
          description: 'its server loses the leader, or stops leading',
          meta: { rule: 'SESSION-93', way: 'error' },
        },
      },
    },
    becomingGlobal: {
      description: 'its createSession is ordered, but not applied yet',
      on: {
        ASK_TO_OWN: { actions: 'orderRequest', meta: { rule: 'SESSION-98' } },
        RENEW_HERE: { actions: 'welcome', meta: { rule: 'SESSION-98' } },
        RENEW_ELSEWHERE: { actions: 'welcome', meta: { rule: 'SESSION-98' } },
        CLOSE: { actions: 'orderRequest', meta: { rule: 'SESSION-98' } },
        CREATED: {
          target: 'global',
          description: 'createSession is committed',
          meta: { rule: 'SESSION-96', clause: 'b', way: 'normal' },
        },
        LEADER_LOST: [
          {
            guard: 'isCreationKept',
            target: 'global',
            actions: 'closeConnection',
            description: 'the leader is lost, but createSession survives',
            meta: { rule: 'SESSION-98' },
          },
          {
            target: 'ended',
            actions: 'closeConnection',
            description: 'the leader is lost, and createSession with it',
            meta: { rule: 'SESSION-98', way: 'error' },
          },
        ],
      },
    },
    global: {
      description: 'like any other session; it never becomes local again',
      type: 'final',
      meta: { rule: 'SESSION-99' },
    },
    ended: { type: 'final' },
  },
})
