/** Test cases of `zoospec conform peer` for a leader in Zab's broadcast phase: proposing, committing and stepping down. */
import { makeZxid } from '../../../core/tree/zxid.js'
import type { LeaderConnection } from '../leader-connection.js'
import { connectLearners, establishLeader, electWithHistory, startServing } from '../leading.js'
import { awaiting, peerCases } from '../peer-case.js'
import { expectVote } from '../served.js'
import { syncLimit } from '../stage.js'

/** Time to wait for a message that must not come, in milliseconds. */
const silenceMs = 300

const ofFive = peerCases(
  'leader-cases.ts',
  {
    'BROADCAST-51, BROADCAST-54: a write is proposed to all, and committed when a quorum has it': async (
      stage,
    ) => {
      const { epoch, learners } = await startServing(stage, [1, 2])
      const [one, two] = learners as [LeaderConnection, LeaderConnection]
      const first = makeZxid(epoch, 1)
      one.requestSession()
      for (const learner of learners) await learner.expect('BROADCAST-51', 'PROPOSAL', first)
      one.send({ type: 'ACK', zxid: first })
      await one.expectNothing('BROADCAST-54', silenceMs, 'nothing: two of five have the write')
      two.send({ type: 'ACK', zxid: first })
      for (const learner of learners) await learner.expect('BROADCAST-54', 'COMMIT', first)
    },

    'BROADCAST-61: an acknowledgement does not outlive its connection': async (stage) => {
      const { epoch, learners } = await startServing(stage, [1, 2, 4])
      const [one, two, four] = learners as [LeaderConnection, LeaderConnection, LeaderConnection]
      const first = makeZxid(epoch, 1)
      two.requestSession()
      for (const learner of learners) await learner.expect('BROADCAST-51', 'PROPOSAL', first)
      one.send({ type: 'ACK', zxid: first })
      await one.expectNothing('BROADCAST-54', 100, 'nothing: two of five have the write')
      stage.transcript.note('server 1 is lost with its disk')
      one.close()
      await stage.pause(100)
      two.send({ type: 'ACK', zxid: first })
      await two.expectNothing('BROADCAST-61', silenceMs, 'nothing: the leader and 2 have the write')
      four.send({ type: 'ACK', zxid: first })
      await two.expect('BROADCAST-54', 'COMMIT', first)
    },
  },
  5,
)

