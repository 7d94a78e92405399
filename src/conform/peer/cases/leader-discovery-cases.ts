/** Test cases of `zoospec conform peer` for a newly elected leader, until its scripted learners are synchronized. */
import { makeZxid } from '../../../core/tree/zxid.js'
import { dropLeader, electServer, expectLeading, joinLeader } from '../electing.js'
import { connectLearners, establishLeader, electWithHistory } from '../leading.js'
import { awaiting, peerCases } from '../peer-case.js'
import { initLimit } from '../stage.js'
import { followLeader } from '../synchronizing.js'
import { writes } from '../transactions.js'

/** Time to wait for a message that must not come, in milliseconds. */
const silenceMs = 300

const ofFive = peerCases(
  'leader-discovery-cases.ts',
  {
    'BROADCAST-21, BROADCAST-23: the epoch is sent when a quorum has connected': async (stage) => {
      await electWithHistory(stage)
      const one = await stage.other(1).follow('ELECTION-47')
      await one.expectNothing('BROADCAST-21', silenceMs, 'nothing: two of five are no quorum')
      const two = await stage.other(2).follow('ELECTION-47')
      for (const learner of [one, two]) await learner.next('BROADCAST-23', 'LEADERINFO')
    },

    'BROADCAST-29: a late learner gets the epoch at once': async (stage) => {
      await electWithHistory(stage)
      const { epoch } = await connectLearners(stage, [1, 2])
      const late = await stage.other(4).follow('ELECTION-47')
      const info = await late.next('BROADCAST-29', 'LEADERINFO')
      if (info.epoch !== epoch)
        stage.deviates('BROADCAST-29', 'wrong-epoch LEADERINFO', `LEADERINFO epoch ${info.epoch}`, [
          `epoch ${epoch}`,
        ])
    },

    'BROADCAST-39: UPTODATE waits for a quorum that is synchronized': async (stage) => {
      await electWithHistory(stage)
      const { epoch, learners } = await connectLearners(stage, [1, 2, 4])
      const [one, two, late] = learners as [(typeof learners)[0], (typeof learners)[0], (typeof learners)[0]]
      for (const learner of learners) await learner.synchronized(epoch, [])
      one.send({ type: 'ACK', zxid: makeZxid(epoch, 0) })
      await one.expectNothing('BROADCAST-39', silenceMs, 'nothing: two of five are no quorum')
      two.send({ type: 'ACK', zxid: makeZxid(epoch, 0) })
      for (const learner of [one, two]) await learner.next('BROADCAST-39', 'UPTODATE')
      await late.expectNothing(
        'BROADCAST-39',
        silenceMs,
        'nothing: it has not acknowledged NEWLEADER yet',
        'not-silent-before-ack',
      )
      late.send({ type: 'ACK', zxid: makeZxid(epoch, 0) })
      await late.next('BROADCAST-39', 'UPTODATE')
    },
  },
  5,
)

