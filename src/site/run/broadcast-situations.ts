/** The initial states ("situations") of the interactive diagram in `broadcast-runs.ts`. Server 1 leads, 2 follows, and 3 is silent. */
import { type AnyMachineSnapshot, transition } from 'xstate'
import type { Disk, Ensemble, Packet, Store } from '../../../spec/broadcast/broadcast-types.js'
import { noEffects } from '../../../spec/broadcast/effects.js'
import { followerOf } from '../../../spec/broadcast/follower-actions.js'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { type LeaderEvent, leaderOf } from '../../../spec/broadcast/leader-context.js'
import { leaderMachine } from '../../../spec/broadcast/leader-machine.js'
import { emptyDisk, restore } from '../../../spec/broadcast/store.js'
import { lastCounter, makeZxid } from '../../../spec/broadcast/zxid.js'
import { firstSnapshot, type Situation } from './runnable.js'

export type ArrivingPacket = Packet | { readonly type: 'CLOSED' }

/** What is on its way to the leader, and to the follower. */
export type Queues = readonly (readonly ArrivingPacket[])[]

export const withoutEffects = (snapshot: AnyMachineSnapshot): AnyMachineSnapshot => ({
  ...snapshot,
  context: { ...(snapshot.context as object), ...noEffects },
})

const three: Ensemble = {
  participants: [1, 2, 3],
  observers: [],
  version: 0,
  pending: null,
  forceSnapSync: false,
  committedLogLimit: 500,
  counterLimit: lastCounter,
}

const diskWith = (writes: number, epoch = 1): Disk => ({
  ...emptyDisk,
  acceptedEpoch: epoch,
  currentEpoch: epoch,
  log: Array.from({ length: writes }, (_, at) => ({ zxid: makeZxid(1, at + 1), request: at + 1 })),
})

function store(sid: number, disk: Disk, changed: Partial<Ensemble> = {}): Store {
  const ensemble = { ...three, ...changed }
  return { sid, ensemble, disk, database: restore(disk, ensemble), toLog: [], startsOver: false }
}

/** The leader establishes epoch 2 with server 3. */
const established: readonly LeaderEvent[] = [
  { type: 'LEAD' },
  { type: 'FOLLOWERINFO', from: 3, acceptedEpoch: 1 },
  { type: 'WRITE' },
  { type: 'ACKEPOCH', from: 3, currentEpoch: 1, lastZxid: makeZxid(1, 2) },
  { type: 'WRITE' },
  { type: 'SYNCHRONIZED', to: 3, fuzzy: [] },
  { type: 'ACK', from: 3, zxid: makeZxid(2, 0) },
]

/** A situation in which the follower has yet to connect. @param earlier events that the leader has already handled */
const beforeSync = (
  text: string,
  leader: Store,
  follower: Store,
  earlier: readonly LeaderEvent[] = [],
): Situation<Queues> => ({
  text,
  start() {
    let leading = firstSnapshot(leaderMachine, leaderOf(leader))
    for (const event of earlier) [leading] = transition(leaderMachine, leading, event)
    return {
      snapshots: [withoutEffects(leading), firstSnapshot(followerMachine, followerOf(follower, leader.sid))],
      world: [[], []],
    }
  },
})

const serving = (text: string, changed?: Partial<Ensemble>): Situation<Queues> => ({
  ...beforeSync(text, store(1, diskWith(2), changed), store(2, diskWith(2), changed)),
  isReady: ({ snapshots, world }) =>
    snapshots.every((each) => each.matches('broadcast')) && world.flat().length === 0,
})

const leader = store(1, diskWith(2))
const laterLeader = store(1, diskWith(2, 2))
const alone = { participants: [1], observers: [2] }

export const broadcastSituations = {
  serving: serving('Both serve, and are ready for a write'),
  diff: beforeSync('The follower lacks a write (DIFF)', leader, store(2, diskWith(1))),
  equal: beforeSync('Both have the same writes', leader, store(2, diskWith(2))),
  trunc: beforeSync('The follower has a write too many (TRUNC)', laterLeader, store(2, diskWith(3))),
  snap: beforeSync('The follower is empty (SNAP)', leader, store(2, emptyDisk)),
  uncut: beforeSync(
    'The follower’s snapshot has a write too many',
    laterLeader,
    store(2, { ...diskWith(0), snapshot: { zxid: makeZxid(1, 3), txns: diskWith(3).log } }),
  ),
  returning: beforeSync('The follower returns to its leader', leader, store(2, diskWith(2, 2)), established),
  outdated: beforeSync(
    'The follower has accepted a later epoch',
    leader,
    store(2, { ...diskWith(2), acceptedEpoch: 3 }),
    established,
  ),
  demoted: beforeSync(
    'The follower has missed a reconfig',
    store(1, diskWith(2), { participants: [1, 3], observers: [2], version: makeZxid(1, 2) }),
    store(2, diskWith(1)),
    established,
  ),
  alone: beforeSync(
    'One voter, with an observer',
    store(1, diskWith(2), alone),
    store(2, diskWith(2), alone),
  ),
  exhausted: serving('The epoch has one zxid left', { counterLimit: 2 }),
}
