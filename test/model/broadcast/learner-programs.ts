/** The commands that a learner gets: programs that fast-check builds from blocks, and the scopes of the paths. */
import * as fc from 'fast-check'
import type { Ensemble, Members } from '../../../spec/broadcast/broadcast-types.js'
import type { Scope } from './comparison.js'
import { buildDisk, disks, threeVoters, versioned } from './disks.js'
import { asFollower, asObserver, type Command, moveNames, type Name } from './learner-commands.js'
import type { LearnerModel, LearnerSetup } from './learner-model.js'

// Blocks

const pick = fc.nat(83)
const single = (weight: number, names: readonly Name[]) => ({
  weight,
  arbitrary: fc.tuple(fc.constantFrom(...names), pick).map((command): Command[] => [command]),
})
const block = (weight: number, build: (pick: number) => Command[]) => ({ weight, arbitrary: pick.map(build) })

const blocks = fc.oneof(
  single(16, ['advance']),
  single(16, ['send', 'send', 'settle', 'settle', 'log', 'log', 'client', 'snapshot']),
  // Most of these end the role.
  single(2, moveNames),
  // A write is committed, as in a DIFF.
  block(6, (pick) => [['send', pick], ['settle']]),
  // A sync ends while later proposals wait for the log.
  block(2, (pick) => [['send'], ['send'], ['log'], ['settle'], ['log', pick]]),
  // The leader pauses, but not for too long.
  block(1, (pick) => [['wait'], ['advance', pick], ['wait'], ['advance', pick]]),
  // Packets arrive while the disk is busy with NEWLEADER.
  block(1, (pick) => [['advance'], ['propose'], ['answer'], ['write'], ['write'], ['advance', pick]]),
)

const ensembleWith = (members: Members, others: Partial<Ensemble> = {}): Ensemble => ({
  ...threeVoters,
  ...members,
  ...others,
})

const setups: fc.Arbitrary<LearnerSetup> = fc
  .tuple(
    fc.constantFrom(asFollower, asFollower, asObserver),
    fc.constantFrom({}, versioned),
    fc.constantFrom(500, 2),
    disks,
    fc.constantFrom(false, false, true),
  )
  .map(([members, version, committedLogLimit, disk, startsOver]) => ({
    ensemble: ensembleWith(members, { ...version, committedLogLimit }),
    disk,
    startsOver: startsOver && disk.snapshot.zxid > 0,
  }))

export const learnerPrograms = fc.record({
  setup: setups,
  commands: fc
    .tuple(fc.array(pick, { minLength: 2, maxLength: 3 }), fc.array(blocks, { maxLength: 40, size: 'max' }))
    .map(([first, rest]): Command[] => [
      ['follow'],
      ...first.map((pick): Command => ['advance', pick]),
      ...rest.flat(),
    ]),
})

// Scopes

const counts: Partial<Record<Name, number>> = {
  log: 2,
  stop: 3,
  wait: 4,
  leaderInfo: 3,
  oldLeaderInfo: 2,
  trunc: 4,
  snap: 3,
  propose: 4,
  inform: 4,
  impossible: 5,
  proposeMembers: 3,
  informMembers: 4,
  commit: 3,
  commitMembers: 2,
  newLeader: 5,
  answer: 3,
}
const everything = moveNames.flatMap((move) =>
  Array.from({ length: counts[move] ?? 1 }, (_, pick): Command => [move, pick]),
)
const correct: readonly Command[] = [
  ['advance'],
  ['advance', 1],
  ['advance', 2],
  ['send'],
  ['settle'],
  ['log'],
  ['stop'],
]

/** The kind of synchronization, and what the learner keeps, up to `max` of each. */
const keeping =
  (max: number) =>
  ({ context: { syncMode, committed, toLog }, isReceiving, uncommitted }: LearnerModel): string =>
    [
      syncMode,
      isReceiving,
      ...[committed, uncommitted.length, toLog.length].map((n) => Math.min(n, max)),
    ].join()

/** Adds the new members that wait for their commit or for UPTODATE. */
const changing = (model: LearnerModel): string => {
  const { notLogged, pending, sentMembers } = model.context
  const next = [...notLogged, ...pending].findLast(({ members }) => members)?.members ?? sentMembers
  return `${keeping(1)(model)} ${next?.participants.join()}`
}

const suffix: readonly Command[] = [['advance'], ['settle'], ['send'], ['advance'], ['log', 1], ['stop']]

function scope(
  ensemble: Ensemble,
  prefix: readonly Command[],
  commands: readonly Command[],
  kind: (model: LearnerModel) => string,
  startsOver = false,
): Scope<LearnerSetup, Command, LearnerModel> {
  return { setup: { ensemble, disk: buildDisk([2, 2], 1), startsOver }, prefix, commands, suffix, kind }
}

const inPlace = (commands: readonly Command[]) => commands.filter(([move]) => /Members|newLeader/.test(move))
const reconfiguring: readonly Command[] = [
  ['advance'],
  ['advance', 2],
  ['settle'],
  ['log'],
  ...inPlace(everything),
]

export const learnerScopes: Readonly<Record<string, Scope<LearnerSetup, Command, LearnerModel>>> = {
  'a follower': scope(ensembleWith(asFollower, versioned), [], everything, keeping(1)),
  'an observer': scope(ensembleWith(asObserver, versioned), [], everything, keeping(1)),
  'several proposals': scope(
    ensembleWith(asFollower, { committedLogLimit: 2 }),
    [['follow']],
    correct,
    keeping(2),
  ),
  'starting over': scope(
    ensembleWith(asFollower),
    [['follow']],
    [...correct, ['advance', 3]],
    keeping(1),
    true,
  ),
  'a follower with changing members': scope(
    ensembleWith(asFollower, versioned),
    [['follow']],
    reconfiguring,
    changing,
  ),
  'an observer with changing members': scope(
    ensembleWith(asObserver, versioned),
    [['follow']],
    reconfiguring,
    changing,
  ),
}
