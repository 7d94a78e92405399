/** Abstract Zab as a first-order transition system, without messages, roles and crashes. `zoospec prove` verifies it for any size. */
import {
  add,
  all,
  and,
  assign,
  before,
  Epoch,
  epochOf,
  EpochQuorum,
  implies,
  member,
  not,
  or,
  parameter,
  relation,
  same,
  Server,
  some,
  upTo,
  WriteQuorum,
  Zxid,
} from './logic.js'
import type { Statement, Step } from './protocol.js'

// The state (PROOF-10). A log is the set of its zxids.
export const accepted = relation('accepted', [Server, Epoch], '$1 has accepted $2, or a later one')
export const left = relation('left', [Server, Epoch], '$1 has left $2 for a later one')
export const current = relation('current', [Server, Epoch], '$1 has written $2 as its currentEpoch')
export const disk = relation('disk', [Server, Zxid], '$1 has $2 on disk')
export const promised = relation('promised', [Server, Server, Epoch], '$1 has promised $2 to follow it in $3')
export const leads = relation('leads', [Server, Epoch], '$1 has ended discovery for $2')
export const started = relation('started', [Epoch], 'discovery has ended for $1')
export const history = relation('history', [Epoch, Zxid], 'the history of $1 has $2')
export const acked = relation('acked', [Server, Epoch, Zxid], '$1, in $2, has acknowledged $3')
export const committed = relation('committed', [Epoch, Zxid], '$1 has committed $2')
export const relations = [accepted, left, current, disk, promised, leads, started, history, acked, committed]

/** PROOF-12: no step loses a disk or changes the quorums. */
export const axioms: Readonly<Record<string, Statement>> = {
  epochQuorumsMeet: {
    rule: 'PROOF-11',
    says: 'any two quorums for an epoch have a server in common',
    holds: all([EpochQuorum, EpochQuorum], (q, r) => some([Server], (n) => and(member(n, q), member(n, r)))),
  },
  writeQuorumsAreMet: {
    rule: 'PROOF-11',
    says: 'each quorum for an epoch has a server of each quorum for a write',
    holds: all([EpochQuorum, WriteQuorum], (q, w) => some([Server], (n) => and(member(n, q), member(n, w)))),
  },
}

// The parameters of steps: a server and its leader, an epoch and a currentEpoch, a zxid, and quorums.
export const [N, L] = [parameter('N', Server), parameter('L', Server)]
export const [E, C] = [parameter('E', Epoch), parameter('C', Epoch)]
export const Z = parameter('Z', Zxid)
export const [Q, W] = [parameter('Q', EpochQuorum), parameter('W', WriteQuorum)]

const accepting = [
  assign(accepted, [N], (e) => or(accepted(N, e), upTo(e, E))),
  assign(left, [N], (e) => or(left(N, e), before(e, E))),
]
const hasAccepted = { says: 'N has accepted E', holds: accepted(N, E) }
const hasNotLeft = { says: 'N has accepted no epoch after E', holds: not(left(N, E)) }
const hasStarted = { says: 'a leader has ended discovery for E', holds: started(E) }
const isInHistory = { says: 'the history of E has Z', holds: history(E, Z) }

