/** Lets a variant (a user's change of the spec) send a Zab packet that the spec's types don't have. */
import type { Packet } from '../broadcast/broadcast-types.js'

/**
 * A packet that the spec doesn't have, or one with more fields, for `send`. Its receiver needs a transition for its
 * type: `add` makes one, and `named<LeaderContext, LeaderEvent | Arrival<Mine>>()` knows its fields there.
 */
export function newPacket<New extends { readonly type: string }>(packet: New): Packet {
  // Machines and channels accept any packet; only the types list them all.
  return packet as unknown as Packet
}
