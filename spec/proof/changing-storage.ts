/** The steps of `changing-steps.ts` in which a server stores configurations, writes and its currentEpoch. Their guards fix the order. */
import * as s from './changing-state.js'
import {
  all,
  and,
  type AnySort,
  assign,
  before,
  Config,
  epochOf,
  implies,
  not,
  or,
  parameter,
  same,
  set,
  some,
  upTo,
  Zxid,
} from './logic.js'
import type { Step } from './protocol.js'
import { E, N, Z } from './zab-steps.js'

export const C = parameter('C', Config)

const isInEpoch = {
  says: 'E has ended discovery, and is the acceptedEpoch of N',
  holds: and(s.started(E), s.accepted(N, E), not(s.left(N, E))),
}
const keeping = {
  keepsBeginning: {
    says: 'N keeps the writes with which E began',
    holds: all([Zxid], (z) => implies(and(s.disk(N, z), s.inherited(E, z)), upTo(z, Z))),
    neededBy: 'epochsClaimHistory',
  },
  keepsCommits: {
    says: 'N keeps each write of E whose commit has counted it',
    holds: all([Zxid], (z) => implies(and(s.disk(N, z), s.isOf(E, z), s.counted(z, N)), upTo(z, Z))),
    neededBy: 'acks',
  },
}
/** The leader forgets the acknowledgements of removed writes with the connection (BROADCAST-61). */
const withdrawing = assign(s.acked, [N], (z) =>
  and(s.acked(N, z), not(and(s.isOf(E, z), s.disk(N, z), before(Z, z)))),
)
const knowing = (neededBy: string) => ({
  knowsActive: {
    says: 'N knows all configurations up to the one that was active when E began',
    holds: s.knowsUpTo(N, s.startActive(E)),
    neededBy,
  },
  knowsSeen: {
    says: 'N knows the configuration that was pending when E began',
    holds: s.knows(N, s.startSeen(E)),
    neededBy,
  },
})
const synchronized = {
  isInEpoch: { ...isInEpoch, neededBy: 'servers' },
  ...knowing('epochsClaimConfigs'),
  hasBeginning: {
    says: 'N has the writes with which E began on disk',
    holds: all([Zxid], (z) => implies(s.inherited(E, z), s.disk(N, z))),
    neededBy: 'epochsClaimHistory',
  },
}

