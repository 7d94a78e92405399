/**
 * These invariants cover a handshake that asks to resume a session. Only a client with the right password gets the session,
 * and such a client always gets it if the session is still open.
 */
import { type Invariant, statement } from '../notation/invariant.js'

export interface Renewal {
  readonly hasPassword: boolean
  /** Whether the session exists, the server has not decided to end it, and no `closeSession` for it has arrived. */
  readonly isOpen: boolean
  /** Whether the server has accepted the handshake, or has moved the session to the connection that sent the handshake. */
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
