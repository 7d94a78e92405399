/** The commands that a leader gets: programs that fast-check builds from blocks, and the scopes of the paths. */
import * as fc from 'fast-check'
import { lastCounter, type Sid } from '../../../spec/broadcast/zxid.js'
import type { Scope } from './comparison.js'
import { buildDisk, disks, threeVoters, versioned } from './disks.js'
import {
  anonymous,
  type Command,
  moveNames,
  type Name,
  nextMembers,
  observer,
  picks,
} from './leader-commands.js'
import { flaws, type LeaderSetup } from './leader-inputs.js'
import type { LeaderModel } from './leader-model.js'

// Blocks

const each = (move: Name, sids: readonly Sid[], pick = 0): Command[] => sids.map((sid) => [move, sid, pick])
const repeat = (times: number, commands: readonly Command[]): Command[] =>
  Array.from({ length: times }, () => commands).flat()
/** Takes the leader and some learners as far towards broadcast as they can get. */
const join = (sids: readonly Sid[], pick = 0): Command[] =>
  repeat(4, [...each('advance', sids, pick), ['write']])
const commit = (sids: readonly Sid[]): Command[] => [['client'], ['log'], ...each('advance', sids)]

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

const promoting = { version: 1, pending: { version: 2, participants: [1, 2, observer], observers: [] } }

const setups: fc.Arbitrary<LeaderSetup> = fc.record({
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
      ),
    )
    .map(([settings, members]) => ({ ...threeVoters, ...settings, ...members })),
  disk: disks,
  holding: fc.subarray([2, 3, 4, 5, observer]),
  olderLog: fc.constantFrom('none', 'intact', 'with a hole'),
})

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

// Scopes

const variants = (move: Name, count: number, sid = 0): Command[] =>
  Array.from({ length: count }, (_, pick) => [move, sid, pick])
const progress: readonly Command[] = [['lead'], ['write'], ['client'], ['log']]
const ofLeader: readonly Command[] = [
  ...progress,
  ['ownSync'],
  ['snapshot'],
  ['log', 0, 1],
  ...variants('stop', 3),
  ...variants('wait', 4),
]
const ofLearner = (sid: Sid): Command[] => [
  ...variants('connect', 3, sid),
  ...variants('ackEpoch', 6, sid),
  ...variants('sendSnapshot', 2, sid),
  ...variants('ack', 6, sid),
  ...variants('ask', 4, sid),
  ...variants('lag', 2, sid),
  ['connectBadly', sid, flaws.indexOf('repeated')],
  ['disconnect', sid],
]

const stages = ({ context }: LeaderModel): string =>
  context.learners.map(({ sid, stage, observes }) => [sid, stage, observes]).join()
/** Adds who has acknowledged the oldest proposal, and whether anything is committed, queued or pending. */
const writes = (model: LeaderModel): string => {
  const { outstanding, learners, ensemble } = model.context
  const isQueued = learners.some(({ queue }) => queue.length > 0)
  return [stages(model), outstanding[0]?.acks.join('+') ?? 'idle', isQueued, ensemble.pending === null].join()
}

/** The log is synced first, so that a commit shows whose acknowledgements still count. */
const suffix: readonly Command[] = [['log', 0, 1], ...repeat(2, [['write'], ['advance', 2], ['advance', 3]])]

function scope(
  changes: Partial<LeaderSetup['ensemble']>,
  prefix: readonly Command[],
  commands: readonly Command[],
  kind: (model: LeaderModel) => string,
  others: Partial<LeaderSetup> = {},
): Scope<LeaderSetup, Command, LeaderModel> {
  const ensemble = { ...threeVoters, committedLogLimit: 3, ...changes }
  return {
    setup: { ensemble, disk: buildDisk([2, 0, 2], 1), holding: [], olderLog: 'none', ...others },
    prefix,
    commands,
    suffix,
    kind,
  }
}

const established = (sids: readonly Sid[]): Command[] => [['lead'], ...join(sids)]
const joining = (sid: Sid): Command[] => [...variants('advance', 2, sid), ['disconnect', sid]]
const history = { disk: buildDisk([3, 2, 0, 3]) }
const everyZxid = [['connect', 3], ...variants('ackEpoch', 32, 3)] as const

