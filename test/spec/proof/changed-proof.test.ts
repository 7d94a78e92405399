/** The mapping with a changed abstract protocol: what it refuses, and what it verifies. */
// runner: computes
import test from 'ava'
import { makeZxid, type Sid } from '../../../spec/broadcast/zxid.js'
import {
  add,
  all,
  and,
  assign,
  type Assignment,
  before,
  Epoch,
  epochOf,
  type Formula,
  implies,
  no,
  not,
  or,
  relation,
  same,
  Server,
  some,
  upTo,
  yes,
  Zxid,
} from '../../../spec/proof/logic.js'
import { changedProtocol, listChanges, type ProtocolChange } from '../../../spec/proof/protocol.js'
import { Departure, type Observed, refinementOf } from '../../../spec/proof/refinement.js'
import { lemmas, zab } from '../../../spec/proof/zab-lemmas.js'
import {
  accepted,
  C,
  committed,
  disk,
  E,
  history,
  L,
  leads,
  N,
  started,
  steps,
  Z,
} from '../../../spec/proof/zab-steps.js'
import { majority } from '../../../spec/quorum/quorum.js'

const write = makeZxid(1, 1)
type Run = readonly (readonly [Sid, Partial<Observed>])[]
const proposed: Run = [
  [1, { acceptedEpoch: 1 }],
  [2, { acceptedEpoch: 1 }],
  [1, { leads: 1, currentEpoch: 1 }],
  [2, { currentEpoch: 1 }],
  [1, { proposed: [write], disk: [write] }],
]
const safe: Run = [...proposed, [2, { disk: [write] }], [1, { committed: [write] }]]
const hasty: Run = [...proposed, [1, { committed: [write] }]]

/** The first departure, or `within`. */
function follow(change: ProtocolChange, run = safe, writers = [1, 2, 3]): string {
  const mapping = refinementOf(changedProtocol(zab, change), [1, 2, 3], {
    epoch: majority([1, 2, 3]),
    write: majority(writers),
  })
  const fresh = { acceptedEpoch: 0, currentEpoch: 0, disk: [], leader: 1, leads: 0, served: null }
  const seen = new Map<Sid, Observed>()
  const end = run.reduce((state, [sid, news]) => {
    seen.set(sid, { ...(seen.get(sid) ?? fresh), proposed: [], committed: [], ...news })
    return state instanceof Departure ? state : mapping.follow(state, sid, seen.get(sid)!)
  }, mapping.initial)
  return end instanceof Departure ? end.found : 'within'
}

const mine = (holds: Formula) => ({ mine: { rule: 'MINE-1', says: 'so it is', neededBy: 'acksStay', holds } })
const withGuard = (holds: Formula, step = 'propose'): ProtocolChange => ({
  steps: { [step]: { guards: mine(holds) } },
})
const withEffect = (step: string, effect: Assignment): ProtocolChange => ({
  steps: { [step]: { effects: [...steps[step]!.effects, effect] } },
})

test('PROOF-60: a malformed change is refused by name', (t) => {
  const wrong: readonly (readonly [unknown, RegExp])[] = [
    [{ steps: { truncate: null } }, /the step truncate can't be removed/],
    [{ steps: null }, /expected an object with a step/],
    [{ steps: { copy: { guards: null } } }, /each changed guard of the step copy/],
    [{ steps: { copy: { effects: null } } }, /step copy: expected a list of effects/],
    [{ steps: { copy: { effects: [disk(N, Z)] } } }, /step copy: expected a list of effects/],
    [withEffect('copy', add(disk, N, Z)), /step copy: two effects assign disk/],
    [withEffect('commit', add(disk, N, Z)), /step commit: N is no parameter/],
    [{ lemmas: mine(started(E)) }, /mine \(lemma\): E is no parameter/],
    [withGuard(started(epochOf(Z)), 'accept'), /step accept\): Z is no parameter/],
    [withGuard(relation('seen', [Epoch], '')(E)), /seen is no relation/],
    [withGuard(disk(L, E as never)), /disk takes \(Server, Zxid\), found \(Server, Epoch\)/],
    [withGuard(upTo(L as never, L as never)), /upTo takes/],
    [withGuard(all(Epoch as never, () => yes)), /all takes a list/],
    [withGuard(and(true as never)), /expected a formula, found boolean/],
  ]
  for (const [change, message] of wrong)
    t.throws(() => changedProtocol(zab, change as ProtocolChange), { message })
})

test('PROOF-61: an axiom may describe only servers and quorums', (t) => {
  for (const { holds } of [...Object.values(lemmas), { holds: all([Epoch, Epoch], same) }])
    t.regex(follow({ axioms: mine(holds) }), /^the axiom mine is about the state/)
  t.is(follow({ axioms: mine(not(all([Server, Server], same))) }), 'within')
})

