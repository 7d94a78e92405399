/** The service has no election and no broadcast, so random walks of their full diagrams are checked against their invariants. */
// runner: computes
import assert from 'node:assert/strict'
import test from 'ava'
import type { Store } from '../../../spec/broadcast/broadcast-types.js'
import type { LeaderContext } from '../../../spec/broadcast/leader-context.js'
import type { ElectionContext, ElectionEvent, Notification } from '../../../spec/election/election-types.js'
import { isBetter } from '../../../spec/election/vote.js'
import { describeStep } from '../../../src/site/run/describe-step.js'
import type { Move } from '../../../src/site/run/moves.js'
import type { RunState } from '../../../src/site/run/runnable.js'
import { runnables } from '../../../src/site/run/runnables.js'
import { checkWalks } from './random-walks.js'

function observeElection() {
  const heard = new Map<number, Notification>()
  return ({
    offer,
    before: {
      snapshots: [snapshot],
    },
  }: Move) => {
    const event = offer.event as ElectionEvent
    const { server, vote } = snapshot!.context as ElectionContext
    if (event.type === 'NAMED') assert.ok(!snapshot!.matches('looking') && vote!.leader !== event.leader)
    if (event.type !== 'NOTIFICATION' || !server.voters.includes(event.vote.leader)) return
    const last = heard.get(event.from) ?? event
    heard.set(event.from, event)
    if (event.round > last.round) return
    assert.equal(event.round, last.round)
    assert.ok(!isBetter(server, last.vote, event.vote), 'its vote has got worse')
    assert.ok(last.state === 'looking' || last.state === event.state, 'it had settled')
  }
}

test('election: in a random walk, the rounds and votes of the other servers never go back', async (t) => {
  await t.notThrowsAsync(checkWalks('election', observeElection))
})

const leaderIn = ({ snapshots }: RunState) => snapshots[0]!.context as LeaderContext

function checkCommit(move: Move): void {
  const { before, after } = move
  if (![before, after].every(({ snapshots }) => snapshots[0]!.matches('broadcast'))) return
  const { outstanding, ensemble } = leaderIn(before)
  const committed = outstanding.filter(({ txn }) => txn.zxid <= leaderIn(after).lastCommitted)
  const { lines } = describeStep(runnables.get('leader-and-follower')!, move)
  assert.equal(/It commits|it is committed/.test(lines.join()), committed.length > 0)
  // The first write may be a reconfig, which changes the quorum of the others.
  for (const { txn } of committed.slice(0, 1)) {
    const holders = after.snapshots
      .map(({ context }) => context as Store)
      .filter(
        ({ sid, disk }) =>
          ensemble.participants.includes(sid) && disk.log.some(({ zxid }) => zxid === txn.zxid),
      )
    assert.ok(holders.length > ensemble.participants.length / 2)
  }
}

test('leader-and-follower: a random walk reports each commit, and only of a write on a quorum’s disks', async (t) => {
  await t.notThrowsAsync(checkWalks('leader-and-follower', () => checkCommit, 50))
})
