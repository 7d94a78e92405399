/** A schedule has no verdict only if a delay of the suite explains its failure. */
import test from 'ava'
import { ScheduleRun } from '../../../src/conform/peer/schedules/schedule-run.js'
import type { ScheduledEnsemble } from '../../../src/conform/peer/schedules/schedule.js'
import type { Stage } from '../../../src/conform/peer/stage.js'
import { DeviationError } from '../../../src/conform/suite/oracle/deviation.js'

const sid = 2
const peer = { disk: { currentEpoch: 0 }, database: { lastProcessed: 0 } }
const leading = { life: 'leading', state: 'discovery', peer }
const looking = { life: 'looking', peer }
const vote = { state: 'LOOKING', leader: BigInt(sid), peerEpoch: 0n, zxid: 0n, round: 1n }

const turnOf = (event: object, before: object = leading, after: object = leading) => ({
  event,
  before,
  after,
  rules: ['BROADCAST-21'],
  sends: [],
  closes: [],
  divergences: [],
  differences: [],
  views: Array.from({ length: 3 }, () => ({ epoch: 0, zxid: 0 })),
  describe: () => '',
})
const elected = turnOf({ type: 'ELECTED', leader: sid }, looking)
const joins = turnOf({ type: 'FOLLOWERINFO', from: 1, acceptedEpoch: 0 })
const givesUp = turnOf({ type: 'GIVE_UP' }, leading, looking)

/** A learner joins a serving leader, whose only other learner is in this stage. */
function joinsBeside(stage: string) {
  const ensemble = { participants: [1, 2, 3], observers: [] }
  const serving = { ...leading, state: 'broadcast', peer: { sid, ensemble, learners: [{ sid: 3, stage }] } }
  return [elected, turnOf(joins.event, serving, serving)]
}

interface Situation {
  /** The state of each learner's connection. The server refuses further learners. */
  readonly links?: readonly object[]
  readonly turns?: readonly object[]
  /** With 0, the suite is always late. */
  readonly tickTime?: number
  readonly isRunning?: boolean
  /** Whether the server votes when it refuses a learner. */
  readonly votesAgain?: boolean
}

/** Runs a schedule on a stubbed leader. Returns the code of the failure, or `excused`. */
async function runSchedule({
  links = [],
  turns = [elected, joins],
  tickTime = 60_000,
  isRunning = true,
  votesAgain = true,
}: Situation) {
  const waiting = [...links]
  const voter = { newVotes: [vote], expectVote: async () => vote, sendVote: async () => {} }
  const follow = async () => {
    if (waiting.length === 0) {
      if (votesAgain) voter.newVotes.push(vote)
      throw new DeviationError('ELECTION-47', 'accepts-no-learner', '')
    }
    const link = { waitingSince: performance.now(), isEnded: false, ...waiting.shift() }
    return Object.assign(link, { close: () => (link.isEnded = true) })
  }
  const member = { sid: 1, voter, follow }
  const stage = {
    sid,
    tickTime,
    syncLimit: 10,
    isRunning,
    first: member,
    last: member,
    others: [member],
    other: () => member,
    transcript: { note: () => {} },
    mark: () => {},
    pause: async () => {},
  }
  const run = new ScheduleRun(stage as unknown as Stage)
  Reflect.set(run, 'disk', { advance: () => {} })
  return run.run({ turns, initial: { down: [] } } as unknown as ScheduledEnsemble).catch((error: unknown) => {
    if (!(error instanceof DeviationError)) throw error
    return run.excuse === undefined ? error.code : 'excused'
  })
}

const neglected = { waitingSince: -Infinity }
const closed = { isEnded: true }

const situations: readonly (readonly [title: string, situation: Situation, result: string])[] = [
  ['may close a neglected connection', { links: [{ ...neglected, ...closed }] }, 'excused'],
  ['must keep a connection in use', { links: [closed] }, 'closed'],
  [
    'must not send a wrong packet after a delay',
    { links: [{ ...neglected, unread: { type: 'UPTODATE' } }] },
    'not-silent UPTODATE',
  ],
  ['must not exit after a delay', { links: [{ ...neglected, ...closed }], isRunning: false }, 'exits'],
  [
    "can't blame a delay in its earlier role",
    { links: [neglected, closed], turns: [elected, joins, givesUp, elected, joins] },
    'closed',
  ],
  ['may give up before a late learner', { tickTime: 0 }, 'excused'],
  ['must accept a punctual learner', {}, 'accepts-no-learner'],
  ['may give up without a quorum', { turns: joinsBeside('newLeader') }, 'excused'],
  ['must not give up with a quorum', { turns: joinsBeside('uptodate') }, 'accepts-no-learner'],
  [
    'must accept a learner until it gives up',
    { turns: joinsBeside('newLeader'), votesAgain: false },
    'accepts-no-learner',
  ],
]

for (const [title, situation, result] of situations)
  test(`in a schedule, a leader ${title}`, async (t) => t.is(await runSchedule(situation), result))