test('PROOF-62: a guard or an effect about unused epochs or zxids is refused', (t) => {
  const unlimited = [
    all([Epoch], (e) => upTo(e, E)),
    not(some([Zxid], (z) => before(Z, z))),
    all([Zxid], (z) => implies(before(z, Z), history(E, z))),
    all([Zxid], (z) => implies(started(epochOf(z)), upTo(z, Z))),
    some([Server], (n) => all([Epoch], (e) => accepted(n, e))),
    all([Epoch, Epoch], (a, b) => implies(before(a, b), started(a))),
    some([Epoch], (a) => all([Epoch], (b) => upTo(b, a))),
  ]
  for (const holds of unlimited)
    t.regex(follow(withGuard(holds)), /^the guard mine of the step propose .*PROOF-62/)
  t.regex(
    follow(
      withEffect(
        'propose',
        assign(committed, [E], (z) => before(Z, z)),
      ),
    ),
    /^the effect on committed .*PROOF-62/,
  )
})

test('PROOF-62: variables may be limited by facts, and by each other', (t) => {
  const limited = [
    all([Epoch], (e) => implies(started(e), upTo(e, E))),
    all([Epoch, Epoch], (a, b) => implies(and(before(a, b), started(b)), accepted(L, a))),
    some([Epoch], (a) => some([Epoch], (b) => and(upTo(a, b), started(b)))),
  ]
  for (const holds of limited) t.is(follow(withGuard(holds)), 'within')
})

test('PROOF-62: the vote of a new server is in use, and no sort is empty', (t) => {
  const exists = and(
    some([Epoch], (e) => same(e, C)),
    some([Zxid], (z) => same(z, Z)),
  )
  t.is(follow(withGuard(exists, 'promise')), 'within')
  t.regex(follow(withGuard(yes), [], [4]), /a quorum of each kind/)
})

test('PROOF-65: a condition in an effect allows no more than in a guard', (t) => {
  const { holds } = steps['commit']!.guards['hasQuorum']!
  const effects = [assign(committed, [E], (z) => or(committed(E, z), and(same(z, Z), holds)))]
  const change = { steps: { commit: { guards: { hasQuorum: null }, effects } } }
  t.is(follow(change), 'within')
  t.is(
    follow(change, [
      ...proposed,
      [3, { acceptedEpoch: 1, currentEpoch: 1, disk: [write] }],
      [1, { committed: [write] }],
    ]),
    'within',
  )
  t.regex(follow(change, hasty), /the effects of the step commit don't record that/)
})

test('PROOF-65: a step without effect stands for no step of a server', (t) => {
  for (const step of ['accept', 'endDiscovery', 'writeCurrentEpoch', 'propose', 'commit'])
    t.regex(
      follow({ steps: { [step]: { effects: [] } } }, [...safe, [3, { acceptedEpoch: 1 }]]),
      new RegExp(`step ${step} don't record`),
    )
})

test('PROOF-65: no effect may invent the content of a disk', (t) => {
  t.regex(
    follow(
      withEffect(
        'acknowledge',
        assign(disk, [N], () => no),
      ),
    ),
    /give server 1 another disk/,
  )
  t.regex(
    follow(
      withEffect(
        'endDiscovery',
        assign(accepted, [L], () => no),
      ),
      proposed.slice(0, 2),
    ),
    /give server 1 another acceptedEpoch/,
  )
})

test('PROOF-66: each mapped state has the lemmas and the guarantees, and keeps its records', (t) => {
  t.regex(follow({ lemmas: mine(no) }, []), /^the lemma mine \(MINE-1\) is false/)
  t.regex(follow({ lemmas: mine(not(some([Epoch, Zxid], committed))) }), /^the lemma mine/)
  t.regex(
    follow(
      { steps: { commit: { guards: { hasQuorum: null } } }, lemmas: { commitsHaveQuorums: null } },
      hasty,
    ),
    /^the guarantee durability/,
  )
  t.regex(
    follow(
      withEffect(
        'propose',
        assign(leads, [L], () => no),
      ),
    ),
    /removes a fact from leads/,
  )
})

test('PROOF-68: the list of changes has only what differs', (t) => {
  const change = {
    ...withEffect('copy', add(started, E)),
    axioms: { epochQuorumsMeet: null },
    lemmas: { ...lemmas, acksStay: mine(yes).mine },
  }
  t.deepEqual(listChanges(zab, changedProtocol(zab, change)), [
    'removes the axiom epochQuorumsMeet',
    'adds the effect of copy on started',
    'replaces the lemma acksStay',
  ])
})
