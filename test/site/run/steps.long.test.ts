/** Goals, choices, clicks and quoted rules of the full diagrams that run. */
// runner: computes
import test from 'ava'
import { choicesAmong, clickOn } from '../../../src/site/run/choices.js'
import { describeStep } from '../../../src/site/run/describe-step.js'
import { hasReached, planGoal } from '../../../src/site/run/goals.js'
import { movesFrom } from '../../../src/site/run/moves.js'
import { beginRun, readRun, stateAfter, writeRun } from '../../../src/site/run/run-address.js'
import { runnables } from '../../../src/site/run/runnables.js'

function open(address: string) {
  const run = readRun(`#poster=${address}`)
  if (run.remark !== undefined) throw new Error(run.remark)
  const runnable = runnables.get(run.fullDiagram)!
  return { run, runnable, moves: movesFrom(runnable, stateAfter(run)) }
}

for (const [fullDiagram, runnable] of runnables)
  test(`${fullDiagram}: the first choice is possible at the start, and the paths to the goals pass every choice`, (t) => {
    const run = beginRun(fullDiagram)
    const missing = new Set(runnable.choices)
    t.truthy(choicesAmong(runnable, movesFrom(runnable, run.start)).main[0]!.move)
    t.true([2, 3].includes(runnable.goals.length))
    for (const goal of runnable.goals) {
      const { from, moves } = planGoal(run, goal)
      t.true(hasReached(readRun(writeRun({ ...from, path: moves })), goal), goal.text)
      for (const state of [from.start, ...moves.map(({ after }) => after)])
        for (const { key, move } of choicesAmong(runnable, movesFrom(runnable, state)).main)
          if (move !== undefined) missing.delete(key)
    }
    t.deepEqual([...missing], [])
  })

test('Play continues a run, unless the goal is behind it or out of its reach', (t) => {
  const plan = (address: string, goal: number) => {
    const { run, runnable } = open(address)
    const { from, moves } = planGoal(run, runnable.goals[goal]!)
    return [from.situation, from.path.length, moves.length]
  }
  t.deepEqual(plan('session&start=short&path=CREATED', 0), ['short', 1, 2])
  t.deepEqual(plan('session&start=short&path=CREATED.DISCONNECT.RENEW', 0), ['short', 0, 3])
  t.deepEqual(plan('session&start=short&path=CREATED.CLOSE', 0), ['short', 0, 3])
  t.deepEqual(plan('leader-and-follower', 0), ['serving', 0, 7])
  t.deepEqual(plan('leader-and-follower', 1), ['diff', 0, 17])
})

const acked = 'leader-and-follower&path=leader-CLIENT.follower-PROPOSAL.follower-LOG'
const synchronized = (situation: string) =>
  `leader-and-follower&start=${situation}&path=leader-LEAD.follower-FOLLOW.leader-FOLLOWERINFO.leader-WRITE.follower-LEADERINFO.follower-WRITE.leader-ACKEPOCH.leader-SYNCHRONIZED`

test('a step quotes the clauses that decided it', (t) => {
  for (const [address, ...clauses] of [
    ['election&path=START.NOTIFICATION', 'ELECTION-41'],
    ['election&path=START.NOTIFICATION-2', 'ELECTION-42'],
    [`${acked}.leader-LOG`, 'BROADCAST-53'],
    [`${acked}.leader-ACK.leader-LOG`, 'BROADCAST-54'],
    [`${acked}.follower-GIVE_UP`, 'BROADCAST-60'],
    [`${acked}.leader-GIVE_UP`, 'BROADCAST-62c'],
    ['leader-and-follower&start=exhausted&path=leader-CLIENT', 'BROADCAST-51a'],
    ['leader-and-follower&start=exhausted&path=leader-CLIENT.leader-CLIENT', 'BROADCAST-51b'],
    [synchronized('equal'), 'BROADCAST-31b'],
    [synchronized('trunc'), 'BROADCAST-32'],
    [synchronized('diff'), 'BROADCAST-33a'],
    [synchronized('snap'), 'BROADCAST-34a'],
    ['session&path=CREATED.CHECK_EXPIRY.ENDED', 'SESSION-33a'],
    ['session&path=CREATED.CHECK_EXPIRY', 'SESSION-31a', 'SESSION-31b'],
    ['session&path=CREATED.CLOSE.ENDED', 'SESSION-61'],
    ['keeperState&path=WELCOME.LOST.SESSION_ENDED', 'CLIENT-16'],
    ['watchLife&path=READ', 'WATCHER-22'],
    ['watchLife&path=READ-2.CONNECTION_LOST.RECONNECTED-4', 'WATCHER-63'],
    ['watchLife&path=READ-3.CONNECTION_LOST.RECONNECTED-3', 'WATCHER-62'],
    ['watcher&path=ADD_WATCH.GET_DATA', 'WATCHER-90'],
    ['permission&start=super&path=REQUEST', 'ACL-22'],
    ['identities&path=AUTH.AUTH-4', 'ACL-32'],
  ] as const) {
    const { run, runnable } = open(address)
    t.deepEqual(describeStep(runnable, run.path.at(-1)!).clauses, clauses, address)
  }
})

test('a click does what its label says', (t) => {
  const click = (address: string, id: string) => {
    const { moves, direct } = clickOn(open(address).moves, [id])
    return direct?.name ?? moves.map(({ name }) => name)
  }
  const toFollowing = 'election/looking.decided/always/2'
  t.deepEqual(click('election&path=START', toFollowing), [])
  t.deepEqual(click('election&path=START.NOTIFICATION-3', toFollowing), ['SETTLE'])
  t.deepEqual(click('election&path=START.NOTIFICATION-2.SETTLE', toFollowing), [])
  t.is(click('election&path=START.NOTIFICATION-2.SETTLE', 'election//NAMED/1'), 'NAMED')
  t.deepEqual(click(acked, 'leader/broadcast/ACK/3'), [])
  t.is(click(`${acked}.leader-LOG`, 'leader/broadcast/ACK/3'), 'leader-ACK')
})

test('a step that can’t happen is not offered', (t) => {
  for (const [address, name] of [
    ['watchLife&path=ADD_WATCH.CHANGE-2', 'CHANGE-2'],
    ['watchLife&path=ADD_WATCH.CHANGE-2', 'CHANGE-4'],
    ['session&path=CREATED.NEW_LEADER', 'CLOSE'],
    ['localSession&path=RENEW_ELSEWHERE', 'ASK_TO_OWN'],
    ['leader-and-follower&start=alone', 'leader-GIVE_UP'],
  ] as const)
    t.false(
      open(address).moves.some((move) => move.name === name),
      address,
    )
})

test('after a watch has fired, a second setData is offered, and notifies nobody', (t) => {
  const { runnable, moves } = open('watchLife&path=READ.CHANGE')
  const { move } = choicesAmong(runnable, moves).main.find(({ key }) => key === 'setData /app')!
  const { lines, clauses } = describeStep(runnable, move!)
  t.regex(lines.join(), /^No notification: the watch is used up/)
  t.deepEqual(clauses, ['WATCHER-36'])
})
