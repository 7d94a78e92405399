/** The inductive invariant of `changing-steps.ts`. Each lemma names the premises with which the steps keep it (PROOF-120). */
import type { Claims } from './argument.js'
import { bookkeeping } from './changing-bookkeeping.js'
import * as s from './changing-state.js'
import { isQuorum } from './changing-steps.js'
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
  Quorum,
  same,
  Server,
  some,
  type Term,
  upTo,
  Zxid,
} from './logic.js'

export const hasQuorum = (c: Term<'Config'>, test: (n: Term<'Server'>) => Formula): Formula =>
  some([Quorum], (q) => isQuorum(q, c, test))
export const hasLeft = (c: Term<'Config'>, e: Term<'Epoch'>): Formula => hasQuorum(c, (n) => s.left(n, e))
/** A quorum of the configuration has left the item's epoch without acknowledging it. */
export const blocks = (c: Term<'Config'>, z: Term<'Zxid'>): Formula =>
  hasQuorum(c, (n) => and(s.left(n, epochOf(z)), not(s.acked(n, z))))
/** PROOF-114: the item can't be committed any more. */
export const dead = (z: Term<'Zxid'>): Formula => or(blocks(s.oldConfig(z), z), blocks(s.newConfig(z), z))
/** The item's leader can't go on in the item's new configuration: it never becomes active, or its quorum has left. */
export const fenced = (z: Term<'Zxid'>): Formula =>
  or(hasLeft(s.newConfig(z), epochOf(z)), blocks(s.oldConfig(z), z))
/** The offer has reached the item's epoch, and has its write unless that is dropped. */
export const offerHas = (o: Term<'Offer'>, z: Term<'Zxid'>): Formula =>
  and(upTo(epochOf(z), s.offerCurrent(o)), or(s.opening(z), s.offerDisk(o, z), s.dropped(epochOf(z), z)))
/** The configuration of y is that of z, or was active before. */
export const precedes = (y: Term<'Zxid'>, z: Term<'Zxid'>): Formula =>
  or(upTo(s.newConfig(y), s.oldConfig(z)), same(s.newConfig(y), s.newConfig(z)))

/** What a server has stored, or an offer has copied from it. */
interface Storage {
  readonly epoch: Term<'Epoch'>
  readonly has: (z: Term<'Zxid'>) => Formula
  readonly knows: (c: Term<'Config'>) => Formula
}
const ofServers = (test: (storage: Storage) => Formula): Formula =>
  all([Server], (n) => test({ epoch: s.current(n), has: (z) => s.disk(n, z), knows: (c) => s.knows(n, c) }))
const ofOffers = (test: (storage: Storage) => Formula): Formula =>
  all([Offer], (o) =>
    test({
      epoch: s.offerCurrent(o),
      has: (z) => s.offerDisk(o, z),
      knows: (c) => or(s.offerKnows(o, c), upTo(c, s.newConfig(s.offerSkipped(o)))),
    }),
  )

const matches = ({ has }: Pick<Storage, 'has'>): Formula =>
  and(
    all([Zxid], (z) => implies(has(z), s.history(epochOf(z), z))),
    all([Zxid, Zxid], (z, y) => implies(and(has(z), upTo(y, z)), iff(has(y), s.history(epochOf(z), y)))),
  )
const epochClaimsHistory = ({ epoch, has }: Storage): Formula =>
  and(
    s.started(epoch),
    all([Zxid], (z) => implies(s.inherited(epoch, z), or(has(z), s.dropped(epoch, z)))),
  )
const epochClaimsConfigs = ({ epoch, knows }: Storage): Formula =>
  all([Config], (c) => implies(s.startKnows(epoch, c), or(knows(c), s.forgotten(epoch, c))))
const logClaimsConfigs = ({ has, knows }: Storage): Formula =>
  all([Zxid, Config], (z, c) =>
    implies(
      and(has(z), or(same(c, s.newConfig(z)), s.startKnows(epochOf(z), c))),
      or(knows(c), s.forgotten(epochOf(z), c)),
    ),
  )