export const steps: Readonly<Record<string, Step>> = {
  accept: {
    rule: 'PROOF-20',
    says: 'N accepts E, and counts for no leader',
    abstracts: ['BROADCAST-24', 'BROADCAST-27', 'BROADCAST-29'],
    parameters: [N, E],
    guards: {},
    effects: accepting,
  },

  promise: {
    rule: 'PROOF-21',
    says: 'N accepts E, and promises L to follow it',
    abstracts: ['BROADCAST-22', 'BROADCAST-24', 'BROADCAST-25', 'BROADCAST-27'],
    // C and Z are the leader's currentEpoch and last zxid.
    parameters: [N, L, E, C, Z],
    guards: {
      isNew: { says: 'N has not accepted E before', holds: not(accepted(N, E)), neededBy: 'onePromise' },
      isOffered: {
        says: 'L has accepted E first',
        holds: or(same(N, L), accepted(L, E)),
        neededBy: 'onePromise',
      },
      isNotAhead: {
        says: 'N is not ahead of L, by currentEpoch and then by last zxid',
        holds: and(
          all([Epoch], (c) => implies(current(N, c), and(current(L, C), upTo(c, C)))),
          implies(
            current(N, C),
            all([Zxid], (z) => implies(disk(N, z), and(disk(L, Z), upTo(z, Z)))),
          ),
        ),
        neededBy: 'promisesHandOn',
      },
    },
    effects: [...accepting, add(promised, N, L, E)],
  },

  endDiscovery: {
    rule: 'PROOF-22',
    says: 'L ends discovery for E, whose history is its disk',
    abstracts: ['BROADCAST-28'],
    parameters: [L, E, Q],
    guards: {
      hasQuorum: {
        says: 'a quorum has promised L to follow it in E',
        holds: all([Server], (n) => implies(member(n, Q), promised(n, L, E))),
        neededBy: 'leadersHaveQuorums',
      },
      isInEpoch: {
        says: 'L has accepted no epoch after E',
        holds: not(left(L, E)),
        neededBy: 'historiesMatch',
      },
      isFirstTime: {
        says: 'L has not ended this discovery before',
        holds: not(leads(L, E)),
        neededBy: 'historiesMatch',
      },
    },
    effects: [add(leads, L, E), add(started, E), assign(history, [E], (z) => disk(L, z))],
  },

  truncate: {
    rule: 'PROOF-23',
    says: 'N, in E, removes Z and all later writes from its disk',
    abstracts: ['BROADCAST-32', 'BROADCAST-41', 'BROADCAST-45', 'BROADCAST-61'],
    parameters: [N, E, Z],
    guards: {
      hasNotLeft: { ...hasNotLeft, neededBy: 'acksStay' },
      hasStarted: { ...hasStarted, neededBy: 'acksStay' },
      keepsBeginning: {
        says: 'N keeps the writes with which E began',
        holds: all([Zxid], (z) => implies(and(upTo(Z, z), disk(N, z), history(E, z)), same(epochOf(z), E))),
        neededBy: 'epochsClaimHistory',
      },
      keepsCommits: {
        says: 'a quorum without N has acknowledged each committed write that N removes',
        holds: all([Zxid], (z) =>
          implies(
            and(upTo(Z, z), committed(E, z)),
            some([WriteQuorum], (w) =>
              all([Server], (n) => implies(member(n, w), and(not(same(n, N)), acked(n, E, z)))),
            ),
          ),
        ),
        neededBy: 'commitsHaveQuorums',
      },
    },
    effects: [
      assign(disk, [N], (z) => and(disk(N, z), before(z, Z))),
      // The leader forgets these acknowledgements with the connection (BROADCAST-61).
      assign(acked, [N, E], (z) => and(acked(N, E, z), before(z, Z))),
    ],
  },

  copy: {
    rule: 'PROOF-24',
    says: "N's disk becomes the history of E up to Z",
    abstracts: ['BROADCAST-45', 'BROADCAST-46', 'BROADCAST-52', 'BROADCAST-53', 'BROADCAST-56'],
    parameters: [N, E, Z],
    guards: {
      hasAccepted: { ...hasAccepted, neededBy: 'disksAreAccepted' },
      hasNotLeft: { ...hasNotLeft, neededBy: 'acksStay' },
      isInHistory: { ...isInHistory, neededBy: 'acksStay' },
      isNew: { says: 'N lacks Z', holds: not(disk(N, Z)), neededBy: 'acksStay' },
    },
    effects: [assign(disk, [N], (z) => and(history(E, z), upTo(z, Z)))],
  },

  writeCurrentEpoch: {
    rule: 'PROOF-25',
    says: 'N writes E as its currentEpoch',
    abstracts: ['BROADCAST-14', 'BROADCAST-30', 'BROADCAST-47'],
    parameters: [N, E],
    guards: {
      hasAccepted: { ...hasAccepted, neededBy: 'disksAreAccepted' },
      hasStarted: { ...hasStarted, neededBy: 'disksAreAccepted' },
      hasBeginning: {
        says: 'N has the writes with which E began on disk',
        holds: all([Zxid], (z) => implies(and(history(E, z), before(epochOf(z), E)), disk(N, z))),
        neededBy: 'epochsClaimHistory',
      },
    },
    effects: [add(current, N, E)],
  },

  acknowledge: {
    rule: 'PROOF-26',
    says: 'N acknowledges Z in E',
    abstracts: ['BROADCAST-38', 'BROADCAST-52', 'BROADCAST-53'],
    parameters: [N, E, Z],
    guards: {
      hasNotLeft: { ...hasNotLeft, neededBy: 'lackedIsDead' },
      isCurrent: { says: 'N has E as its currentEpoch', holds: current(N, E), neededBy: 'acksStay' },
      isInHistory: { ...isInHistory, neededBy: 'acksStay' },
      isOnDisk: { says: 'N has Z on disk', holds: disk(N, Z), neededBy: 'acksStay' },
    },
    effects: [add(acked, N, E, Z)],
  },

  propose: {
    rule: 'PROOF-27',
    says: 'L proposes Z in E',
    abstracts: ['BROADCAST-51'],
    parameters: [L, E, Z],
    guards: {
      isLeader: { says: 'L has ended discovery for E', holds: leads(L, E), neededBy: 'historiesMatch' },
      isOfEpoch: { says: 'Z is a zxid of E', holds: same(epochOf(Z), E), neededBy: 'historiesMatch' },
      isNext: {
        says: 'Z is later than all of the history of E',
        holds: all([Zxid], (z) => implies(history(E, z), before(z, Z))),
        neededBy: 'disksMatch',
      },
    },
    effects: [add(history, E, Z)],
  },

  commit: {
    rule: 'PROOF-28',
    says: 'Z is committed in E',
    abstracts: ['BROADCAST-39', 'BROADCAST-54'],
    parameters: [E, Z, W],
    guards: {
      hasQuorum: {
        says: 'a quorum has Z on disk, with E as its currentEpoch',
        holds: all([Server], (n) => implies(member(n, W), acked(n, E, Z))),
        neededBy: 'commitsHaveQuorums',
      },
    },
    effects: [add(committed, E, Z)],
  },
}