export const leaderScopes: Readonly<Record<string, Scope<LeaderSetup, Command, LeaderModel>>> = {
  'one follower': scope({}, [], [...ofLeader, ...ofLearner(2)], writes),
  'one voter and an observer': scope(
    { participants: [1] },
    [],
    [...ofLeader, ...ofLearner(observer)],
    stages,
  ),
  'connections that are refused': scope(
    {},
    [],
    [
      ...progress,
      ['advance', 2],
      ['connectSilently'],
      ...variants('connectBadly', 4),
      ...variants('wait', 4),
      ['ack', anonymous],
    ],
    (model) => stages(model) + model.connections.size,
  ),
  'learners with newer members': scope(
    versioned,
    [],
    [...progress, ['advance', 2], ['connect', 3, picks.newer], ['connect', observer, picks.newer]],
    stages,
  ),
  'a stray end of a snapshot': scope(
    {},
    [],
    [...progress, ['advance', 2], ['advance', 3], ['straySnapshot', 3]],
    stages,
  ),
  'five voters': scope(
    { participants: [1, 2, 3, 4, 5] },
    [],
    [...progress, ...joining(2), ...joining(3), ['wait']],
    stages,
  ),
  'a follower without a vote': scope({}, [], [...progress, ['advance', 2], ['advance', 4]], stages),
  'a participant that observes': scope({}, [], [...progress, ['advance', 2], ['connect', 2, 3]], stages),
  'a follower that returns': scope(
    {},
    established([2]),
    [...progress, ...joining(2), ['connect', 2]],
    writes,
  ),
  'a second connection after an acknowledgement': scope(
    {},
    [...established([2]), ['client'], ['advance', 2], ['connect', 2]],
    [...progress, ['advance', 2]],
    writes,
  ),
  'a late follower': scope({}, established([2]), [...progress, ['advance', 2], ...ofLearner(3)], writes),
  'a late follower that is held back': scope(
    {},
    established([2]),
    [...progress, ['advance', 2], ...joining(3)],
    writes,
    {
      holding: [3],
    },
  ),
  'a slow snapshot': scope(
    { participants: [1], forceSnapSync: true },
    [
      ...established([]),
      ['connect', observer],
      ['ackEpoch', observer],
      ['wait', 0, 3],
      ['sendSnapshot', observer, 1],
    ],
    variants('wait', 4),
    stages,
  ),
  'the last zxids of an epoch': scope(
    { counterLimit: 3, ...versioned },
    established([2]),
    [...progress, ['serve', 2, 1], ['reconfigure']],
    ({ context }) => String(context.lastProposed),
  ),
  'an observer whose promotion is pending': scope(
    { participants: [1], ...promoting },
    [],
    [...progress, ['advance', observer], ['connect', observer, picks.newer]],
    stages,
  ),
  ...Object.fromEntries(
    [[], established([2]), [...established([2]), ['reconfigure'] as const]].flatMap((prefix, at) =>
      [0, 1].map((pick) => [
        `a learner with other members, situation ${at}, ${pick ? 'SNAP' : 'DIFF'}`,
        scope(
          versioned,
          [...prefix, ['lead'], ['connect', 3, picks.newer], ['connect', 3, picks.older]],
          [['write'], ['advance', 3, pick]],
          stages,
        ),
      ]),
    ),
  ),
  'changing members': scope(
    versioned,
    established([2, 3, observer]),
    [...progress, ...variants('reconfigure', 4), ['advance', 2], ['advance', 3], ['wait']],
    (model) => writes(model) + model.context.ensemble.pending?.participants.join(),
  ),
  ...Object.fromEntries(
    (['none', 'intact', 'with a hole'] as const).map((olderLog) => [
      `every last zxid, older log: ${olderLog}`,
      scope({ committedLogLimit: olderLog === 'none' ? 6 : 2 }, established([2]), everyZxid, stages, {
        ...history,
        olderLog,
      }),
    ]),
  ),
}