const ofThree = peerCases('leader-discovery-cases.ts', {
  'BROADCAST-21: the epoch is later than any that a learner accepted': async (stage) => {
    await electWithHistory(stage)
    const learner = await stage.first.follow('ELECTION-47', { acceptedEpoch: 7 })
    const { epoch } = await learner.next('BROADCAST-23', 'LEADERINFO')
    if (epoch !== 8)
      stage.deviates('BROADCAST-21', 'wrong-epoch LEADERINFO', `LEADERINFO epoch ${epoch}`, [
        'LEADERINFO epoch 8',
      ])
  },

  'BROADCAST-22: a leader’s epoch is on its disk before it is sent': async (stage) => {
    await electWithHistory(stage)
    const learner = await stage.first.follow('ELECTION-47', { acceptedEpoch: 7 })
    await learner.next('BROADCAST-23', 'LEADERINFO')
    await stage.kill()
    await stage.start()
    const { acceptedEpoch } = await (await joinLeader(stage)).next('BROADCAST-20', 'FOLLOWERINFO')
    if (acceptedEpoch !== 8)
      stage.deviates(
        'BROADCAST-22',
        'accepted-epoch-lost',
        `after a crash its accepted epoch is ${acceptedEpoch}`,
        ['8'],
      )
  },

  'BROADCAST-27: a leader rejects a learner that is ahead of it': async (stage) => {
    await electWithHistory(stage, writes(1, 1, 2))
    const learner = await stage.first.follow('ELECTION-47', { acceptedEpoch: 1 })
    await learner.next('BROADCAST-23', 'LEADERINFO')
    learner.send({ type: 'ACKEPOCH', currentEpoch: 1, lastZxid: makeZxid(1, 5) })
    await learner.expectClosed('BROADCAST-27', 'it has 0x100000002, and its learner 0x100000005')
  },

  'BROADCAST-25, BROADCAST-28: an epoch that was accepted before does not count': async (stage) => {
    await electWithHistory(stage)
    const again = await stage.first.follow('ELECTION-47')
    await again.next('BROADCAST-23', 'LEADERINFO')
    again.send({ type: 'ACKEPOCH', currentEpoch: -1, lastZxid: 0n })
    await again.expectNothing('BROADCAST-28', silenceMs, 'nothing: no quorum has accepted the epoch')
    const { epoch, learners } = await connectLearners(stage, [3])
    await learners[0]!.synchronized(epoch, [])
    await again.synchronized(epoch, [])
  },

  'BROADCAST-30, BROADCAST-47: an established leader’s epoch is in its vote after a crash': async (stage) => {
    await electWithHistory(stage)
    const { epoch, learners } = await connectLearners(stage, [1])
    await establishLeader(learners, epoch)
    await stage.kill()
    await stage.start()
    await stage.first.voter.expectVote(
      'BROADCAST-30',
      `LOOKING with epoch ${epoch}`,
      ({ state, peerEpoch }) => state === 'LOOKING' && peerEpoch === BigInt(epoch),
    )
  },

  'BROADCAST-62: a leader without a quorum looks for a leader again': awaiting('initLimit', async (stage) => {
    const vote = await electServer(stage)
    await stage.first.follow('ELECTION-47')
    await expectLeading(stage, vote)
    stage.mark()
    await stage.last.voter.expectVote(
      'BROADCAST-62',
      `LOOKING, after ${initLimit} ticks`,
      ({ state }) => state === 'LOOKING',
    )
  }),

  'BROADCAST-68: a learner with the leader’s own sid is refused': async (stage) => {
    await electWithHistory(stage)
    await stage.last.follow('ELECTION-47')
    const learner = await stage.first.follow('ELECTION-47', { sid: BigInt(stage.sid) }, false)
    await learner.expectClosed('BROADCAST-68', `a learner calls itself ${stage.sid}, as its leader does`)
  },

  'BROADCAST-68: a follower that is no participant is accepted, and does not count': async (stage) => {
    await electWithHistory(stage)
    const stranger = await stage.first.follow('BROADCAST-68', { sid: 77n })
    await stranger.expectNothing(
      'BROADCAST-68',
      silenceMs,
      'nothing: server 77 is no participant, and makes no quorum',
    )
    await stage.last.follow('ELECTION-47')
    await stranger.next('BROADCAST-68', 'LEADERINFO')
  },

  'BROADCAST-65: a former follower leads with a later epoch than its last': async (stage) => {
    dropLeader(stage, await followLeader(stage, 6))
    await electWithHistory(stage)
    const { epoch } = await connectLearners(stage, [1])
    if (epoch !== 7)
      stage.deviates('BROADCAST-21', 'wrong-epoch LEADERINFO', `LEADERINFO epoch ${epoch}`, [
        'LEADERINFO epoch 7',
      ])
  },
})

export const leaderDiscoveryCases = [...ofFive, ...ofThree]
