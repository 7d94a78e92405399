/** PROOF-120: the claims that hold whenever a step of `changing-steps.ts` can be taken. The lemmas name them as premises. */
import type { Claim, Claims } from './argument.js'
import { discovery } from './changing-discovery.js'
import { hasLeft, offerHas } from './changing-lemmas.js'
import * as s from './changing-state.js'
import { isNotAhead, O } from './changing-steps.js'
import { all, and, Config, Epoch, epochOf, implies, not, or, same, upTo, Zxid } from './logic.js'
import { E, N, Z } from './zab-steps.js'

const rule = 'PROOF-120'

const isLatestEpoch: Claim = {
  rule,
  says: 'the currentEpoch of N is not later than E',
  holds: upTo(s.current(N), E),
  by: ['epochsRise', 'servers'],
}

const knowsBeginning: Claim = {
  rule,
  says: 'N knows the configurations with which the epoch of Z began, except forgotten ones',
  holds: all([Config], (c) =>
    implies(s.startKnows(epochOf(Z), c), or(s.knows(N, c), s.forgotten(epochOf(Z), c))),
  ),
  by: ['logsClaimConfigs'],
}

const proposing: Claims = {
  isLate: {
    rule,
    says: 'if E is passed, a quorum that its leader needs has left it',
    holds: implies(s.passed(E), or(hasLeft(s.nowActive(E), E), hasLeft(s.nowSeen(E), E))),
    by: ['epochs', 'items', 'commitsAreAlive', 'passedIsFenced', 'oneIsPending'],
    at: () => [['hasItems', E]],
  },
}

export const claims: Readonly<Record<string, Claims>> = {
  promise: {
    handsOn: {
      rule,
      says: 'if N is not ahead, the offer has each item that N has acknowledged',
      holds: all([Zxid], (z) => implies(and(isNotAhead, s.acked(N, z)), offerHas(O, z))),
      by: [
        'acksStay',
        'acks',
        'items',
        'offers',
        'epochs',
        'histories',
        'offersMatch',
        'offersClaimHistory',
        'dropping',
      ],
    },
  },
  endDiscovery: discovery,
  see: {
    forgetsSafely: {
      rule,
      says: 'a pending configuration that N replaces is forgotten for each epoch on its disk, except E',
      holds: all([Epoch, Zxid], (e, z) =>
        implies(
          and(not(same(s.seen(N), s.active(N))), or(same(e, s.current(N)), and(s.disk(N, z), s.isOf(e, z)))),
          or(same(e, E), s.forgotten(e, s.seen(N))),
        ),
      ),
      by: ['epochsRise', 'servers', 'forgetting'],
    },
  },
  skip: {
    skipsForward: {
      rule,
      says: 'N has not skipped to a newer configuration before',
      holds: upTo(s.newConfig(s.skipped(N)), s.newConfig(Z)),
      by: ['servers', 'skips'],
    },
  },
  truncate: { isLatestEpoch },
  copy: {
    isLatestEpoch,
    knowsCopied: {
      rule,
      says: 'N knows each configuration that is not forgotten for the epochs before E',
      holds: all([Zxid, Config], (z, c) =>
        implies(and(s.history(E, z), not(s.isOf(E, z))), or(s.knows(N, c), s.forgotten(epochOf(z), c))),
      ),
      by: ['histories', 'forgetting'],
    },
  },
  writeCurrentEpoch: { isLatestEpoch },
  recoverEpoch: {
    hasBeginning: {
      rule,
      says: 'N has the writes with which the epoch of Z began',
      holds: all([Zxid], (z) =>
        and(s.started(epochOf(Z)), implies(s.inherited(epochOf(Z), z), s.disk(N, z))),
      ),
      by: ['histories', 'disksMatch'],
    },
    knowsBeginning,
  },
  recoverOpening: { knowsBeginning: { ...knowsBeginning, by: ['forgetting'] } },
  acknowledge: {
    isAcceptedItem: {
      rule,
      says: 'Z is an item of an epoch that N has accepted',
      holds: and(s.item(Z), s.accepted(N, epochOf(Z))),
      by: ['servers', 'items', 'serversHaveItems'],
    },
  },
  propose: proposing,
  reconfigure: proposing,
}
