/** The invariants of `wire-machine.ts`, a client's connection on the server, which `zoospec check --model wire` verifies. */
import { type Invariant, statement } from '../notation/invariant.js'
import type { WireContext } from './wire-machine.js'
import { isWithin } from '../notation/is-within.js'

/** An invariant of a connection: its state and its history. */
export type WireInvariant = Invariant<[state: string, context: WireContext]>

export const wireInvariants: readonly WireInvariant[] = [
  statement(
    'WIRE-90',
    'no request is taken before the handshake is answered',
    (_state, { answered, outstanding }) => answered || outstanding === 0,
  ),
  statement(
    'WIRE-90',
    'a connection is connected once its handshake is answered, not before',
    (state, { answered }) =>
      !['awaitingHandshake', 'establishing', 'revalidating'].some((outer) => isWithin(state, outer)) ||
      !answered,
  ),
  statement(
    'WIRE-91',
    'there are never more replies than requests',
    (_state, { outstanding }) => outstanding >= 0,
  ),
  statement(
    'WIRE-91',
    'a session is closed after all that was asked before has been answered',
    (state, { outstanding }) => (!isWithin(state, 'closing') && state !== 'closed') || outstanding === 0,
  ),
]
