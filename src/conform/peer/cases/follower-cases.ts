/** Test cases of `zoospec conform peer` for a follower in Zab's broadcast phase: logging, acknowledging, applying and forwarding writes. */
import { formatHex, makeZxid } from '../../../core/tree/zxid.js'
import { dropLeader } from '../electing.js'
import { awaiting, peerCases } from '../peer-case.js'
import { expectServed, expectVisible, expectVote } from '../served.js'
import { syncLimit } from '../stage.js'
import { followLeader, logProposals } from '../synchronizing.js'
import { write, writes } from '../transactions.js'
import { holdsWithin } from '../../suite/wait-until.js'

export const followerCases = peerCases('follower-cases.ts', {
  'BROADCAST-52: a proposal is on disk when it is acknowledged': async (stage) => {
    const learner = await followLeader(stage, 1)
    await logProposals(learner, writes(1, 1, 3))
    await stage.kill()
    await stage.start()
    await expectVote(stage, 'BROADCAST-52', 1, makeZxid(1, 3))
  },

  'BROADCAST-52: many proposals at once are acknowledged in order': async (stage) => {
    await logProposals(await followLeader(stage, 1), writes(1, 1, 200))
  },

  'BROADCAST-55: a proposal is applied when it is committed, and not before': async (stage) => {
    const learner = await followLeader(stage, 1, writes(1, 1, 1))
    await expectServed(stage, learner, 'BROADCAST-55', 1, writes(1, 1, 1))
    const next = learner.nextWrite()
    await logProposals(learner, [next])
    const sees = async (isThere: boolean) => {
      const { result } = await stage.latestClient.request({
        op: 'getChildren',
        path: '/',
        watch: false,
      })
      const count = result?.op === 'getChildren' ? result.children.length - 1 : 0
      if ((count === 2) !== isThere)
        stage.deviates(
          'BROADCAST-55',
          isThere ? 'commit-invisible' : 'proposal-visible',
          `clients see ${count} writes`,
          [isThere ? '2 writes' : '1 write'],
        )
    }
    await sees(false)
    learner.commit(next)
    await stage.pause(200)
    await sees(true)
  },

  'BROADCAST-63: the vote covers the whole log, committed or not': async (stage) => {
    const learner = await followLeader(stage, 1, writes(1, 1, 2))
    await logProposals(learner, writes(1, 3, 4))
    dropLeader(stage, learner)
    await expectVote(stage, 'BROADCAST-63', 1, makeZxid(1, 4))
  },

  'BROADCAST-55: a COMMIT of another than the oldest proposal stops the server': async (stage) => {
    const learner = await followLeader(stage, 1)
    await logProposals(learner, writes(1, 1, 2))
    learner.commit(write(1, 2))
    await learner.expectRefusal(
      'BROADCAST-55',
      'the oldest proposal is 0x100000001, and 0x100000002 was committed',
    )
  },

  'BROADCAST-55: a COMMIT with nothing pending stops the server': async (stage) => {
    const learner = await followLeader(stage, 1, writes(1, 1, 1))
    learner.commit(write(1, 2))
    await learner.expectRefusal('BROADCAST-55', 'nothing was proposed, and 0x100000002 was committed')
  },

  'BROADCAST-43: a hole between proposals ends the connection': async (stage) => {
    const learner = await followLeader(stage, 1)
    await logProposals(learner, writes(1, 1, 1))
    learner.propose(write(1, 3))
    await learner.expectRefusal('BROADCAST-43', 'it has 0x100000001, and 0x100000003 was proposed')
  },

  'BROADCAST-50: a follower forwards its clients’ writes to the leader': async (stage) => {
    const learner = await followLeader(stage, 1)
    await expectServed(stage, learner, 'BROADCAST-49', 1, [])
    const client = stage.latestClient
    void client.request({ op: 'create', path: '/x', data: new Uint8Array(), acl: [], flags: 0 })
    const { op, sessionId } = await learner.next('BROADCAST-50', 'REQUEST')
    if (op !== 1 || sessionId !== client.sessionId)
      stage.deviates(
        'BROADCAST-50',
        'wrong-packet REQUEST',
        `REQUEST of operation ${op} for ${formatHex(sessionId)}`,
        ['REQUEST of operation 1, for the session of the client'],
      )
  },

  'BROADCAST-59: a follower answers PINGs': async (stage) => {
    const learner = await followLeader(stage, 1)
    await holdsWithin(() => learner.answeredPings >= 3 || learner.isEnded, stage.replyTimeout)
    if (learner.answeredPings < 3)
      stage.deviates('BROADCAST-59', 'pings-unanswered', `${learner.answeredPings} PINGs are answered`, [
        'a PING for each PING',
      ])
  },

  'BROADCAST-60: a follower leaves a leader that is silent': awaiting('syncLimit', async (stage) => {
    const learner = await followLeader(stage, 1)
    await stage.pause((syncLimit * stage.tickTime) / 2)
    if (learner.isEnded)
      stage.deviates('BROADCAST-60', 'leaves-leader', 'it leaves a leader that pings', ['it stays connected'])
    stage.mark()
    learner.stopPings()
    await learner.expectClosed('BROADCAST-60', 'its leader has said nothing for longer than syncLimit')
  }),

  'BROADCAST-12, BROADCAST-13: after a crash clients see all that was committed': async (stage) => {
    const first = await followLeader(stage, 1, writes(1, 1, 3))
    await logProposals(first, writes(1, 4, 6))
    first.commit(...writes(1, 4, 6))
    await stage.kill()
    await stage.start()
    await expectServed(stage, await followLeader(stage, 2), 'BROADCAST-13', 2, writes(1, 1, 6))
    await expectVisible(stage, 'BROADCAST-13', writes(1, 1, 6))
  },
})
