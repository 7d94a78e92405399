/** The programs for a leader that fast-check builds from blocks of commands. */
import * as fc from 'fast-check'
import { lastCounter, type Sid } from '../../../spec/broadcast/zxid.js'
import { majority } from '../../../spec/quorum/quorum.js'
import { disks, threeVoters, versioned } from './disks.js'
import { anonymous, type Command, moveNames, type Name, nextMembers, observer } from './leader-commands.js'
import type { LeaderSetup } from './leader-inputs.js'

export const each = (move: Name, sids: readonly Sid[], pick = 0): Command[] =>
  sids.map((sid) => [move, sid, pick])
export const repeat = (times: number, commands: readonly Command[]): Command[] =>
  Array.from({ length: times }, () => commands).flat()
/** Takes the leader and some learners as far towards broadcast as they can get. */
export const join = (sids: readonly Sid[], pick = 0): Command[] =>
  repeat(4, [...each('advance', sids, pick), ['write']])
const commit = (sids: readonly Sid[]): Command[] => [['client'], ['log'], ...each('advance', sids)]

export const stayAlive = (halfTicks: number, sids: readonly Sid[]): Command[] =>
  repeat(halfTicks, [...each('serve', sids), ['wait']])
export const lagAndRecover = (late: Sid, others: readonly Sid[], halfTicks: number): Command[] => [
  ...stayAlive(1, [late, ...others]),
  ['client'],
  ...stayAlive(halfTicks, [late, ...others]),
  ...each('advance', [late, ...others]),
  ...stayAlive(11, [late, ...others]),
]

const sid = fc.constantFrom(2, 2, 3, 3, 4, 5, observer)
const sids = fc.shuffledSubarray([2, 3, 4, observer], { minLength: 1 })
const pick = fc.nat(59)
const single = (weight: number, names: readonly Name[], from: fc.Arbitrary<Sid> = sid) => ({
  weight,
  arbitrary: fc.tuple(fc.constantFrom(...names), from, pick).map((command): Command[] => [command]),
})
const block = (weight: number, build: (sid: Sid, sids: readonly Sid[], pick: number) => Command[]) => ({
  weight,
  arbitrary: fc.tuple(sid, sids, pick).map((parts) => build(...parts)),
})

const blocks = fc.oneof(
  single(24, ['advance', 'advance', 'write', 'log', 'client', 'serve']),
  single(
    8,
    moveNames.filter((name) => name !== 'stop'),
  ),
  single(1, ['stop', 'connectSilently', 'ack', 'ask'], fc.constant(anonymous)),
  block(4, (_, sids, pick) => join(sids, pick)),
  block(4, (_, sids) => commit(sids)),
  // A follower acknowledges a proposal, and returns before the proposal is committed.
  block(2, (sid, _, pick) => [
    ['client'],
    ['advance', sid],
    pick % 2 ? ['connect', sid] : ['disconnect', sid],
    ...join([sid], pick),
    ['log'],
  ]),
  // Writes are proposed and committed while a learner is synchronized.
  block(3, (sid, sids, pick) => [
    ['client'],
    ['connect', sid],
    ['ackEpoch', sid, pick],
    ...repeat(2, commit(sids.filter((other) => other !== sid))),
    ...join([sid]),
  ]),
  // A `sync` arrives between two writes.
  block(2, (sid, sids) => [['client'], ['serve', sid, 2], ['ownSync'], ...repeat(2, commit(sids))]),
  // Only some learners answer for a while.
  block(2, (_, sids, pick) => repeat(1 + (pick % 5), [...each('serve', sids), ['wait', 0, 5]])),
  // Some learners log their proposals late, and then keep up for a long time.
  block(1, (sid, sids, pick) => lagAndRecover(sid, sids, pick % 5)),
  // A learner's backlog is at its limit or beyond it, some time after its last packet.
  block(1, (sid, _, pick) => [['advance', sid], ...repeat(pick % 5, [['wait']]), ['lag', sid, pick]]),
  // The members change between two writes, while a learner joins.
  block(3, (sid, sids, pick) => [
    ['client'],
    ['reconfigure', 0, pick],
    ['client'],
    ...join([sid]),
    ['log', 0, 1],
    ...repeat(2, each('advance', sids)),
  ]),
)

export const promoting = {
  version: 1,
  pending: { version: 2, participants: [1, 2, observer], observers: [] },
}

/** HISTORY-31: server 3 had no vote under the last leader. */
export const remembering = { previous: [majority([1, 2])] }
export const noLimit = 1_000_000
/** A proposal and its commit. */
const smallLimit = 148

const drawnSetups: fc.Arbitrary<LeaderSetup> = fc.record({
  ensemble: fc
    .tuple(
      fc.record({
        participants: fc.constantFrom([1, 2, 3], [1, 2, 3], [1], [1, 2, 3, 4], [1, 2, 3, 4, 5]),
        forceSnapSync: fc.constantFrom(false, false, false, false, true),
        committedLogLimit: fc.constantFrom(500, 2),
        counterLimit: fc.constantFrom(lastCounter, lastCounter, lastCounter, 4),
      }),
      // RECONFIGURATION-42: an earlier leader may have left a change unfinished.
      fc.constantFrom(
        {},
        versioned,
        versioned,
        { version: 1, pending: { version: 2, ...nextMembers[0]! } },
        promoting,
        remembering,
      ),
    )
    .map(([settings, members]) => ({ ...threeVoters, ...settings, ...members })),
  disk: disks,
  holding: fc.subarray([2, 3, 4, 5, observer]),
  olderLog: fc.constantFrom('none', 'intact', 'with a hole', 'too short'),
  tooLongCounter: fc.constantFrom(undefined, undefined, 2),
  maxSnapshots: fc.constantFrom(undefined, 0, 1),
  backlogLimit: fc.constantFrom(noLimit, smallLimit, 3 * smallLimit),
  stallTimeout: fc.constantFrom(undefined, undefined, 2000),
  isTraced: fc.boolean(),
})

/** The spec leaves open whether a full queue is dropped or sent, if the commit of a reconfig both fills it and releases it. */
const setups = drawnSetups.map((setup) =>
  setup.ensemble.version === undefined ? setup : { ...setup, backlogLimit: noLimit },
)

/** Half of the programs begin with an established leader, because most rules are about broadcast. */
export const leaderPrograms = fc.record({
  setup: setups,
  commands: fc
    .tuple(
      fc.constantFrom([], [], [2, 3], [2, 3, 4, observer]),
      fc.array(blocks, { maxLength: 30, size: 'max' }),
    )
    .map(([first, rest]): Command[] => [['lead'], ...join(first), ...rest.flat()]),
})
