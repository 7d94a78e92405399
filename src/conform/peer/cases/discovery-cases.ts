/** Test cases of `zoospec conform peer` for Zab's discovery phase: a follower's first packets, and the epochs that it accepts. */
import { formatHex, makeZxid } from '../../../core/tree/zxid.js'
import { joinLeader, dropLeader } from '../electing.js'
import { peerCases } from '../peer-case.js'
import { expectVote, ownVote } from '../served.js'
import { acceptEpoch, followLeader, joinEpoch, logProposals } from '../synchronizing.js'
import { writes } from '../transactions.js'
import { checkVote } from '../wrong-vote.js'
import { placesIn } from '../../suite/oracle/failure-code.js'

export const discoveryCases = peerCases('discovery-cases.ts', {
  // First, because other cases read the server's history from its votes.
  'ELECTION-12, BROADCAST-15: a former follower votes with its epoch and its last zxid': async (stage) => {
    const learner = await followLeader(stage, 3)
    await logProposals(learner, writes(3, 1, 2))
    learner.commit(...writes(3, 1, 2))
    dropLeader(stage, learner)
    const vote = await ownVote(stage, 'ELECTION-24', 'LOOKING')
    checkVote('ELECTION-12', 'the vote of a former follower', vote, {
      ...vote,
      peerEpoch: 3n,
      zxid: makeZxid(3, 2),
    })
  },

  'BROADCAST-20, BROADCAST-94: a learner sends its sid and its accepted epoch': async (stage) => {
    const learner = await joinLeader(stage)
    const info = await learner.next('BROADCAST-20', 'FOLLOWERINFO')
    const { acceptedEpoch, sid, protocolVersion } = info
    if (acceptedEpoch === 0 && sid === BigInt(stage.sid) && protocolVersion === 0x1_0000) return
    stage.deviates(
      'BROADCAST-94',
      'wrong-packet FOLLOWERINFO',
      `FOLLOWERINFO of ${sid}, accepted ${acceptedEpoch}, version ${protocolVersion}`,
      [`FOLLOWERINFO of ${stage.sid}, accepted 0, version 65536`],
    )
  },

  'BROADCAST-24: a learner accepts a later epoch, and reports its history': async (stage) => {
    const history = writes(1, 1, 3)
    dropLeader(stage, await followLeader(stage, 1, history))
    const { currentEpoch, lastZxid } = await acceptEpoch(await joinLeader(stage), 4)
    if (currentEpoch === 1 && lastZxid === makeZxid(1, 3)) return
    stage.deviates(
      'BROADCAST-24',
      `wrong-packet ACKEPOCH ${placesIn([makeZxid(1, 3)], [lastZxid])}`,
      `ACKEPOCH current ${currentEpoch}, last ${formatHex(lastZxid)}`,
      ['ACKEPOCH current 1, last 0x100000003'],
    )
  },

  'BROADCAST-24, BROADCAST-12: an epoch is on disk before it is accepted': async (stage) => {
    await acceptEpoch(await joinLeader(stage), 5)
    await stage.kill()
    await stage.start()
    const learner = await joinLeader(stage)
    const { acceptedEpoch } = await learner.next('BROADCAST-20', 'FOLLOWERINFO')
    if (acceptedEpoch !== 5)
      stage.deviates(
        'BROADCAST-24',
        'accepted-epoch-lost',
        `after a crash its accepted epoch is ${acceptedEpoch}`,
        ['5'],
      )
  },

  'BROADCAST-26: a learner leaves a leader that offers an earlier epoch than it accepted': async (stage) => {
    dropLeader(stage, await followLeader(stage, 5))
    const learner = await joinLeader(stage)
    await learner.next('BROADCAST-20', 'FOLLOWERINFO')
    learner.send({ type: 'LEADERINFO', epoch: 4, protocolVersion: 0x1_0000 })
    await learner.expectClosed('BROADCAST-26', 'it accepted epoch 5, and was offered 4')
  },

  'BROADCAST-25: an epoch is not accepted twice': async (stage) => {
    const first = await joinEpoch(stage, 5)
    dropLeader(stage, first)
    const { currentEpoch } = await acceptEpoch(await joinLeader(stage), 5)
    if (currentEpoch !== -1)
      stage.deviates('BROADCAST-25', 'wrong-packet ACKEPOCH', `ACKEPOCH current ${currentEpoch}`, [
        'ACKEPOCH current -1',
      ])
  },

  'BROADCAST-47, BROADCAST-15: an epoch that was only accepted is not in the vote': async (stage) => {
    dropLeader(stage, await followLeader(stage, 1, writes(1, 1, 2)))
    await acceptEpoch(await joinLeader(stage), 7)
    await stage.kill()
    await stage.start()
    await expectVote(stage, 'BROADCAST-47', 1, makeZxid(1, 2))
  },

  'BROADCAST-65: a server that does not lead refuses learners': async (stage) => {
    await joinLeader(stage)
    const connection = await stage.first.connect()
    if (connection === undefined) return
    connection.send({
      type: 'FOLLOWERINFO',
      acceptedEpoch: 0,
      sid: 1n,
      protocolVersion: 0x1_0000,
      configVersion: 0n,
    })
    await connection.expectClosed('BROADCAST-65', `server ${stage.sid} follows another`)
  },
})
