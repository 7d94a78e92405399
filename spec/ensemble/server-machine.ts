/**
 * The state machine of a server's lifecycle: down, looking, following or leading. It defines restarts, crashes and refused
 * connections. `ensemble-server.ts` composes it with the leader and follower machines of `spec/broadcast`.
 */
import { setup } from 'xstate'
import { close } from '../broadcast/effects.js'
import { named } from '../notation/named.js'
import { lastLogged, recoverEpoch, restore } from '../broadcast/store.js'
import { adopt } from '../broadcast/members.js'
import type { Arrival, Configuration, Effects, LearnerPacket, Store } from '../broadcast/broadcast-types.js'
import { epochOf, type Sid } from '../broadcast/zxid.js'

/** A server without a role, or with any role's state. */
export interface ServerContext extends Store, Effects {}

export type ServerEvent =
  | { readonly type: 'START' }
  | { readonly type: 'CRASH' }
  /** The election's result for this server. */
  | {
      readonly type: 'ELECTED'
      readonly leader: Sid
      /** The newest active members of the servers that it heard from, if they can change. */
      readonly members?: Configuration
    }
  /** A notification has a newer active configuration. */
  | { readonly type: 'NEWER_MEMBERS'; readonly members: Configuration }
  /** The role ends: the leader or its quorum is lost. */
  | { readonly type: 'LEFT' }
  | { readonly type: 'CLOSED'; readonly from: Sid }
  | Extract<Arrival<LearnerPacket>, { readonly type: 'FOLLOWERINFO' | 'OBSERVERINFO' }>

const { when, does } = named<ServerContext, ServerEvent>()

/** The two epoch files contradict each other. No START transition accepts that, so the server stays down. */
const hasTornEpochs = ({ disk }: ServerContext): boolean => disk.acceptedEpoch < disk.currentEpoch
const isEpochBehindLog = (server: ServerContext): boolean =>
  !hasTornEpochs(server) && epochOf(lastLogged(server.disk)) > server.disk.currentEpoch
const isConsistent = (server: ServerContext): boolean => !hasTornEpochs(server)
const isItself = ({ sid }: ServerContext, { leader }: { readonly leader: Sid }): boolean => sid === leader

const raiseEpoch = (server: ServerContext): ServerContext => ({ ...server, disk: recoverEpoch(server.disk) })
const load = (server: ServerContext): ServerContext => ({
  ...server,
  toLog: [],
  database: restore(server.disk, server.ensemble),
})
const loseMemory = (server: ServerContext): ServerContext => ({
  ...server,
  toLog: [],
  startsOver: false,
  database: { txns: [], lastProcessed: 0, committedLog: [] },
})
/** ELECTION-77: adopts the newest configuration that the election has revealed. */
const adoptMembers = (
  server: ServerContext,
  { members }: { readonly members?: Configuration },
): ServerContext =>
  members === undefined ? server : { ...server, ensemble: adopt(server.ensemble, members) }
const refuse = (server: ServerContext, { from }: { readonly from: Sid }): ServerContext => close(server, from)

const refusing = {
  FOLLOWERINFO: { actions: 'refuse', meta: { rule: 'BROADCAST-65' } },
  OBSERVERINFO: { actions: 'refuse', meta: { rule: 'BROADCAST-65' } },
} as const

export const serverMachine = setup({
  types: { context: {} as ServerContext, events: {} as ServerEvent, input: {} as ServerContext },
  guards: {
    isEpochBehindLog: when(isEpochBehindLog),
    isConsistent: when(isConsistent),
    isItself: when<'ELECTED'>(isItself),
  },
  actions: {
    raiseEpoch: does(raiseEpoch),
    load: does(load),
    loseMemory: does(loseMemory),
    adoptMembers: does<'ELECTED'>(adoptMembers),
    adoptNewerMembers: does<'NEWER_MEMBERS'>(adoptMembers),
    refuse: does<'FOLLOWERINFO' | 'OBSERVERINFO'>(refuse),
  },
}).createMachine({
  id: 'server',
  description: 'A server of an ensemble',
  context: ({ input }) => input,
  initial: 'down',
  states: {
    down: {
      description: 'only its disk remains',
      on: {
        ...refusing,
        CLOSED: { meta: { rule: 'BROADCAST-65' } },
        START: [
          {
            guard: 'isEpochBehindLog',
            target: 'looking',
            actions: ['raiseEpoch', 'load'],
            description: 'it starts, and loads its disk',
            meta: { rule: 'BROADCAST-14', clause: 'a', durable: true, way: 'normal' },
          },
          {
            guard: 'isConsistent',
            target: 'looking',
            actions: 'load',
            description: 'it starts, and loads its disk',
            meta: { rule: 'BROADCAST-13', clause: 'a', way: 'normal' },
          },
        ],
      },
    },
    looking: {
      description: 'no leader is known: it looks for one',
      on: {
        ...refusing,
        CLOSED: { meta: { rule: 'BROADCAST-65' } },
        NEWER_MEMBERS: { actions: 'adoptNewerMembers', meta: { rule: 'ELECTION-77' } },
        ELECTED: [
          {
            guard: 'isItself',
            target: 'leading',
            actions: 'adoptMembers',
            description: 'it is elected',
            meta: { rule: 'ENSEMBLE-20', way: 'normal' },
          },
          {
            target: 'following',
            actions: 'adoptMembers',
            description: 'another server is elected',
            meta: { rule: 'ENSEMBLE-20', way: 'normal' },
          },
        ],
        CRASH: {
          target: 'down',
          actions: 'loseMemory',
          description: 'it crashes',
          meta: { rule: 'ENSEMBLE-30', way: 'error' },
        },
      },
    },
    following: {
      description: "as a follower or observer, it copies the leader's tree",
      on: {
        ...refusing,
        CLOSED: { meta: { rule: 'BROADCAST-65' } },
        LEFT: {
          target: 'looking',
          description: 'it has lost or left its leader',
          meta: { rule: 'ENSEMBLE-22', way: 'error' },
        },
        CRASH: {
          target: 'down',
          actions: 'loseMemory',
          description: 'it crashes',
          meta: { rule: 'ENSEMBLE-30', way: 'error' },
        },
      },
    },
    leading: {
      description: 'orders the writes, once a quorum is synchronized',
      on: {
        LEFT: {
          target: 'looking',
          description: 'it has lost its quorum, or given up leading',
          meta: { rule: 'ENSEMBLE-22', way: 'error' },
        },
        CRASH: {
          target: 'down',
          actions: 'loseMemory',
          description: 'it crashes',
          meta: { rule: 'ENSEMBLE-30', way: 'error' },
        },
      },
    },
  },
})