export const lemmas: Claims = {
  ...bookkeeping,
  oneLeader: {
    rule: 'BROADCAST-70',
    says: 'an epoch has at most one leader',
    holds: all([Offer, Offer], (o, p) =>
      implies(and(s.leads(o), s.leads(p), same(s.offerEpoch(o), s.offerEpoch(p))), same(o, p)),
    ),
    by: ['offers', 'isFresh'],
  },
  oneIsPending: {
    rule: 'PROOF-107',
    says: "an item's configuration is active at its leader, or is the one that is pending there",
    holds: all([Zxid], (z) => {
      const [active, seen] = [s.nowActive(epochOf(z)), s.nowSeen(epochOf(z))]
      return implies(
        and(s.item(z), before(active, s.newConfig(z))),
        and(not(s.committed(z)), same(s.oldConfig(z), active), same(s.newConfig(z), seen)),
      )
    }),
    by: ['oneIsPending', 'items', 'isFresh'],
  },
  itemsAreInOrder: {
    rule: 'PROOF-107',
    says: 'the items of an epoch begin with its opening, and skip no configuration',
    holds: all([Zxid, Zxid], (y, z) =>
      implies(
        and(s.item(y), s.item(z), before(y, z), s.isOf(epochOf(y), z)),
        and(not(s.opening(z)), precedes(y, z)),
      ),
    ),
    by: ['items', 'oneIsPending', 'isFresh'],
  },

  historiesMatch: {
    rule: 'PROOF-108',
    says: "up to each of its writes, a history is that of the write's epoch",
    holds: all([Epoch], (e) => matches({ has: (z) => s.history(e, z) })),
    by: ['histories', 'offersMatch', 'isFresh'],
  },
  disksMatch: {
    rule: 'PROOF-108',
    says: "up to each of its writes, a disk has the history of that write's epoch",
    holds: ofServers(matches),
    by: ['histories', 'historiesMatch', 'isFresh'],
  },
  offersMatch: {
    rule: 'PROOF-108',
    says: "up to each of its writes, an offer has the history of that write's epoch",
    holds: ofOffers(matches),
    by: ['histories', 'disksMatch', 'isFresh'],
  },

  epochsClaimHistory: {
    rule: 'PROOF-109',
    says: 'a server has the writes with which its currentEpoch began, except dropped ones',
    holds: ofServers(epochClaimsHistory),
    by: ['dropping', 'isLatestEpoch', 'hasBeginning', 'isFresh'],
  },
  offersClaimHistory: {
    rule: 'PROOF-109',
    says: 'an offer has the writes with which its currentEpoch began, except dropped ones',
    holds: ofOffers(epochClaimsHistory),
    by: ['epochsClaimHistory', 'isFresh'],
  },
  epochsClaimConfigs: {
    rule: 'PROOF-110',
    says: 'a server knows the configurations with which its currentEpoch began, except forgotten ones',
    holds: ofServers(epochClaimsConfigs),
    by: ['serversHaveItems', 'knowsBeginning', 'forgetsSafely', 'skipsForward', 'isFresh'],
  },
  logsClaimConfigs: {
    rule: 'PROOF-110',
    says: 'a server knows the configurations of its writes, and those with which their epochs began, except forgotten ones',
    holds: ofServers(logClaimsConfigs),
    by: ['serversHaveItems', 'knowsCopied', 'forgetsSafely', 'skipsForward', 'isFresh'],
  },
  offersClaimConfigs: {
    rule: 'PROOF-110',
    says: 'an offer knows the configurations that its currentEpoch and its writes claim, except forgotten ones',
    holds: and(ofOffers(epochClaimsConfigs), ofOffers(logClaimsConfigs)),
    by: ['offersHaveItems', 'epochsClaimConfigs', 'logsClaimConfigs', 'isFresh'],
  },

  acksStay: {
    rule: 'PROOF-111',
    says: 'a server that has acknowledged an item keeps its epoch, its old configuration, and the write unless it is dropped',
    holds: all([Server, Zxid], (n, z) =>
      implies(
        s.acked(n, z),
        and(
          upTo(epochOf(z), s.current(n)),
          upTo(s.oldConfig(z), s.active(n)),
          or(s.opening(z), s.disk(n, z), s.dropped(epochOf(z), z)),
        ),
      ),
    ),
    by: ['acks', 'items', 'dropping', 'isLatestEpoch', 'isFresh'],
  },
  promisesHandOn: {
    rule: 'PROOF-112',
    says: 'an offer has activated the old configuration of each item that a server acknowledged before its promise',
    holds: all([Server, Offer, Zxid], (n, o, z) =>
      implies(
        and(s.promised(o, n), s.acked(n, z), before(epochOf(z), s.offerEpoch(o))),
        upTo(s.oldConfig(z), s.offerActive(o)),
      ),
    ),
    by: ['epochsRise', 'promises', 'acks', 'items', 'acksStay', 'isFresh'],
  },
  vouchersHandOn: {
    rule: 'PROOF-112',
    says: 'an offer has each item that a server acknowledged before it vouched, except dropped ones',
    holds: all([Server, Offer, Zxid], (n, o, z) =>
      implies(and(s.vouched(o, n), s.acked(n, z), before(epochOf(z), s.offerEpoch(o))), offerHas(o, z)),
    ),
    by: ['epochsRise', 'promises', 'handsOn'],
  },
  offersFollowCauses: {
    rule: 'PROOF-112',
    says: "a server that helped to commit an offer's active configuration promises only a later epoch",
    holds: all([Server, Offer], (n, o) =>
      implies(
        and(s.promised(o, n), s.counted(s.offerCause(o), n)),
        before(epochOf(s.offerCause(o)), s.offerEpoch(o)),
      ),
    ),
    by: ['epochsRise', 'offers', 'promises', 'acks'],
  },

  commitsHaveQuorums: {
    rule: 'PROOF-113',
    says: 'a commit has counted quorums of its old and its new configuration',
    holds: all([Zxid], (z) =>
      implies(
        s.committed(z),
        and(...[s.oldConfig(z), s.newConfig(z)].map((c) => hasQuorum(c, (n) => s.counted(z, n)))),
      ),
    ),
    by: ['items', 'isFresh'],
  },
  startsHaveQuorums: {
    rule: 'PROOF-113',
    says: "an epoch has started with quorums of its leader's active and seen configuration",
    holds: all([Epoch], (e) =>
      implies(
        and(s.started(e), not(same(e, s.epochZero))),
        and(...[s.startActive(e), s.startSeen(e)].map((c) => hasQuorum(c, (n) => s.backed(e, n)))),
      ),
    ),
    by: ['promises'],
  },
  lackedIsDead: {
    rule: 'PROOF-114',
    says: 'an item is dead if a later leader lacks one of its writes',
    holds: all([Zxid, Zxid], (z, y) =>
      implies(and(s.item(z), s.includes(z, y), s.dropped(epochOf(z), y)), dead(z)),
    ),
    by: ['acks', 'items', 'dropping', 'isFresh', 'isLate', 'coversLiving'],
  },
  unknownIsDead: {
    rule: 'PROOF-114',
    says: "an item is dead if a later leader doesn't know its new configuration",
    holds: all([Zxid], (z) => implies(and(s.item(z), s.forgotten(epochOf(z), s.newConfig(z))), dead(z))),
    by: ['acks', 'items', 'forgetting', 'isFresh', 'isLate', 'coversLiving'],
  },
  passedIsFenced: {
    rule: 'PROOF-115',
    says: "once a later epoch has started, a leader can't go on in the last configuration that it has proposed",
    holds: all([Zxid], (z) =>
      implies(and(s.item(z), s.passed(epochOf(z)), same(s.newConfig(z), s.nowSeen(epochOf(z)))), fenced(z)),
    ),
    by: ['acks', 'items', 'oneIsPending', 'isFresh', 'isLate', 'fences'],
  },
}
