/** PROOF-116: the heart of the proof for changing members. These claims hold whenever the offer O may end discovery for the epoch E. */
import type { Claims } from './argument.js'
import { dead, fenced, hasLeft } from './changing-lemmas.js'
import * as s from './changing-state.js'
import { O, Q } from './changing-steps.js'
import {
  all,
  and,
  before,
  Epoch,
  epochOf,
  type Formula,
  implies,
  member,
  not,
  or,
  same,
  Server,
  type Term,
  upTo,
  Zxid,
} from './logic.js'
import { E } from './zab-steps.js'

const rule = 'PROOF-116'
const [active, seen, cause] = [s.offerActive(O), s.offerSeen(O), s.offerCause(O)]

const isEarlier = (z: Term<'Zxid'>): Formula => before(epochOf(z), E)
const needsActive = (z: Term<'Zxid'>): Formula =>
  or(same(s.oldConfig(z), active), same(s.newConfig(z), active))
const knowsConfig = (z: Term<'Zxid'>): Formula =>
  or(s.offerKnows(O, s.newConfig(z)), s.forgotten(epochOf(z), s.newConfig(z)))
/** The offer has the item's writes and knows its configuration, except for what another epoch has given up. */
const inherits = (z: Term<'Zxid'>): Formula =>
  and(
    all([Zxid], (y) => implies(s.includes(z, y), or(s.offerDisk(O, y), s.dropped(epochOf(z), y)))),
    knowsConfig(z),
  )
/** The offer inherits the item, or the item itself is dropped. */
const covers = (z: Term<'Zxid'>): Formula =>
  or(inherits(z), and(s.history(epochOf(z), z), s.dropped(epochOf(z), z)))
const isAbandoned = or(hasLeft(active, E), hasLeft(seen, E))
const byQuorums = ['quorumsMeet', 'commitsHaveQuorums', 'acks']