export const storing: Readonly<Record<string, Step<AnySort>>> = {
  see: {
    rule: 'PROOF-83',
    says: 'N, in E, stores C as its seen one',
    abstracts: ['BROADCAST-102', 'RECONFIGURATION-22', 'RECONFIGURATION-41'],
    parameters: [N, E, C],
    guards: {
      isNotOlder: {
        says: 'C is not older than the active one',
        holds: upTo(s.active(N), C),
        neededBy: 'servers',
      },
      keepsPending: {
        says: 'N replaces a pending configuration only if the leader of E has never known it',
        holds: or(
          same(s.seen(N), s.active(N)),
          and(
            isInEpoch.holds,
            not(s.startKnows(E, s.seen(N))),
            not(some([Zxid], (z) => and(s.item(z), s.isOf(E, z), same(s.newConfig(z), s.seen(N))))),
          ),
        ),
        neededBy: 'logsClaimConfigs',
      },
    },
    effects: [],
    updates: [set(s.seen, N, C)],
  },

  skip: {
    rule: 'PROOF-84',
    says: 'N skips to the configuration of Z, which becomes its seen one',
    abstracts: ['BROADCAST-102', 'RECONFIGURATION-46'],
    parameters: [N, Z],
    guards: {
      isCommitted: { says: 'Z is committed', holds: s.committed(Z), neededBy: 'skips' },
      hasAccepted: {
        says: 'N has accepted the epoch of Z',
        holds: s.accepted(N, epochOf(Z)),
        neededBy: 'skips',
      },
      isNotOlder: {
        says: 'N has seen no newer configuration',
        holds: upTo(s.seen(N), s.newConfig(Z)),
        neededBy: 'logsClaimConfigs',
      },
    },
    effects: [],
    updates: [set(s.seen, N, s.newConfig(Z)), set(s.skipped, N, Z)],
  },

  activate: {
    rule: 'PROOF-85',
    says: 'N activates the configuration of Z',
    abstracts: ['BROADCAST-103', 'RECONFIGURATION-23', 'RECONFIGURATION-24', 'ELECTION-77'],
    parameters: [N, Z],
    guards: {
      isCommitted: { says: 'Z is committed', holds: s.committed(Z), neededBy: 'servers' },
      isNewer: {
        says: 'it is newer than the active one',
        holds: before(s.active(N), s.newConfig(Z)),
        neededBy: 'acksStay',
      },
    },
    effects: [],
    updates: [
      set(s.active, N, s.newConfig(Z)),
      set(s.seen, N, s.newConfig(Z), before(s.seen(N), s.newConfig(Z))),
      set(s.cause, N, Z),
    ],
  },

  truncate: {
    rule: 'PROOF-86',
    says: 'N, in E, removes all writes after Z from its disk',
    abstracts: ['BROADCAST-41', 'BROADCAST-61'],
    parameters: [N, E, Z],
    guards: { isInEpoch: { ...isInEpoch, neededBy: 'acksStay' }, ...keeping },
    effects: [assign(s.disk, [N], (z) => and(s.disk(N, z), upTo(z, Z))), withdrawing],
  },

  copy: {
    rule: 'PROOF-87',
    says: "N's disk becomes the history of E up to Z",
    abstracts: ['BROADCAST-45', 'BROADCAST-46', 'BROADCAST-52', 'RECONFIGURATION-22'],
    parameters: [N, E, Z],
    guards: {
      isInEpoch: { ...isInEpoch, neededBy: 'acksStay' },
      ...keeping,
      ...knowing('logsClaimConfigs'),
      knowsProposed: {
        says: 'N knows each configuration that E has proposed up to Z',
        holds: all([Zxid], (z) =>
          implies(and(s.history(E, z), s.isOf(E, z), upTo(z, Z)), s.knows(N, s.newConfig(z))),
        ),
        neededBy: 'logsClaimConfigs',
      },
    },
    effects: [assign(s.disk, [N], (z) => and(s.history(E, z), upTo(z, Z))), withdrawing],
  },

  writeCurrentEpoch: {
    rule: 'PROOF-88',
    says: 'N writes E as its currentEpoch',
    abstracts: ['BROADCAST-30', 'BROADCAST-47'],
    parameters: [N, E],
    guards: synchronized,
    effects: [],
    updates: [set(s.current, N, E)],
  },

  recoverEpoch: {
    rule: 'PROOF-88',
    says: 'N takes its currentEpoch from Z',
    abstracts: ['BROADCAST-14'],
    parameters: [N, Z],
    guards: {
      isOnDisk: { says: 'N has Z on disk', holds: s.disk(N, Z), neededBy: 'epochsClaimHistory' },
      isLater: {
        says: 'the currentEpoch of N rises',
        holds: before(s.current(N), epochOf(Z)),
        neededBy: 'acksStay',
      },
    },
    effects: [],
    updates: [set(s.current, N, epochOf(Z))],
  },

  // A snapshot's zxid can be the opening of an epoch without writes, which `disk` doesn't record.
  recoverOpening: {
    rule: 'PROOF-88',
    says: 'N, in E, takes its currentEpoch from the opening Z',
    abstracts: ['BROADCAST-14'],
    parameters: [N, E, Z],
    guards: {
      ...synchronized,
      isBetween: {
        says: 'the epoch of Z has ended discovery, and lies between the currentEpoch of N and E',
        holds: and(s.started(epochOf(Z)), upTo(s.current(N), epochOf(Z)), upTo(epochOf(Z), E)),
        neededBy: 'acksStay',
      },
    },
    effects: [],
    updates: [set(s.current, N, epochOf(Z))],
  },
}
