/** Contracts of a handshake that names a session: only its owner gets the session, and the owner always does. */
import { type Invariant, statement } from '../notation/invariant.js'

export interface Renewal {
  readonly hasPassword: boolean
  /** The session exists, its end is not decided, and no `closeSession` of it has arrived. */
  readonly isOpen: boolean
  /** The server has accepted the handshake, or has moved the session to its connection. */
  readonly isRenewed: boolean
  readonly isRefused: boolean
}

export const renewalInvariants: readonly Invariant<[Renewal]>[] = [
  statement(
    'SESSION-41',
    'a handshake with a wrong password is refused',
    ({ hasPassword, isOpen, isRenewed, isRefused }) => !isOpen || hasPassword || (isRefused && !isRenewed),
  ),
  statement(
    'SESSION-42',
    'a handshake for a session that is over is refused',
    ({ isOpen, isRenewed, isRefused }) => isOpen || (isRefused && !isRenewed),
  ),
  statement(
    'SESSION-43',
    'a handshake with the password of an open session renews it',
    ({ hasPassword, isOpen, isRenewed, isRefused }) => !isOpen || !hasPassword || (isRenewed && !isRefused),
  ),
]
