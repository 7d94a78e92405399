/** Abstract Zab with changing members, as a first-order transition system. `changing-state.ts` explains its variables. */
import * as s from './changing-state.js'
import { C, storing } from './changing-storage.js'
import {
  add,
  all,
  and,
  type AnySort,
  assign,
  assignAll,
  before,
  Config,
  epochOf,
  type Formula,
  implies,
  member,
  not,
  Offer,
  or,
  parameter,
  Quorum,
  same,
  Server,
  set,
  some,
  type Term,
  upTo,
  yes,
  Zxid,
} from './logic.js'
import type { Statement, Step } from './protocol.js'
import { E, N, Z } from './zab-steps.js'

export const axioms: Readonly<Record<string, Statement>> = {
  quorumsMeet: {
    rule: 'PROOF-73',
    says: 'any two quorums of one configuration have a server in common',
    holds: all([Config, Quorum, Quorum], (c, q, r) =>
      implies(
        and(s.quorumOf(c, q), s.quorumOf(c, r)),
        some([Server], (n) => and(member(n, q), member(n, r))),
      ),
    ),
  },
  firstHasQuorum: {
    rule: 'PROOF-73',
    says: 'the first configuration has a quorum',
    holds: some([Quorum], (q) => s.quorumOf(s.firstConfig, q)),
  },
}

// Besides a server N, an epoch E, a zxid Z and a configuration C, steps have an offer, and an old and a new quorum.
export const O = parameter('O', Offer)
export const [Q, R] = [parameter('Q', Quorum), parameter('R', Quorum)]

/** q is a quorum of c, and each of its servers passes the test. */
export const isQuorum = (
  q: Term<'Quorum'>,
  c: Term<'Config'>,
  test: (n: Term<'Server'>) => Formula,
): Formula =>
  and(
    s.quorumOf(c, q),
    all([Server], (n) => implies(member(n, q), test(n))),
  )

const accepting = (epoch: Term<'Epoch'>) => [
  assign(s.accepted, [N], (e) => or(s.accepted(N, e), upTo(e, epoch))),
  assign(s.left, [N], (e) => or(s.left(N, e), before(e, epoch))),
]
const mayPropose = {
  isEstablished: { says: 'E is established', holds: s.established(E), neededBy: 'items' },
  isOfEpoch: { says: 'Z is a zxid of E', holds: s.isOf(E, Z), neededBy: 'items' },
  isNext: {
    says: 'Z is later than all items of E',
    holds: all([Zxid], (z) => implies(and(s.item(z), s.isOf(E, z)), before(z, Z))),
    neededBy: 'histories',
  },
}
const proposing = (config: Term<'Config'>) => ({
  effects: [add(s.item, Z), add(s.history, E, Z)],
  updates: [
    set(s.oldConfig, Z, s.nowActive(E)),
    set(s.newConfig, Z, config),
    set(s.nowSeen, E, config),
    set(s.oldCause, Z, s.nowCause(E)),
    set(s.lastItem, E, Z),
  ],
})
export const isNotAhead = or(
  before(s.current(N), s.offerCurrent(O)),
  and(
    same(s.current(N), s.offerCurrent(O)),
    all([Zxid], (z) => implies(s.disk(N, z), upTo(z, s.offerLast(O)))),
  ),
)
const isLatest = upTo(s.nowActive(E), s.newConfig(Z))

export const start: Step<AnySort> = {
  rule: 'PROOF-71',
  says: 'all servers begin with the first configuration',
  abstracts: ['BROADCAST-101'],
  parameters: [],
  guards: {},
  effects: [
    add(s.started, s.epochZero),
    ...[s.item, s.opening, s.committed].map((each) => add(each, s.origin)),
    assignAll(s.accepted, (_, e) => same(e, s.epochZero)),
    assignAll(s.acked, (_, z) => same(z, s.origin)),
    assign(s.counted, [s.origin], () => yes),
  ],
}

