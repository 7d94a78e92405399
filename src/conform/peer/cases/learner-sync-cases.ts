/** Test cases of `zoospec conform peer` for a leader whose learners have missing or surplus transactions. They check the synchronized history. */
import { makeZxid } from '../../../core/tree/zxid.js'
import { connectLearners, expectEachSynchronized, expectSynchronized, electWithHistory } from '../leading.js'
import { dropLeader } from '../electing.js'
import { peerCases } from '../peer-case.js'
import { finishSynchronization, followLeader, joinEpoch } from '../synchronizing.js'
import { write, writes } from '../transactions.js'

export const learnerSyncCases = peerCases('learner-sync-cases.ts', {
  'BROADCAST-31: a complete learner gets an empty DIFF': async (stage) => {
    await electWithHistory(stage, writes(1, 1, 3))
    const { epoch, learners } = await connectLearners(stage, [1], {
      currentEpoch: 1,
      lastZxid: makeZxid(1, 3),
    })
    await learners[0]!.expect('BROADCAST-31', 'DIFF', makeZxid(1, 3))
    const next = await learners[0]!.next('BROADCAST-31', 'NEWLEADER')
    if (next.epoch !== epoch)
      stage.deviates('BROADCAST-37', 'wrong-epoch NEWLEADER', `NEWLEADER epoch ${next.epoch}`, [
        `epoch ${epoch}`,
      ])
  },

  'BROADCAST-33: a learner gets the last writes that it lacks': async (stage) => {
    await electWithHistory(stage, writes(1, 1, 5))
    await expectSynchronized(stage, 'BROADCAST-33', writes(1, 1, 2), writes(1, 1, 5))
  },

  'BROADCAST-32: uncommitted writes of a learner are truncated': async (stage) => {
    await electWithHistory(stage, writes(1, 1, 3))
    await expectSynchronized(stage, 'BROADCAST-32', writes(1, 1, 6), writes(1, 1, 3))
  },

  'BROADCAST-33: a learner loses an uncommitted write, and gets the writes that followed': async (stage) => {
    const history = [...writes(1, 1, 2), write(2, 1)]
    dropLeader(stage, await followLeader(stage, 1, writes(1, 1, 2)))
    dropLeader(stage, await followLeader(stage, 2, [write(2, 1)]))
    await electWithHistory(stage)
    await expectSynchronized(stage, 'BROADCAST-33', writes(1, 1, 3), history)
  },

  'BROADCAST-34: an empty learner gets all writes': async (stage) => {
    await electWithHistory(stage, writes(1, 1, 4))
    await expectSynchronized(stage, 'BROADCAST-34', [], writes(1, 1, 4))
  },

  'BROADCAST-34: no DIFF crosses the gap that SNAP has left in the leader’s log': async (stage) => {
    dropLeader(stage, await followLeader(stage, 1, writes(1, 1, 3)))
    const learner = await joinEpoch(stage, 2)
    const history = [...writes(1, 1, 5), ...writes(2, 1, 2)]
    learner.sendSnapshot(makeZxid(2, 2), history)
    await finishSynchronization(learner, 2)
    dropLeader(stage, learner)
    await electWithHistory(stage)
    const prefixes = history.map((_, count) => history.slice(0, count))
    await expectEachSynchronized(stage, 'BROADCAST-34', prefixes, history)
  },

  'BROADCAST-33, BROADCAST-34: learners around the start of the committed log get all writes': async (
    stage,
  ) => {
    // The committed log has the last 500 (BROADCAST-16).
    const history = writes(1, 1, 520)
    await electWithHistory(stage, history)
    const prefixes = [1, 18, 19, 20, 21, 22].map((count) => history.slice(0, count))
    await expectEachSynchronized(stage, 'BROADCAST-34', prefixes, history)
  },

  'BROADCAST-71, BROADCAST-36: the logged writes of a new leader are committed with its epoch': async (
    stage,
  ) => {
    await electWithHistory(stage, writes(1, 1, 2), writes(1, 3, 4))
    await expectSynchronized(stage, 'BROADCAST-71', writes(1, 1, 2), writes(1, 1, 4))
  },
})
