/**
 * The witness of `witness.ts` leaves the proof: it writes a currentEpoch without that epoch's history. That is safe, because a witness
 * is in no quorum for a write and never leads. This variant says so in the abstract protocol, and `zoospec prove --variant` proves it.
 */
import { all, and, Epoch, implies, member, not, or, Server, some, type Term, WriteQuorum, Zxid, before, epochOf, upTo } from 'zoospec/spec/proof/logic'
import { dead } from 'zoospec/spec/proof/zab-lemmas'
import { acked, current, disk, history, L, left, N, promised, started, steps } from 'zoospec/spec/proof/zab-steps'
import { defineVariant } from 'zoospec/variant'
import { variant as witness } from './witness.js'

const stores = (n: Term<'Server'>) => some([WriteQuorum], (w) => member(n, w))
const { hasBeginning } = steps['writeCurrentEpoch']!.guards

export const variant = defineVariant({
  ...witness,
  id: 'witness-proved',
  proof: {
    steps: {
      writeCurrentEpoch: { guards: { hasBeginning: { ...hasBeginning!, holds: or(not(stores(N)), hasBeginning!.holds) } } },
      endDiscovery: { guards: { isNoWitness: { says: 'L is no witness', holds: stores(L), neededBy: 'lackedIsDead' } } },
    },
    // Two lemmas hold only for servers that store.
    lemmas: {
      epochsClaimHistory: {
        rule: 'WITNESS-1',
        says: 'a server that stores has all writes from before its currentEpoch on disk, except dead ones',
        holds: all([Server, Epoch, Epoch, Zxid], (n, c, e, z) =>
          implies(and(stores(n), current(n, c), upTo(e, c), history(e, z), before(epochOf(z), c)), or(disk(n, z), dead(e, z))),
        ),
      },
      promisesHandOn: {
        rule: 'WITNESS-2',
        says: 'a leader that stores has all that its followers acknowledged before they promised, except dead writes',
        holds: all([Server, Server, Epoch, Epoch, Zxid], (n, l, e, c, z) =>
          implies(and(stores(l), promised(n, l, e), not(started(e)), not(left(l, e)), before(c, e), acked(n, c, z)), or(disk(l, z), dead(c, z))),
        ),
      },
    },
  },
})
