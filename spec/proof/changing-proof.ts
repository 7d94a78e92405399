/** The guarantees of the abstract Zab with changing members, and how they follow from its lemmas. `zoospec prove` verifies it all. */
import type { Argument, Claim, Claims } from './argument.js'
import { claims } from './changing-claims.js'
import { dead, hasQuorum, lemmas, precedes } from './changing-lemmas.js'
import * as s from './changing-state.js'
import { axioms, start, steps } from './changing-steps.js'
import {
  all,
  and,
  before,
  Config,
  Epoch,
  epochOf,
  type Formula,
  iff,
  implies,
  not,
  Offer,
  or,
  same,
  Server,
  some,
  type Term,
  upTo,
  Zxid,
} from './logic.js'

const exists = (z: Term<'Zxid'>): Formula => and(s.item(z), s.started(epochOf(z)))

const consequences: Claims = {
  serversHaveItems: {
    rule: 'PROOF-120',
    says: 'a server has only proposed items and started epochs',
    holds: all([Server, Zxid], (n, z) =>
      and(s.started(s.current(n)), exists(s.skipped(n)), implies(s.disk(n, z), exists(z))),
    ),
    by: ['epochsClaimHistory', 'skips', 'disksMatch', 'histories', 'items'],
  },
  offersHaveItems: {
    rule: 'PROOF-120',
    says: 'an offer has only proposed items and started epochs',
    holds: all([Offer, Zxid], (o, z) =>
      and(s.started(s.offerCurrent(o)), exists(s.offerSkipped(o)), implies(s.offerDisk(o, z), exists(z))),
    ),
    by: ['offersClaimHistory', 'offerSkips', 'offersMatch', 'histories', 'items'],
  },
  commitsAreAlive: {
    rule: 'PROOF-117',
    says: 'a committed item is not dead',
    holds: all([Zxid], (z) => implies(s.committed(z), not(dead(z)))),
    by: ['quorumsMeet', 'acks'],
    at: (z) => [['commitsHaveQuorums', z]],
  },
  commitsSurvive: {
    rule: 'PROOF-117',
    says: 'no later epoch forgets the configuration of a committed item, or drops one of its writes',
    holds: all([Zxid, Zxid], (z, y) =>
      implies(
        s.committed(z),
        not(or(s.forgotten(epochOf(z), s.newConfig(z)), and(s.includes(z, y), s.dropped(epochOf(z), y)))),
      ),
    ),
    by: ['items', 'commitsAreAlive', 'lackedIsDead', 'unknownIsDead'],
  },
  noGap: {
    rule: 'PROOF-117',
    says: 'no item skips a configuration that an earlier item has committed',
    holds: all([Zxid, Zxid], (y, z) => implies(and(s.committed(y), s.item(z), upTo(y, z)), precedes(y, z))),
    by: ['epochs', 'items', 'commitsSurvive', 'forgetting', 'itemsAreInOrder'],
  },
  countedKeep: {
    rule: 'PROOF-117',
    says: 'a server that a commit has counted keeps all of its writes',
    holds: all([Server, Zxid, Zxid], (n, z, y) =>
      implies(and(s.counted(z, n), s.includes(z, y)), s.disk(n, y)),
    ),
    by: [
      'acks',
      'items',
      'histories',
      'commitsSurvive',
      'dropping',
      'itemsAreInOrder',
      'acksStay',
      'disksMatch',
      'epochsClaimHistory',
    ],
  },
}

const guarantees: Claims = {
  oneLeader: { ...lemmas['oneLeader']!, by: ['oneLeader'] },
  leadersAreComplete: {
    rule: 'BROADCAST-71',
    says: 'a leader has all writes that earlier epochs commit',
    holds: all([Zxid, Zxid, Epoch], (z, y, e) =>
      implies(and(s.committed(z), s.includes(z, y), s.started(e), before(epochOf(z), e)), s.history(e, y)),
    ),
    by: ['commitsSurvive', 'dropping'],
  },
  oneOrder: {
    rule: 'BROADCAST-74',
    says: 'all committed writes lie in one history',
    // Up to each write w of a commit z, a later commit x has the same writes.
    holds: all([Zxid, Zxid, Zxid, Zxid], (z, x, w, y) =>
      implies(
        and(s.committed(z), s.committed(x), upTo(z, x), s.includes(z, w), upTo(y, w)),
        iff(s.includes(z, y), s.includes(x, y)),
      ),
    ),
    by: ['items', 'commitsSurvive', 'dropping', 'historiesMatch'],
  },
  durability: {
    rule: 'BROADCAST-77',
    says: 'a committed write stays on the disks of a quorum, of each configuration that commits it',
    holds: all([Zxid], (z) =>
      implies(
        s.committed(z),
        hasQuorum(s.newConfig(z), (n) => all([Zxid], (y) => implies(s.includes(z, y), s.disk(n, y)))),
      ),
    ),
    by: ['countedKeep', 'commitsHaveQuorums'],
  },
  oneChain: {
    rule: 'RECONFIGURATION-80',
    says: 'active configurations are committed, and the committed ones form one chain',
    holds: all([Server, Zxid, Zxid], (n, z, y) => {
      const isCommitted = (c: Term<'Config'>) =>
        some([Zxid], (x) => and(s.committed(x), same(s.newConfig(x), c)))
      const isBetween = and(before(s.oldConfig(z), s.newConfig(y)), before(s.newConfig(y), s.newConfig(z)))
      return and(
        isCommitted(s.active(n)),
        implies(and(s.committed(z), not(same(z, s.origin))), isCommitted(s.oldConfig(z))),
        implies(and(s.committed(z), s.committed(y)), not(isBetween)),
      )
    }),
    by: ['servers', 'items', 'noGap'],
    at: (_, z) => [['hasCause', z]],
  },
}

const record = (what: string, holds: Formula): Claim => ({
  rule: 'PROOF-63',
  says: `no step undoes ${what}`,
  holds,
  by: ['offers', 'histories', 'items', 'isFresh'],
})

const records: Claims = {
  leads: record(
    'a leadership',
    some([Offer, Epoch], (o, e) => and(s.leads(o), same(s.offerEpoch(o), e))),
  ),
  started: record('the start of an epoch', some([Epoch], s.started)),
  history: record('a proposal', some([Epoch, Zxid], s.history)),
  committed: record(
    'a commit',
    some([Zxid, Config, Config], (z, c, d) =>
      and(s.committed(z), same(s.oldConfig(z), c), same(s.newConfig(z), d)),
    ),
  ),
}

export const changingZab: Argument = {
  relations: s.relations,
  fields: s.fields,
  fixed: [s.quorumOf.id],
  axioms,
  start,
  steps,
  lemmas,
  consequences,
  claims,
  guarantees,
  records,
}
