/**
 * The leader's and learner's actions do no I/O. They append their effects to the machine's context: packets to send,
 * connections to close, and notes, which are facts that only the invariants read.
 */
import type { Effects, Note, Packet, Send } from './broadcast-types.js'
import type { Sid } from './zxid.js'

export const noEffects: Effects = { sends: [], closes: [], notes: [] }

/** Records that a packet is sent, by returning a copy of the context with the packet appended to `sends`. */
export function send<C extends Effects>(context: C, to: Sid, packet: Packet): C {
  return { ...context, sends: [...context.sends, { to, packet }] }
}

/**
 * Records that a connection is closed. Packets that were sent earlier either arrive before the connection ends, or are lost
 * with it (ENSEMBLE-51).
 */
export function close<C extends Effects>(context: C, peer: Sid): C {
  return { ...context, sends: markLast(context.sends, [peer]), closes: [...context.closes, peer] }
}

/** Combines the effects of two consecutive steps, so that they can be treated as a single step. */
export const followedBy = (first: Effects, next: Effects): Effects => ({
  sends: [...markLast(first.sends, next.closes), ...next.sends],
  closes: [...first.closes, ...next.closes],
  notes: [...first.notes, ...next.notes],
})

/** Flags the packets whose connection is closed while the same event is handled, because the network may lose them. */
function markLast(sends: readonly Send[], closed: readonly Sid[]): readonly Send[] {
  if (!sends.some(({ to }) => closed.includes(to))) return sends
  return sends.map((sent) => (closed.includes(sent.to) ? { ...sent, isLast: true } : sent))
}

/** Records a fact for the invariants to check, by returning a copy of the context with that fact appended to `notes`. */
export function note<C extends Effects>(context: C, said: Note): C {
  return { ...context, notes: [...context.notes, said] }
}