export const steps: Readonly<Record<string, Step<AnySort>>> = {
  offer: {
    rule: 'PROOF-80',
    says: 'N offers E',
    abstracts: ['BROADCAST-22', 'RECONFIGURATION-32'],
    // Z is the last zxid of N.
    parameters: [N, O, E, Z],
    guards: {
      isUnused: { says: 'O was not made before', holds: not(s.offered(O)), neededBy: 'promises' },
      isNew: { says: 'N has not accepted E before', holds: not(s.accepted(N, E)), neededBy: 'offers' },
      hasLast: { says: 'N has Z on disk', holds: or(s.disk(N, Z), same(Z, s.origin)), neededBy: 'offers' },
    },
    effects: [add(s.offered, O), assign(s.offerDisk, [O], (z) => s.disk(N, z))],
    updates: [
      set(s.offerEpoch, O, E),
      set(s.offerCurrent, O, s.current(N)),
      set(s.offerLast, O, Z),
      set(s.offerActive, O, s.active(N)),
      set(s.offerSeen, O, s.seen(N)),
      set(s.offerCause, O, s.cause(N)),
      set(s.offerSkipped, O, s.skipped(N)),
    ],
  },

  accept: {
    rule: 'PROOF-81',
    says: 'N accepts E, and counts for no leader',
    abstracts: ['BROADCAST-24'],
    parameters: [N, E],
    guards: {},
    effects: accepting(E),
  },

  promise: {
    rule: 'PROOF-81',
    says: 'N promises to follow O',
    abstracts: ['BROADCAST-24', 'BROADCAST-27', 'BROADCAST-68'],
    parameters: [N, O],
    guards: {
      isNew: {
        says: 'O was made, and its epoch is new to N',
        holds: and(s.offered(O), not(s.accepted(N, s.offerEpoch(O)))),
        neededBy: 'promises',
      },
      isNotNewer: {
        says: 'N has no newer active configuration than O',
        holds: upTo(s.active(N), s.offerActive(O)),
        neededBy: 'promisesHandOn',
      },
    },
    effects: [
      ...accepting(s.offerEpoch(O)),
      add(s.promised, O, N),
      assign(s.vouched, [O], (n) => or(s.vouched(O, n), and(same(n, N), isNotAhead))),
    ],
  },

  endDiscovery: {
    rule: 'PROOF-82',
    says: 'O ends discovery',
    abstracts: ['BROADCAST-28', 'BROADCAST-104', 'RECONFIGURATION-45'],
    // Z becomes the opening of E.
    parameters: [O, E, Z, Q, R],
    guards: {
      isOffered: {
        says: 'O was made, and Z is a zxid of its epoch',
        holds: and(s.offered(O), same(s.offerEpoch(O), E), s.isOf(E, Z)),
        neededBy: 'items',
      },
      isFirstTime: { says: 'O has not ended discovery before', holds: not(s.leads(O)), neededBy: 'items' },
      hasOldQuorum: {
        says: 'a quorum of its active configuration has promised, without being ahead or having a newer one active',
        holds: isQuorum(Q, s.offerActive(O), (n) => s.vouched(O, n)),
        neededBy: 'startsHaveQuorums',
      },
      hasNewQuorum: {
        says: 'a quorum of its pending configuration has promised, without having a newer one active',
        holds: isQuorum(R, s.offerSeen(O), (n) => s.promised(O, n)),
        neededBy: 'startsHaveQuorums',
      },
    },
    effects: [
      add(s.leads, O),
      add(s.started, E),
      assign(s.history, [E], (z) => s.offerDisk(O, z)),
      add(s.item, Z),
      add(s.opening, Z),
      assign(s.passed, [], (e) => or(s.passed(e), before(e, E))),
      assignAll(s.dropped, (e, z) => or(s.dropped(e, z), and(before(e, E), not(s.offerDisk(O, z))))),
      assignAll(s.forgotten, (e, c) => or(s.forgotten(e, c), and(before(e, E), not(s.offerKnows(O, c))))),
      assign(s.backed, [E], (n) => s.promised(O, n)),
    ],
    updates: [
      ...[s.startActive, s.nowActive].map((each) => set(each, E, s.offerActive(O))),
      ...[s.startSeen, s.nowSeen].map((each) => set(each, E, s.offerSeen(O))),
      set(s.oldConfig, Z, s.offerActive(O)),
      set(s.newConfig, Z, s.offerSeen(O)),
      set(s.oldCause, Z, s.offerCause(O)),
      ...[s.firstItem, s.lastItem].map((each) => set(each, E, Z)),
    ],
  },

  ...storing,

  acknowledge: {
    rule: 'PROOF-89',
    says: 'N acknowledges Z',
    abstracts: ['BROADCAST-47', 'BROADCAST-52'],
    parameters: [N, Z],
    guards: {
      isCurrent: {
        says: 'Z is of the currentEpoch of N',
        holds: s.isOf(s.current(N), Z),
        neededBy: 'acksStay',
      },
      hasNotLeft: {
        says: 'N has accepted no later epoch',
        holds: not(s.left(N, epochOf(Z))),
        neededBy: 'lackedIsDead',
      },
      isOnDisk: {
        says: 'Z is an opening, or N has it on disk',
        holds: or(s.opening(Z), s.disk(N, Z)),
        neededBy: 'acksStay',
      },
      hasActivated: {
        says: 'N has activated the old configuration of Z',
        holds: upTo(s.oldConfig(Z), s.active(N)),
        neededBy: 'acksStay',
      },
    },
    effects: [add(s.acked, N, Z)],
  },

  propose: {
    rule: 'PROOF-90',
    says: 'the leader of E proposes Z',
    abstracts: ['BROADCAST-51', 'RECONFIGURATION-21'],
    parameters: [E, Z],
    guards: mayPropose,
    ...proposing(s.nowSeen(E)),
  },

  reconfigure: {
    rule: 'PROOF-90',
    says: 'the leader of E proposes C',
    abstracts: ['RECONFIGURATION-20'],
    parameters: [E, Z, C],
    guards: {
      ...mayPropose,
      isNewer: { says: 'C is newer than the seen one', holds: before(s.nowSeen(E), C), neededBy: 'epochs' },
      isAlone: {
        says: 'no other configuration is pending',
        holds: same(s.nowSeen(E), s.nowActive(E)),
        neededBy: 'oneIsPending',
      },
    },
    ...proposing(C),
  },

  commit: {
    rule: 'PROOF-91',
    says: 'Z is committed',
    abstracts: ['BROADCAST-39', 'BROADCAST-54', 'RECONFIGURATION-21', 'RECONFIGURATION-42'],
    parameters: [E, Z, Q, R],
    guards: {
      isOpen: {
        says: 'Z is an uncommitted item of E',
        holds: and(s.item(Z), s.isOf(E, Z), not(s.committed(Z))),
        neededBy: 'epochs',
      },
      hasOldQuorum: {
        says: 'a quorum of its old configuration has stored Z in E, with that configuration active',
        holds: isQuorum(Q, s.oldConfig(Z), (n) => s.acked(n, Z)),
        neededBy: 'commitsHaveQuorums',
      },
      hasNewQuorum: {
        says: 'a quorum of its new configuration has stored Z in E, with the old one active',
        holds: isQuorum(R, s.newConfig(Z), (n) => s.acked(n, Z)),
        neededBy: 'commitsHaveQuorums',
      },
    },
    effects: [
      add(s.committed, Z),
      assign(s.counted, [Z], (n) => or(member(n, Q), member(n, R))),
      add(s.established, E),
    ],
    updates: [set(s.nowActive, E, s.newConfig(Z), isLatest), set(s.nowCause, E, Z, isLatest)],
  },
}
