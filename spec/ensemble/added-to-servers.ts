/** Finds the fields that a variant (a user's change of the spec) adds to servers and packets, for printing and for symmetry reduction. */
import { followerOf } from '../broadcast/follower-actions.js'
import { leaderOf } from '../broadcast/leader-context.js'
import { emptyDisk, restore } from '../broadcast/store.js'
import type { Ensemble, Packet, Store } from '../broadcast/broadcast-types.js'
import { addedFields, type Fields } from '../notation/added-fields.js'
import type { Server } from './ensemble-server.js'

/** A dummy server is built from this, only to list the fields that the unchanged spec has (`known`). */
const ensemble: Ensemble = {
  participants: [1],
  observers: [],
  forceSnapSync: false,
  committedLogLimit: 0,
  counterLimit: 0,
}
const database = restore(emptyDisk, ensemble)
const store: Store = { sid: 1, ensemble, disk: emptyDisk, database, toLog: [], startsOver: false }

const known = {
  disk: Object.keys(emptyDisk),
  database: Object.keys(database),
  following: [...Object.keys(followerOf(store, 1)), 'sentMembers', 'isPromoted'],
  leading: Object.keys(leaderOf(store)),
  learner: ['sid', 'stage', 'observes', 'lastZxid', 'snapshot', 'queue', 'configVersion', 'sentVersion'],
  outstanding: ['txn', 'acks', 'earlier'],
} as const

/** The fields of the spec's packets, by type. */
const packetFields: { readonly [One in Packet as One['type']]: readonly Exclude<keyof One, 'type'>[] } = {
  FOLLOWERINFO: ['acceptedEpoch', 'configVersion'],
  OBSERVERINFO: ['acceptedEpoch', 'configVersion'],
  ACKEPOCH: ['currentEpoch', 'lastZxid', 'needsSnapshot'],
  ACK: ['zxid'],
  REQUEST: ['request'],
  PING: [],
  REVALIDATE: [],
  LEADERINFO: ['epoch'],
  DIFF: ['zxid'],
  TRUNC: ['zxid'],
  SNAP: ['zxid', 'txns'],
  NEWLEADER: ['epoch', 'members'],
  UPTODATE: [],
  PROPOSAL: ['txn'],
  COMMIT: ['zxid'],
  INFORM: ['txn'],
  COMMITANDACTIVATE: ['zxid', 'leads'],
  INFORMANDACTIVATE: ['txn', 'leads'],
  SYNC: [],
}

/** A variant's variables in a server's state. Nested ones are named by their place: `disk.promised`. */
export function addedToServer({ life, peer }: Server): Fields {
  const within = (place: string, value: object, names: readonly string[]) =>
    Object.entries(addedFields(value, names)).map(([name, held]) => [`${place}.${name}`, held])
  const own = addedFields(peer, life === 'leading' ? known.leading : known.following)
  const { learners, outstanding } = peer as Partial<ReturnType<typeof leaderOf>>
  return {
    ...own,
    ...Object.fromEntries([
      ...within('disk', peer.disk, known.disk),
      ...within('database', peer.database, known.database),
      ...(learners ?? []).flatMap((learner) => within(`learner ${learner.sid}`, learner, known.learner)),
      ...(outstanding ?? []).flatMap((each) =>
        within(`outstanding ${each.txn.request}`, each, known.outstanding),
      ),
    ]),
  }
}

/** A packet's fields that the spec's packets of its type don't have; all fields for an unknown type. */
export function addedToPacket(packet: Packet): Fields {
  const ofType: readonly string[] = isOfSpec(packet) ? packetFields[packet.type] : []
  return addedFields(packet, ['type', ...ofType])
}

/** Whether the spec has packets of this type. */
export const isOfSpec = ({ type }: Packet): boolean => Object.hasOwn(packetFields, type)
