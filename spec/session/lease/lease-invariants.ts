/**
 * This file contains the invariants of the model of one session on three servers (`lease-world.ts`). Each `broken` function
 * returns a description of the violation, or null. A lease is the time for which a lock's holder assumes that its session is
 * alive. `misjudged` records a leader's wrong decision. `deadFor` records how much time a healthy leader has had to expire a
 * dead client's session. Times are in half ticks.
 */
import type { Invariant } from '../../notation/invariant.js'
import { sessionInvariants, sessionStepInvariants } from '../session-invariants.js'
import type { LeaseWorld, Timing } from './lease-world.js'

/** SESSION-57: how long a dead client's session may outlive its timeout. */
export const maxExpiryDelay = 12

export const leaseInvariants: readonly Invariant<[world: LeaseWorld, timing: Timing]>[] = [
  {
    rule: 'SESSION-51',
    name: "no write is accepted from a session's former server",
    broken: ({ misjudged, connection }) =>
      misjudged === 'stray write' ? `the client has moved to server ${connection?.sid}` : null,
  },
  {
    rule: 'SESSION-32',
    name: "no write is accepted once the session's end is decided",
    broken: ({ misjudged }) =>
      misjudged === 'write after the end' ? 'an ephemeral znode of this write would stay for ever' : null,
  },
  {
    rule: 'SESSION-57',
    name: "a dead client's session expires",
    broken: ({ deadFor }, { timeout }) =>
      deadFor !== null && deadFor > timeout + maxExpiryDelay
        ? `it still exists after ${deadFor / 2} ticks`
        : null,
  },
  {
    rule: 'SESSION-84',
    name: 'a client that keeps reaching a healthy quorum keeps its session',
    broken: ({ misjudged }) =>
      misjudged === 'early expiry' ? 'the leader has expired it, although no request was late' : null,
  },
  {
    rule: 'SESSION-85',
    name: "no session ends while its client's lease is valid",
    broken: ({ hasEnded, client: { context } }) =>
      hasEnded && context.left > 0
        ? `a second client can take the lock, while the first one's lease has ${context.left / 2} of ${context.timeout / 2} ticks left`
        : null,
  },
  ...[...sessionInvariants, ...sessionStepInvariants].map(({ rule, name }) => ({
    rule,
    name,
    broken: ({ violated }: LeaseWorld) =>
      violated.includes(name) ? "the leader's last step violates it" : null,
  })),
]
