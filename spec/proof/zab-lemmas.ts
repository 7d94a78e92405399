/** The inductive invariant (`lemmas`) of the abstract Zab in `zab-steps.ts`, and the safety guarantees that `zoospec prove` derives. */
import {
  all,
  and,
  before,
  Epoch,
  epochOf,
  EpochQuorum,
  type Formula,
  iff,
  implies,
  member,
  not,
  or,
  same,
  Server,
  some,
  type Term,
  upTo,
  WriteQuorum,
  Zxid,
} from './logic.js'
import type { Protocol, Statement } from './protocol.js'
import {
  accepted,
  acked,
  axioms,
  committed,
  current,
  disk,
  history,
  leads,
  left,
  promised,
  relations,
  started,
  steps,
} from './zab-steps.js'

/** PROOF-30: the epoch can't commit the write any more. Each quorum has a server that left the epoch without acknowledging it. */
export const dead = (e: Term<'Epoch'>, z: Term<'Zxid'>): Formula =>
  all([WriteQuorum], (w) => some([Server], (n) => and(member(n, w), left(n, e), not(acked(n, e, z)))))

/** A log that has a write has, up to that write, the history of the write's epoch. */
const matches = (has: (z: Term<'Zxid'>) => Formula): Formula =>
  all([Zxid, Zxid], (z, y) => implies(and(has(z), upTo(y, z)), iff(has(y), history(epochOf(z), y))))

export const lemmas: Readonly<Record<string, Statement>> = {
  epochsRise: {
    rule: 'PROOF-31',
    says: 'a server that accepts an epoch has left all earlier ones for good',
    holds: all([Server, Epoch, Epoch], (n, e, c) =>
      and(implies(and(accepted(n, c), before(e, c)), left(n, e)), implies(left(n, e), accepted(n, e))),
    ),
  },
  disksAreAccepted: {
    rule: 'PROOF-32',
    says: 'a server has accepted the epochs of its writes, and its currentEpoch, whose discovery has ended',
    holds: all([Server, Epoch, Zxid], (n, e, z) =>
      and(
        implies(current(n, e), and(accepted(n, e), started(e))),
        implies(disk(n, z), accepted(n, epochOf(z))),
      ),
    ),
  },
  onePromise: {
    rule: 'PROOF-33',
    says: 'a server promises an epoch to one leader, and both have accepted that epoch',
    holds: all([Server, Server, Server, Epoch], (n, l, k, e) =>
      implies(promised(n, l, e), and(accepted(n, e), accepted(l, e), implies(promised(n, k, e), same(l, k)))),
    ),
  },
  leadersHaveQuorums: {
    rule: 'PROOF-34',
    says: 'an epoch whose discovery has ended has one leader, with the promises of a quorum',
    holds: all([Epoch], (e) =>
      and(
        all([Server, Server], (l, k) => implies(and(leads(l, e), leads(k, e)), and(started(e), same(l, k)))),
        implies(
          started(e),
          some([Server, EpochQuorum], (l, q) =>
            and(
              leads(l, e),
              all([Server], (n) => implies(member(n, q), promised(n, l, e))),
            ),
          ),
        ),
      ),
    ),
  },
  historiesMatch: {
    rule: 'PROOF-35',
    says: "a history has no writes of later epochs, and up to each write it is the history of that write's epoch",
    holds: all([Epoch], (e) =>
      and(
        all([Zxid], (z) => implies(history(e, z), and(started(e), upTo(epochOf(z), e)))),
        matches((z) => history(e, z)),
      ),
    ),
  },
  disksMatch: {
    rule: 'PROOF-36',
    says: "up to each of its writes, a disk has the history of that write's epoch",
    holds: all([Server], (n) => matches((z) => disk(n, z))),
  },
  epochsClaimHistory: {
    rule: 'PROOF-37',
    says: 'a server has all writes from before its currentEpoch on disk, except dead ones',
    holds: all([Server, Epoch, Epoch, Zxid], (n, c, e, z) =>
      implies(
        and(current(n, c), upTo(e, c), history(e, z), before(epochOf(z), c)),
        or(disk(n, z), dead(e, z)),
      ),
    ),
  },
  acksStay: {
    rule: 'PROOF-38',
    says: "a server acknowledges writes of its currentEpoch's history, and keeps them on disk unless they are dead",
    holds: all([Server, Epoch, Zxid], (n, e, z) =>
      implies(acked(n, e, z), and(current(n, e), history(e, z), or(disk(n, z), dead(e, z)))),
    ),
  },
  promisesHandOn: {
    rule: 'PROOF-39',
    says: 'a leader in discovery has all that its followers acknowledged before they promised, except dead writes',
    holds: all([Server, Server, Epoch, Epoch, Zxid], (n, l, e, c, z) =>
      implies(
        and(promised(n, l, e), not(started(e)), not(left(l, e)), before(c, e), acked(n, c, z)),
        or(disk(l, z), dead(c, z)),
      ),
    ),
  },
  lackedIsDead: {
    rule: 'PROOF-40',
    says: 'a write that a later leader lacks is dead',
    holds: all([Epoch, Epoch, Zxid], (e, c, z) =>
      implies(and(history(e, z), before(e, c), started(c)), or(history(c, z), dead(e, z))),
    ),
  },
  commitsHaveQuorums: {
    rule: 'PROOF-41',
    says: 'a quorum has acknowledged each committed write, so it is not dead',
    holds: all([Epoch, Zxid], (e, z) =>
      implies(
        committed(e, z),
        some([WriteQuorum], (w) => all([Server], (n) => implies(member(n, w), acked(n, e, z)))),
      ),
    ),
  },
}

export const guarantees: Readonly<Record<string, Statement>> = {
  oneLeader: {
    rule: 'BROADCAST-70',
    says: 'an epoch has at most one leader',
    holds: all([Server, Server, Epoch], (l, k, e) => implies(and(leads(l, e), leads(k, e)), same(l, k))),
  },
  leadersAreComplete: {
    rule: 'BROADCAST-71',
    says: 'a leader has all writes that earlier epochs commit',
    holds: all([Epoch, Epoch, Zxid], (e, c, z) =>
      implies(and(committed(e, z), before(e, c), started(c)), history(c, z)),
    ),
  },
  oneOrder: {
    rule: 'BROADCAST-74',
    says: 'all committed writes lie in one history',
    holds: all([Epoch, Epoch, Zxid, Zxid], (e, c, z, y) =>
      implies(and(committed(e, z), committed(c, y), upTo(y, z)), history(e, y)),
    ),
  },
  durability: {
    rule: 'BROADCAST-77',
    says: 'a committed write stays on the disks of a quorum',
    holds: all([Epoch, Zxid], (e, z) =>
      implies(
        committed(e, z),
        some([WriteQuorum], (w) => all([Server], (n) => implies(member(n, w), disk(n, z)))),
      ),
    ),
  },
}

/** PROOF-63: a step that removed one of these facts would make a guarantee true by forgetting. */
export const records: Protocol['relations'] = [leads, started, history, committed]

export const zab: Protocol = { relations, axioms, steps, lemmas, guarantees }
