/** Guards that stop the abstract protocol early are noticed, and guards that only slow it down are not. */
// runner: computes
import test from 'ava'
import {
  all,
  and,
  Epoch,
  epochOf,
  type Formula,
  implies,
  not,
  same,
  Server,
  some,
  type Sort,
  type Term,
  upTo,
  yes,
  Zxid,
} from '../../../spec/proof/logic.js'
import { changedProtocol } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { accepted, committed, disk, E, history, L, leads, started, Z } from '../../../spec/proof/zab-steps.js'
import { findLimit } from '../../../src/check/proof/long-runs.js'

const limitOf = (step: string, holds: Formula): string =>
  findLimit(
    changedProtocol(zab, { steps: { [step]: { guards: { mine: { says: '', neededBy: '', holds } } } } }),
  ) ?? 'none'

const atLeast = <Of extends Sort>(count: number, sort: Of, has: (each: Term<Of>) => Formula): Formula =>
  count === 0
    ? yes
    : some([sort], (one) =>
        and(
          has(one),
          atLeast(count - 1, sort, (other) => and(not(same(other, one)), has(other))),
        ),
      )

test('PROOF-64: a limit on leaders or epochs is noticed', (t) => {
  t.regex(
    limitOf(
      'endDiscovery',
      all([Epoch], (e) => upTo(e, E)),
    ),
    /fewer than two leaders/,
  )
  t.regex(
    limitOf(
      'endDiscovery',
      all([Epoch], (e) => implies(started(e), leads(L, e))),
    ),
    /fewer than two leaders/,
  )
  for (const max of [2, 5])
    t.is(
      limitOf('endDiscovery', not(atLeast(max, Epoch, started))),
      `the example commits in only ${max} epochs, expected 6`,
    )
})

test('PROOF-64: a limit on writes or servers is noticed', (t) => {
  t.regex(
    limitOf('propose', not(atLeast(5, Zxid, (z) => and(same(epochOf(z), E), history(E, z))))),
    /fewer than 6 writes/,
  )
  t.regex(limitOf('propose', not(atLeast(5, Server, () => yes))), /5 servers/)
})

test('PROOF-64: a protocol that waits longer than the spec has no limit', (t) => {
  t.is(
    limitOf(
      'propose',
      all([Zxid], (z) => implies(history(E, z), committed(E, z))),
    ),
    'none',
  )
  t.is(
    limitOf(
      'commit',
      all([Server], (n) => disk(n, Z)),
    ),
    'none',
  )
  t.is(limitOf('promise', accepted(L, E)), 'none')
})