export const discovery: Claims = {
  // First, the offer has all that earlier epochs have committed.
  skipsOneAtMost: {
    rule,
    says: 'an offer that has skipped to a configuration has its predecessor active',
    holds: upTo(s.oldConfig(s.offerSkipped(O)), active),
    by: [...byQuorums, 'items', 'offerSkips', 'promisesHandOn'],
  },
  knowsSkipped: {
    rule,
    says: 'the offer has skipped only forgotten configurations',
    holds: all([Zxid], (z) =>
      implies(and(s.item(z), upTo(s.newConfig(z), s.newConfig(s.offerSkipped(O)))), knowsConfig(z)),
    ),
    by: ['skipsOneAtMost', 'offerSkips', 'noGap', 'forgetting', 'epochs', 'items', 'itemsAreInOrder'],
  },
  coversVouched: {
    rule,
    says: 'the offer covers each item that a server of its old quorum has acknowledged',
    holds: all([Server, Zxid], (n, z) => implies(and(member(n, Q), s.acked(n, z), isEarlier(z)), covers(z))),
    by: [
      'knowsSkipped',
      'vouchersHandOn',
      'offersMatch',
      'offersClaimHistory',
      'offersClaimConfigs',
      'acks',
      'items',
      'histories',
      'itemsAreInOrder',
      'dropping',
      'forgetting',
    ],
  },
  causeIsEarlier: {
    rule,
    says: "an earlier epoch has committed the offer's active configuration",
    holds: isEarlier(cause),
    by: [...byQuorums, 'offers', 'promises', 'offersFollowCauses'],
  },
  coversActive: {
    rule,
    says: 'the offer covers each commit that needed its active configuration',
    holds: all([Zxid], (z) => implies(and(s.committed(z), isEarlier(z), needsActive(z)), covers(z))),
    by: [...byQuorums, 'coversVouched'],
  },
  noneIsBeyond: {
    rule,
    says: "no commit was proposed with the offer's pending configuration active",
    holds: all([Zxid], (z) =>
      implies(and(s.committed(z), isEarlier(z), same(s.oldConfig(z), seen)), same(seen, active)),
    ),
    by: [...byQuorums, 'offers', 'promisesHandOn'],
  },
  knowsAll: {
    rule,
    says: 'the offer knows each configuration that an earlier epoch has committed',
    holds: all([Zxid], (z) => implies(and(s.committed(z), isEarlier(z)), s.offerKnows(O, s.newConfig(z)))),
    by: ['offers', 'items', 'commitsSurvive', 'noGap', 'coversActive', 'noneIsBeyond'],
    at: (z) => [['hasCause', z]],
    byInduction: true,
  },

  // Second, no other leader has this epoch. If a later one has started already, this one will commit nothing.
  sharesConfig: {
    rule,
    says: 'the first epoch from E on that has started shares a configuration with the offer',
    holds: all([Epoch], (f) =>
      implies(
        and(
          s.started(f),
          upTo(E, f),
          all([Epoch], (e) => implies(and(s.started(e), upTo(E, e)), upTo(f, e))),
        ),
        or(same(s.startActive(f), active), same(s.startActive(f), seen), same(s.startSeen(f), active)),
      ),
    ),
    by: ['offers', 'items', 'knowsAll', 'causeIsEarlier', 'commitsSurvive', 'forgetting', 'itemsAreInOrder'],
    at: (f: Term<'Epoch'>) => [
      ['hasItems', f],
      ['hasCause', s.firstItem(f)],
    ],
  },
  isFresh: {
    rule,
    says: 'E has not started before',
    holds: not(s.started(E)),
    by: ['sharesConfig', 'causeIsEarlier', 'quorumsMeet', 'startsHaveQuorums', 'promises', 'backers'],
  },
  isOvertaken: {
    rule,
    says: 'if a later epoch has started, a quorum that the offer needs has left E',
    holds: all([Epoch], (f) => implies(and(s.started(f), before(E, f)), isAbandoned)),
    by: ['sharesConfig', 'isFresh', 'startsHaveQuorums', 'backers', 'epochsRise'],
    byInduction: true,
  },
  isLate: {
    rule,
    says: 'if E is passed, a quorum that the offer needs has left it',
    holds: implies(s.passed(E), isAbandoned),
    by: ['isOvertaken'],
    at: () => [['hasSuccessor', E]],
  },

  // Third, earlier epochs can commit nothing more that the offer lacks.
  isNear: {
    rule,
    says: "each earlier item precedes the offer's active configuration, or needs a quorum that the offer needs too",
    holds: all([Zxid], (z) =>
      implies(and(s.item(z), isEarlier(z)), or(upTo(z, cause), needsActive(z), same(s.oldConfig(z), seen))),
    ),
    by: ['offers', 'knowsAll', 'noGap'],
    at: (z) => [['hasCause', z]],
  },
  coversPast: {
    rule,
    says: 'the offer covers each item up to the commit of its active configuration',
    holds: all([Zxid], (z) => implies(and(s.item(z), upTo(z, cause)), covers(z))),
    by: [
      'offers',
      'epochs',
      'items',
      'causeIsEarlier',
      'coversActive',
      'commitsSurvive',
      'dropping',
      'forgetting',
      'itemsAreInOrder',
    ],
  },
  coversLiving: {
    rule,
    says: 'the offer inherits each earlier item that is not dead',
    holds: all([Zxid], (z) => implies(and(s.item(z), isEarlier(z)), or(inherits(z), dead(z)))),
    by: [
      'epochsRise',
      'offers',
      'promises',
      'isNear',
      'coversPast',
      'coversVouched',
      'promisesHandOn',
      'lackedIsDead',
    ],
  },
  fences: {
    rule,
    says: "the offer's quorums stop each earlier leader that no other epoch has passed",
    holds: all([Zxid], (z) =>
      implies(
        and(s.item(z), isEarlier(z), not(s.passed(epochOf(z))), same(s.newConfig(z), s.nowSeen(epochOf(z)))),
        fenced(z),
      ),
    ),
    by: [
      'epochsRise',
      'offers',
      'promises',
      'epochs',
      'items',
      'isNear',
      'coversVouched',
      'promisesHandOn',
      'dropping',
      'forgetting',
      'oneIsPending',
      'itemsAreInOrder',
    ],
  },
}
