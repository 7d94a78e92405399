/** The parts of a leader's graph whose paths are all walked. */
import { counterOf, type Sid } from '../../../spec/broadcast/zxid.js'
import type { Scope } from './comparison.js'
import { buildDisk, threeVoters, versioned } from './disks.js'
import { anonymous, type Command, type Name, observer, picks } from './leader-commands.js'
import { flaws, type LeaderSetup } from './leader-inputs.js'
import type { LeaderModel } from './leader-model.js'
import {
  each,
  join,
  lagAndRecover,
  noLimit,
  promoting,
  remembering,
  repeat,
  stayAlive,
} from './leader-programs.js'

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
  ...variants('misuse', 2),
  ['pause'],
]
const ofLearner = (sid: Sid): Command[] => [
  ...variants('connect', 3, sid),
  ...variants('ackEpoch', 6, sid),
  ...variants('sendSnapshot', 2, sid),
  ...variants('ack', 6, sid),
  ...variants('ask', 4, sid),
  ...variants('lag', 2, sid),
  ['askForSnapshot', sid],
  ['drop', sid],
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
    setup: {
      ensemble,
      disk: buildDisk([2, 0, 2], 1),
      holding: [],
      olderLog: 'none',
      backlogLimit: noLimit,
      isTraced: true,
      ...others,
    },
    prefix,
    commands,
    suffix,
    kind,
  }
}

const established = (sids: readonly Sid[]): Command[] => [['lead'], ...join(sids)]
const joining = (sid: Sid): Command[] => [...variants('advance', 2, sid), ['disconnect', sid]]
/** The members have changed to 1 and 4, but a write from before that commit still needs the ACK of 2. */
const writeDuringChange: readonly Command[] = [
  ...established([2, 4]),
  ['reconfigure', 0, 5],
  ['client'],
  ['log', 0, 1],
  ...each('advance', [2, 4]),
]
const history = { disk: buildDisk([3, 2, 0, 3]) }
/** Only a log that skips zxids can have transactions of a learner's epoch after a zxid that it lacks (BROADCAST-33). */
const skipping = {
  disk: { ...history.disk, log: history.disk.log.filter(({ zxid }) => counterOf(zxid) !== 2) },
}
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
      ...variants('connectBadly', 5),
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
  'a follower without a vote': scope(
    {},
    [],
    [...progress, ['advance', 2], ['advance', 4], ['disconnect', 2], ['wait']],
    stages,
  ),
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
    [...progress, ...variants('advance', 2, observer), ['connect', observer, picks.newer]],
    stages,
    { maxSnapshots: 0 },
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
  'a log that skips zxids': scope({ committedLogLimit: 9 }, established([2]), everyZxid, stages, skipping),
  'a transaction that fits no packet': scope({ committedLogLimit: 9 }, established([2]), everyZxid, stages, {
    ...history,
    tooLongCounter: 2,
  }),
  'a new voter that is ahead': scope(
    remembering,
    [],
    [...progress, ['connect', 3], ...variants('ackEpoch', 6, 3)],
    stages,
  ),
  'a follower that lags': scope(
    {},
    [...established([2, 3, observer]), ...lagAndRecover(3, [2, observer], 3)],
    variants('wait', 6),
    stages,
  ),
  'a slow learner that writes wait for': scope(
    {},
    established([2]),
    [['advance', 3], ['wait'], ['lag', 2, 1], ['lag', 3, 1]],
    (model) => stages(model) + Math.min(model.inputs.filter(({ type }) => type === 'TIME').length, 4),
    { stallTimeout: 2000 },
  ),
  'several snapshots': scope(
    { forceSnapSync: true },
    established([2]),
    [
      ['advance', 3],
      ['advance', 4],
      ['advance', observer],
    ],
    stages,
    { maxSnapshots: 1 },
  ),
  'successors that have logged more or less': scope(
    versioned,
    [...established([3, 2, 4]), ['reconfigure', 0, 6], ['client']],
    [...each('advance', [2, 3, 4]), ['log', 0, 1]],
    ({ connections, context }) => [...connections, context.toLog.length].join(),
  ),
  'a write that needs the earlier voters': scope(
    versioned,
    writeDuringChange,
    [...progress, ...each('advance', [2, 4]), ['disconnect', 2], ['wait']],
    (model) => writes(model) + Math.min(model.context.outstanding.length, 2),
  ),
  ...Object.fromEntries(
    [[4], []].map((alive) => [
      `an earlier voter that is silent, while ${alive.length} others respond`,
      scope(versioned, [...writeDuringChange, ...stayAlive(6, alive)], [['wait']], stages),
    ]),
  ),
  'a follower that waits for a change of members': scope(
    versioned,
    [...established([2, 4]), ['reconfigure', 0, 4], ...join([3]), ...stayAlive(9, [2, 4])],
    [['log'], ...each('advance', [2, 4]), ['disconnect', 2], ['wait']],
    writes,
  ),
  'phases that begin late': scope(
    {},
    [['wait', 0, 4], ['lead'], ['advance', 2], ['write'], ['wait', 0, 4], ['advance', 2], ['wait', 0, 4]],
    variants('wait', 6),
    stages,
  ),
  'a leader that retires': scope(
    {},
    [...established([2]), ['client'], ['stop']],
    [...progress, ['advance', 2]],
    writes,
  ),
  'a backlog after a snapshot': scope(
    { forceSnapSync: true },
    [...established([2]), ['advance', 3], ['advance', 3], ['client']],
    [['advance', 3], ...variants('lag', 2, 3)],
    stages,
  ),
  ...Object.fromEntries(
    (['none', 'intact', 'with a hole', 'too short'] as const).map((olderLog) => [
      `every last zxid, older log: ${olderLog}`,
      scope({ committedLogLimit: olderLog === 'none' ? 6 : 2 }, established([2]), everyZxid, stages, {
        ...history,
        olderLog,
      }),
    ]),
  ),
}
