/**
 * BROADCAST-87: the state machine by which a leader with a slow disk resigns, and abstains from elections. In `server-machine.ts`
 * a server leaves its role in one step; here it must wait for its disk.
 */
import { setup } from 'xstate'
import { named } from '../../notation/named.js'

export interface ResignationContext {
  /** The number of voters in a quorum. */
  readonly quorum: number
}

export type ResignationEvent =
  | { readonly type: 'ELECTED'; readonly isLeader: boolean }
  /** The role ends: the leader or its quorum is lost. */
  | { readonly type: 'LEFT' }
  /** It has waited too long for its own disk. `ready` counts its followers for which no proposal waits. */
  | { readonly type: 'DISK_TIMEOUT'; readonly ready: number }
  /** It has waited for `initLimit` ticks, which can be hours. */
  | { readonly type: 'INIT_TIMEOUT' }
  /** Its disk has finished the writes of its last role. */
  | { readonly type: 'SETTLED' }

const { when } = named<ResignationContext, ResignationEvent>()

export const resignationMachine = setup({
  types: {
    context: {} as ResignationContext,
    events: {} as ResignationEvent,
    input: {} as ResignationContext,
  },
  guards: {
    isLeader: when<'ELECTED'>((_, { isLeader }) => isLeader),
    isReplaceable: when<'DISK_TIMEOUT'>(({ quorum }, { ready }) => ready >= quorum),
  },
}).createMachine({
  id: 'resignation',
  description: "A slow disk: zoospec's leader resigns, Apache's stays",
  context: ({ input }) => input,
  initial: 'looking',
  states: {
    looking: {
      description: 'it takes part in the election',
      on: {
        ELECTED: [
          {
            guard: 'isLeader',
            target: 'leading',
            description: 'it is elected',
            meta: { rule: 'ENSEMBLE-20', way: 'normal' },
          },
          {
            target: 'following',
            description: 'another server is elected',
            meta: { rule: 'ENSEMBLE-20', way: 'normal' },
          },
        ],
      },
    },
    leading: {
      description: 'however slow its disk is, it stays while the quorum needs it',
      on: {
        DISK_TIMEOUT: {
          guard: 'isReplaceable',
          target: 'abstaining',
          description: "it resigns: only its disk holds up a quorum of followers (Apache's leader stays)",
          meta: { rule: 'BROADCAST-87', way: 'error' },
        },
        LEFT: {
          target: 'settling',
          description: 'it has lost its quorum',
          meta: { rule: 'ENSEMBLE-22', way: 'error' },
        },
        INIT_TIMEOUT: {
          target: 'settling',
          description: 'it is not established in time',
          meta: { rule: 'BROADCAST-62', way: 'error' },
        },
      },
    },
    following: {
      description: 'it never resigns',
      on: {
        LEFT: {
          target: 'settling',
          description: 'it has lost its leader',
          meta: { rule: 'ENSEMBLE-22', way: 'error' },
        },
      },
    },
    settling: {
      description: 'it waits for its disk, and still names its last leader',
      on: {
        SETTLED: {
          target: 'looking',
          description: 'its disk has finished',
          meta: { rule: 'BROADCAST-63', way: 'normal' },
        },
        DISK_TIMEOUT: {
          target: 'abstaining',
          description: 'it has waited a tick',
          meta: { rule: 'BROADCAST-87', way: 'error' },
        },
      },
    },
    abstaining: {
      description: 'it waits for its disk, and sends no notifications',
      on: {
        SETTLED: {
          target: 'looking',
          description: 'its disk has finished',
          meta: { rule: 'BROADCAST-87', way: 'normal' },
        },
      },
    },
  },
})
