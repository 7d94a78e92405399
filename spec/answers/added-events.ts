/** Extension points of `answers-machine.ts`: packets and events that a variant (a user's change of the spec) can add. The spec uses none. */
import type { Arrival, Ensemble, Packet, Send } from '../broadcast/broadcast-types.js'
import type { Sid, Zxid } from '../broadcast/zxid.js'
import type { AnswersContext, AnswersEvent } from './answers-machine.js'

/** The state of the server's role, after the role's part of the step. */
export interface Role {
  readonly ensemble: Ensemble
  readonly leader: Sid
  /** The learners to which a leader has sent UPTODATE. */
  readonly learners: readonly Sid[]
  /** A leader's last proposal that isn't committed, or 0. */
  readonly proposed: Zxid
}

/** The events of `answers` in a variant that takes the packets `Added`. */
export type AnswersEventWith<Added extends { readonly type: string } = never> = (
  | AnswersEvent
  | Arrival<Added>
) & {
  readonly role: Role
}

/** An event for `leader` or `follower`: a client of this server asks for a `sync`. */
export interface ClientSync {
  readonly type: 'CLIENT_SYNC'
  readonly request: number
}

/** The events that a variant adds to each machine. Only a machine that names such an event gets it. */
export type AddedEvents = Readonly<Record<'answers' | 'leader' | 'follower', readonly string[]>>

/** The context with one more packet, from a leader to a learner or back. */
export const sendPacket = <Context extends AnswersContext>(
  server: Context,
  to: Sid,
  packet: Packet,
): Context => ({
  ...server,
  sends: [...sentBy(server), { to, packet }],
  syncsTo: [],
})

/** All packets of a step, in the order of sending. */
export const sentBy = ({ sends = [], syncsTo }: AnswersContext): readonly Send[] => [
  ...sends,
  ...syncsTo.map((to): Send => ({ to, packet: { type: 'SYNC' } })),
]