const ofThree = peerCases('leader-cases.ts', {
  'BROADCAST-51, BROADCAST-54: writes are proposed and committed in one order': async (stage) => {
    const { epoch, learners } = await startServing(stage, [1, 3])
    const zxids = Array.from({ length: 40 }, (_, at) => makeZxid(epoch, at + 1))
    for (const at of zxids.keys()) learners[at % 2]!.requestSession()
    for (const learner of learners) {
      const proposed: bigint[] = []
      while (proposed.length < zxids.length) {
        const next = await learner.nextOf('BROADCAST-51', ['PROPOSAL', 'COMMIT'])
        if (next.type !== 'PROPOSAL') continue
        const { zxid } = next.transaction.header
        proposed.push(zxid)
        if (zxid !== zxids[proposed.length - 1])
          stage.deviates('BROADCAST-51', 'wrong-counter', `PROPOSAL of counter ${zxid & 0xffff_ffffn}`, [
            `${proposed.length}`,
          ])
      }
    }
    for (const zxid of zxids) learners[0]!.send({ type: 'ACK', zxid })
    for (const zxid of zxids) await learners[1]!.expect('BROADCAST-54', 'COMMIT', zxid)
  },

  'BROADCAST-36: a learner that connects while a write is outstanding gets it before NEWLEADER, or after UPTODATE':
    async (stage) => {
      const { epoch, learners } = await startServing(stage, [1])
      const first = makeZxid(epoch, 1)
      learners[0]!.requestSession()
      await learners[0]!.expect('BROADCAST-51', 'PROPOSAL', first)
      const late = (await connectLearners(stage, [3])).learners[0]!
      const { pending } = await late.synchronized(epoch, [])
      if (pending.length > 0 && pending.join() !== `${first}`)
        stage.deviates(
          'BROADCAST-36',
          'wrong-proposals',
          `${pending.length} proposals come before NEWLEADER`,
          ['the one outstanding, or none'],
        )
      late.send({ type: 'ACK', zxid: makeZxid(epoch, 0) })
      await late.next('BROADCAST-39', 'UPTODATE')
      if (pending.length === 0) await late.expect('BROADCAST-36', 'PROPOSAL', first)
      late.send({ type: 'ACK', zxid: first })
      for (const learner of [learners[0]!, late]) await learner.expect('BROADCAST-54', 'COMMIT', first)
    },

  'BROADCAST-53, BROADCAST-77: what a leader has committed is on its disk': async (stage) => {
    const { epoch, learners } = await startServing(stage, [1])
    const first = makeZxid(epoch, 1)
    learners[0]!.requestSession()
    await learners[0]!.expect('BROADCAST-51', 'PROPOSAL', first)
    learners[0]!.send({ type: 'ACK', zxid: first })
    await learners[0]!.expect('BROADCAST-54', 'COMMIT', first)
    await stage.kill()
    await stage.start()
    await expectVote(stage, 'BROADCAST-53', epoch, first)
  },

  'BROADCAST-54: an observer gets a write when it is committed': async (stage) => {
    const { epoch, learners } = await startServing(stage, [1])
    const asks = { isObserver: true, sid: 77n, acceptedEpoch: 0 }
    const watching = await connectLearners(stage, [3], undefined, asks)
    await establishLeader(watching.learners, epoch)
    const first = makeZxid(epoch, 1)
    learners[0]!.requestSession()
    await learners[0]!.expect('BROADCAST-51', 'PROPOSAL', first)
    await watching.learners[0]!.expectNothing(
      'BROADCAST-54',
      silenceMs,
      'nothing: the write is not committed',
    )
    learners[0]!.send({ type: 'ACK', zxid: first })
    await watching.learners[0]!.expect('BROADCAST-54', 'INFORM', first)
  },

  'BROADCAST-38: the first acknowledgement is of NEWLEADER, or an error': async (stage) => {
    await electWithHistory(stage)
    const { epoch, learners } = await connectLearners(stage, [1])
    await learners[0]!.synchronized(epoch, [])
    learners[0]!.send({ type: 'ACK', zxid: makeZxid(epoch, 5) })
    await learners[0]!.expectCloseNext(
      'BROADCAST-38',
      'the connection is closed: the ACK has another zxid than NEWLEADER',
    )
  },

  'BROADCAST-62: a leader that has lost its quorum looks for a leader again': awaiting(
    'syncLimit',
    async (stage) => {
      const { learners } = await startServing(stage, [1])
      stage.mark()
      learners[0]!.close()
      const { voter } = stage.last
      await voter.expectVote('BROADCAST-62', 'LOOKING', ({ state }) => state === 'LOOKING')
    },
  ),

  'BROADCAST-62: the connection of a silent learner is closed': awaiting('syncLimit', async (stage) => {
    const { learners } = await startServing(stage, [1, 3])
    learners[1]!.isAnswering = false
    await learners[1]!.expectClosed('BROADCAST-62', `its learner is silent for more than ${syncLimit} ticks`)
    await learners[0]!.expectNothing('BROADCAST-62', 100, 'the connection of the other one stays')
  }),

  'BROADCAST-59: a sync is answered when all earlier writes are committed': async (stage) => {
    const { epoch, learners } = await startServing(stage, [1])
    const [learner] = learners as [LeaderConnection]
    const first = makeZxid(epoch, 1)
    const sessionId = learner.requestSession()
    await learner.expect('BROADCAST-51', 'PROPOSAL', first)
    learner.send({ type: 'SYNC', sessionId, cxid: 1, body: Buffer.from([0, 0, 0, 1, 0x2f]) })
    await learner.expectNothing('BROADCAST-59', silenceMs, 'nothing: a write before it is outstanding')
    learner.send({ type: 'ACK', zxid: first })
    await learner.expect('BROADCAST-54', 'COMMIT', first)
    await learner.next('BROADCAST-59', 'SYNC')
  },

  'BROADCAST-59: a leader reports which sessions are alive': async (stage) => {
    const { epoch, learners } = await startServing(stage, [1])
    const [learner] = learners as [LeaderConnection]
    const known = learner.requestSession()
    await learner.expect('BROADCAST-51', 'PROPOSAL', makeZxid(epoch, 1))
    learner.send({ type: 'ACK', zxid: makeZxid(epoch, 1) })
    await learner.expect('BROADCAST-54', 'COMMIT', makeZxid(epoch, 1))
    for (const [sessionId, isAlive] of [[known, true] as const, [12345n, false] as const]) {
      learner.send({ type: 'REVALIDATE', sessionId, timeout: 10_000 })
      const { isValid } = await learner.next('BROADCAST-59', 'REVALIDATE')
      if (isValid !== isAlive)
        stage.deviates('BROADCAST-59', `wrong-validity ${isValid} ${isAlive}`, `REVALIDATE says ${isValid}`, [
          `${isAlive}, for that session`,
        ])
    }
  },
})

export const leaderCases = [...ofFive, ...ofThree]
