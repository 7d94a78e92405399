/** The routine lemmas of the proof for changing members: its variables mean what their names say. `changing-lemmas.ts` has the ideas. */
import type { Claims } from './argument.js'
import * as s from './changing-state.js'
import {
  all,
  and,
  before,
  Config,
  Epoch,
  epochOf,
  type Formula,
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
import { lemmas } from './zab-lemmas.js'

const activates = (z: Term<'Zxid'>, c: Term<'Config'>): Formula =>
  and(s.committed(z), same(s.newConfig(z), c))

export const bookkeeping: Claims = {
  epochsRise: { ...lemmas['epochsRise']!, by: [] },
  servers: {
    rule: 'PROOF-100',
    says: 'a server has accepted the epochs on its disk, and its active configuration is committed',
    holds: all([Server, Zxid], (n, z) =>
      and(
        s.accepted(n, s.current(n)),
        implies(s.disk(n, z), s.accepted(n, epochOf(z))),
        upTo(s.active(n), s.seen(n)),
        activates(s.cause(n), s.active(n)),
      ),
    ),
    by: ['servers', 'epochsRise', 'histories', 'items', 'isFresh'],
  },
  skips: {
    rule: 'PROOF-100',
    says: 'a configuration that a server has skipped to is committed in an accepted epoch, and pending until it is active',
    holds: all([Server], (n) => {
      const [z, c] = [s.skipped(n), s.newConfig(s.skipped(n))]
      return and(s.committed(z), s.accepted(n, epochOf(z)), or(upTo(c, s.active(n)), same(c, s.seen(n))))
    }),
    by: ['epochsRise', 'items', 'forgetting', 'commitsSurvive', 'isFresh'],
  },
  offers: {
    rule: 'PROOF-101',
    says: 'an offer has only earlier epochs on its disk, and its active configuration is committed',
    holds: all([Offer, Zxid], (o, z) =>
      and(
        upTo(s.offerActive(o), s.offerSeen(o)),
        activates(s.offerCause(o), s.offerActive(o)),
        or(s.offerDisk(o, s.offerLast(o)), same(s.offerLast(o), s.origin)),
        implies(s.offered(o), before(s.offerCurrent(o), s.offerEpoch(o))),
        implies(s.offerDisk(o, z), before(epochOf(z), s.offerEpoch(o))),
        implies(s.leads(o), and(s.offered(o), s.started(s.offerEpoch(o)))),
      ),
    ),
    by: ['epochsRise', 'servers', 'items', 'isFresh'],
  },
  offerSkips: {
    rule: 'PROOF-101',
    says: 'an offer knows the configuration that it has skipped to, and an earlier epoch has committed it',
    holds: all([Offer], (o) => {
      const z = s.offerSkipped(o)
      return and(
        s.committed(z),
        implies(s.offered(o), before(epochOf(z), s.offerEpoch(o))),
        s.offerKnows(o, s.newConfig(z)),
      )
    }),
    by: ['epochsRise', 'skips', 'items', 'isFresh'],
  },
  promises: {
    rule: 'PROOF-102',
    says: 'a server promises an epoch to one offer, and has accepted that epoch',
    holds: all([Server, Offer, Offer], (n, o, p) =>
      and(
        implies(s.vouched(o, n), s.promised(o, n)),
        implies(s.promised(o, n), and(s.offered(o), s.accepted(n, s.offerEpoch(o)))),
        implies(and(s.promised(o, n), s.promised(p, n), same(s.offerEpoch(o), s.offerEpoch(p))), same(o, p)),
      ),
    ),
    by: ['promises'],
  },
  backers: {
    rule: 'PROOF-102',
    says: 'the servers with which an epoch has started have promised it only to its leader',
    holds: all([Server, Epoch, Offer], (n, e, o) =>
      implies(
        s.backed(e, n),
        and(s.accepted(n, e), implies(and(s.promised(o, n), same(s.offerEpoch(o), e)), s.leads(o))),
      ),
    ),
    by: ['promises'],
  },
  epochs: {
    rule: 'PROOF-103',
    says: 'a leader keeps its configurations until it is established, and then activates the pending one',
    holds: all([Epoch], (e) =>
      and(
        s.started(s.epochZero),
        not(s.established(s.epochZero)),
        s.committed(s.origin),
        s.opening(s.origin),
        upTo(s.startActive(e), s.startSeen(e)),
        upTo(s.nowActive(e), s.nowSeen(e)),
        implies(s.established(e), and(s.started(e), upTo(s.startSeen(e), s.nowActive(e)))),
        or(s.established(e), and(same(s.nowActive(e), s.startActive(e)), same(s.nowSeen(e), s.startSeen(e)))),
      ),
    ),
    by: ['offers', 'items', 'oneIsPending', 'isFresh'],
  },
  histories: {
    rule: 'PROOF-103',
    says: 'a history has only proposed writes, and none of a later epoch',
    holds: all([Epoch, Zxid], (e, z) =>
      implies(s.history(e, z), and(s.started(e), s.item(z), not(s.opening(z)), upTo(epochOf(z), e))),
    ),
    by: ['histories', 'offers', 'epochs', 'items', 'offersMatch', 'isFresh'],
  },
  items: {
    rule: 'PROOF-103',
    says: "an opening has the configurations with which its epoch began; any other item is in an established epoch's history",
    holds: all([Zxid], (z) => {
      const e = epochOf(z)
      return and(
        implies(or(s.committed(z), s.opening(z)), s.item(z)),
        implies(s.item(z), and(s.started(e), upTo(s.oldConfig(z), s.newConfig(z)))),
        implies(and(s.item(z), same(e, s.epochZero)), same(z, s.origin)),
        implies(
          s.opening(z),
          and(same(s.oldConfig(z), s.startActive(e)), same(s.newConfig(z), s.startSeen(e))),
        ),
        implies(
          and(s.item(z), not(s.opening(z))),
          and(s.established(e), s.history(e, z), upTo(s.startSeen(e), s.oldConfig(z))),
        ),
      )
    }),
    by: ['offers', 'epochs', 'isFresh'],
  },
  acks: {
    rule: 'PROOF-104',
    says: 'a server acknowledges items of accepted epochs, and never withdraws a counted acknowledgement',
    holds: all([Server, Zxid], (n, z) =>
      and(
        implies(s.counted(z, n), and(s.acked(n, z), s.committed(z))),
        implies(s.acked(n, z), and(s.item(z), s.accepted(n, epochOf(z)))),
      ),
    ),
    by: ['isAcceptedItem'],
  },
  dropping: {
    rule: 'PROOF-105',
    says: 'a write is dropped for all epochs before one that starts without it',
    holds: all([Epoch, Epoch, Zxid], (e, f, z) =>
      and(
        implies(or(s.dropped(e, z), and(before(e, f), s.started(f))), s.passed(e)),
        implies(
          and(before(e, f), or(s.dropped(f, z), and(s.started(f), not(s.inherited(f, z))))),
          s.dropped(e, z),
        ),
      ),
    ),
    by: ['offers'],
  },
  forgetting: {
    rule: 'PROOF-105',
    says: 'a configuration is forgotten for all epochs before one that starts without knowing it',
    holds: all([Epoch, Epoch, Config], (e, f, c) =>
      and(
        implies(s.forgotten(e, c), s.passed(e)),
        implies(
          and(before(e, f), or(s.forgotten(f, c), and(s.started(f), not(s.startKnows(f, c))))),
          s.forgotten(e, c),
        ),
      ),
    ),
    by: [],
  },

  // These three lead from a sort back to itself, so other proofs assume only instances of them (PROOF-121).
  hasSuccessor: {
    rule: 'PROOF-105',
    says: 'an epoch is passed only if a later one has started',
    holds: all([Epoch], (e) =>
      implies(
        s.passed(e),
        some([Epoch], (f) => and(before(e, f), s.started(f))),
      ),
    ),
    by: [],
  },
  hasItems: {
    rule: 'PROOF-106',
    says: 'an epoch has an opening, an item with its seen configuration, and once established a commit of its active one',
    holds: all([Epoch], (e) => {
      const [first, last, cause] = [s.firstItem(e), s.lastItem(e), s.nowCause(e)]
      return and(
        implies(s.started(e), and(s.opening(first), s.isOf(e, first))),
        implies(s.started(e), and(s.item(last), s.isOf(e, last), same(s.newConfig(last), s.nowSeen(e)))),
        implies(s.established(e), and(s.isOf(e, cause), activates(cause, s.nowActive(e)))),
      )
    }),
    by: ['epochs', 'items', 'isFresh'],
  },
  hasCause: {
    rule: 'PROOF-106',
    says: 'an earlier commit has activated the old configuration of each item',
    holds: all([Zxid], (z) =>
      implies(
        and(s.item(z), not(same(z, s.origin))),
        and(before(s.oldCause(z), z), activates(s.oldCause(z), s.oldConfig(z))),
      ),
    ),
    by: ['offers', 'items', 'isFresh', 'causeIsEarlier'],
    at: (z: Term<'Zxid'>) => [['hasItems', epochOf(z)]],
  },
}
