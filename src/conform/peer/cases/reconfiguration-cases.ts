/** Test cases of `zoospec conform peer` for reconfiguration from members 1, 2, 3 to 3, 4, 5. Only the server under test, 3, is in both. */
import { ErrorCode, OpCode } from '../../../../spec/vocabulary/index.js'
import { memberLine } from '../../../base/io/ensemble-processes.js'
import { newConfiguration, type Transaction } from '../../../core/tree/txn.js'
import { formatHex, makeZxid } from '../../../core/tree/zxid.js'
import { SkippedCase } from '../../suite/scripted-cases.js'
import { dropLeader, electServer, firstVote, joinLeader } from '../electing.js'
import type { LeaderConnection } from '../leader-connection.js'
import { connectLearners, establishLeader } from '../leading.js'
import { peerCases } from '../peer-case.js'
import type { Stage } from '../stage.js'
import { acceptEpoch, finishSynchronization, logProposals, sendDiff } from '../synchronizing.js'
import { write } from '../transactions.js'

const file = 'reconfiguration-cases.ts'
const [oldMembers, newMembers] = [
  [1, 2, 3],
  [3, 4, 5],
] as const
const setup = { listed: oldMembers, settings: ['reconfigEnabled=true'] }

/** Time to wait for a message that must not come, in milliseconds. */
const silenceMs = 300

const linesOf = ({ members }: Stage, sids: readonly number[]): readonly string[] =>
  members.filter(({ sid }) => sids.includes(sid)).map((member) => `${memberLine(member)}:participant`)

/** The server leads 1, of the old members, and 4, of the new ones. A client of 1 has a session. */
class LeaderFixture {
  private constructor(
    private readonly stage: Stage,
    readonly ofOld: LeaderConnection,
    readonly ofNew: LeaderConnection,
    private readonly sessionId: bigint,
  ) {}

  static async start(stage: Stage): Promise<LeaderFixture> {
    await electServer(stage, [stage.other(1), stage.other(2)])
    const { epoch, learners } = await connectLearners(stage, [1])
    await establishLeader(learners, epoch)
    const late = await connectLearners(stage, [4])
    await establishLeader(late.learners, epoch)
    const fixture = new LeaderFixture(stage, learners[0]!, late.learners[0]!, learners[0]!.requestSession())
    await fixture.commit('BROADCAST-54', await fixture.proposed(), [fixture.ofOld])
    return fixture
  }

  /** Sends `reconfig`. Returns the proposal, which is the change or its refusal. */
  async reconfigure(sids: readonly number[], version = -1n): Promise<Transaction> {
    this.stage.transcript.note(`a client asks for the members ${sids.join(', ')}`)
    this.ofOld.requestMembers(this.sessionId, linesOf(this.stage, sids).join(','), version)
    const proposal = await this.proposed()
    const lacking: readonly number[] = [ErrorCode.ReconfigDisabled, ErrorCode.Unimplemented]
    if (proposal.txn.op === 'error' && lacking.includes(proposal.txn.err))
      throw new SkippedCase('the server has no reconfig with reconfigEnabled=true')
    return proposal
  }

  async change(sids: readonly number[]): Promise<Transaction> {
    const proposal = await this.reconfigure(sids)
    if (newConfiguration(proposal) !== undefined) return proposal
    this.stage.deviates(
      'RECONFIGURATION-20',
      `not-reconfigured ${proposal.txn.op}`,
      `it proposes ${describe(proposal)}`,
      ['the new configuration'],
    )
  }

  async expectRefusal(sids: readonly number[], error: keyof typeof ErrorCode, version?: bigint) {
    const proposal = await this.reconfigure(sids, version)
    if (describe(proposal) === `the error ${ErrorCode[error]}`) return proposal
    this.stage.deviates(
      'RECONFIGURATION-11',
      `not-refused ${error} ${proposal.txn.op}`,
      `it proposes ${describe(proposal)} instead of ${error}`,
      [`the error ${ErrorCode[error]}`],
    )
  }

  async write(): Promise<Transaction> {
    this.ofOld.requestSession()
    return this.proposed()
  }

  /** The learners acknowledge in turn. Only the last one completes the quorums. */
  async commit(rule: string, proposal: Transaction, learners: readonly LeaderConnection[]) {
    const { zxid } = proposal.header
    for (const learner of learners) {
      learner.send({ type: 'ACK', zxid })
      if (learner === learners.at(-1)) break
      const which = learner === this.ofOld ? oldMembers : newMembers
      await learner.expectNothing(
        rule,
        silenceMs,
        `nothing: only a quorum of ${which.join(', ')} has the write`,
      )
    }
    const isChange = newConfiguration(proposal) !== undefined
    const [type, expecting] = isChange
      ? (['COMMITANDACTIVATE', 'RECONFIGURATION-23'] as const)
      : (['COMMIT', rule] as const)
    await this.ofOld.expect(expecting, type, zxid)
    await this.ofNew.expect(expecting, type, zxid)
  }

  private async proposed(): Promise<Transaction> {
    const { transaction } = await this.ofOld.next('BROADCAST-51', 'PROPOSAL')
    await this.ofNew.expect('BROADCAST-51', 'PROPOSAL', transaction.header.zxid)
    return transaction
  }
}

function describe(proposal: Transaction): string {
  const { txn } = proposal
  if (txn.op === 'error') return `the error ${txn.err}`
  return newConfiguration(proposal) === undefined ? txn.op : 'a new configuration'
}

export const changingLeaderCases = peerCases(
  file,
  {
    'RECONFIGURATION-21, RECONFIGURATION-23, RECONFIGURATION-82: a change needs quorums of both configurations':
      async (stage) => {
        const fixture = await LeaderFixture.start(stage)
        const { ofOld, ofNew } = fixture
        const change = await fixture.change(newMembers)
        const later = await fixture.write()
        await fixture.commit('RECONFIGURATION-21', change, [ofOld, ofNew])
        await fixture.commit('RECONFIGURATION-21', later, [ofNew, ofOld])
        await fixture.commit('RECONFIGURATION-82', await fixture.write(), [ofOld, ofNew])
        // Back to the first members: now the quorum of the proposed ones comes first.
        await fixture.commit('RECONFIGURATION-21', await fixture.change(oldMembers), [ofOld, ofNew])
      },

    'RECONFIGURATION-11, RECONFIGURATION-20: a leader refuses a change that it can’t make safely': async (
      stage,
    ) => {
      const fixture = await LeaderFixture.start(stage)
      const { ofOld } = fixture
      await fixture.commit('BROADCAST-54', await fixture.expectRefusal([2, 3, 5], 'NewConfigNoQuorum'), [
        ofOld,
      ])
      await fixture.commit('BROADCAST-54', await fixture.expectRefusal(newMembers, 'BadVersion', 7n), [ofOld])
      await fixture.change(newMembers)
      await fixture.expectRefusal([1, 3, 4], 'ReconfigInProgress')
    },

    'RECONFIGURATION-30, RECONFIGURATION-31: a removed leader names a successor, and commits nothing more':
      async (stage) => {
        const fixture = await LeaderFixture.start(stage)
        const { ofOld, ofNew } = fixture
        const proposals = [await fixture.change([1, 4, 5]), await fixture.write()]
        for (const { header } of proposals)
          for (const learner of [ofOld, ofNew]) learner.send({ type: 'ACK', zxid: header.zxid })
        const { nextLeader } = await ofOld.next('RECONFIGURATION-23', 'COMMITANDACTIVATE')
        if (nextLeader !== 1n && nextLeader !== 4n)
          stage.deviates('RECONFIGURATION-30', 'wrong-successor', `it names server ${nextLeader}`, [
            '1 or 4, which have the change',
          ])
        await stage.pause(silenceMs)
        if (ofOld.unread?.type === 'COMMIT')
          stage.deviates(
            'RECONFIGURATION-31',
            'commits-after-handover',
            'it commits a write after it has named a successor',
            ['nothing'],
          )
      },
  },
  5,
  setup,
)

/** Server 2 leads, and the server has logged its proposal of the new members. */
async function acknowledgeChange(stage: Stage) {
  const learner = await joinLeader(stage, stage.other(2))
  await acceptEpoch(learner, 1)
  sendDiff(learner, [], 0n)
  const text = (sids: readonly number[], version: bigint) =>
    [...linesOf(stage, sids), `version=${version.toString(16)}`].join('\n')
  await finishSynchronization(learner, 1, text(oldMembers, makeZxid(1, 0)))
  const { header } = write(1, 1)
  const data = Buffer.from(text([2, ...newMembers], header.zxid))
  const change: Transaction = {
    header: { ...header, type: OpCode.reconfig },
    txn: { op: 'setData', path: '/zookeeper/config', data, version: -1 },
  }
  await logProposals(learner, [change])
  return { learner, zxid: header.zxid }
}

/** Server 2 and the server are a quorum of the old members. With 4 they are one of 2, 3, 4, 5 too. */
async function expectNewQuorum(stage: Stage, rule: string) {
  const { round } = await firstVote(stage, rule, stage.other(2))
  const vote = { state: 'LOOKING', leader: 2n, zxid: makeZxid(1, 9), peerEpoch: 1n, round } as const
  const leader = stage.other(2)
  await leader.voter.sendVote(vote)
  await stage.expectLooking(rule, leader)
  await stage.other(4).voter.sendVote(vote)
  return (await leader.learner(rule)).next('BROADCAST-20', 'FOLLOWERINFO')
}

export const changingFollowerCases = peerCases(
  file,
  {
    'RECONFIGURATION-22, RECONFIGURATION-43: an acknowledged change counts in elections after a crash':
      async (stage) => {
        await acknowledgeChange(stage)
        await stage.kill()
        await stage.start()
        await expectNewQuorum(stage, 'RECONFIGURATION-22')
      },

    'RECONFIGURATION-24: COMMITANDACTIVATE makes the configuration active': async (stage) => {
      const { learner, zxid } = await acknowledgeChange(stage)
      learner.send({ type: 'COMMITANDACTIVATE', zxid, nextLeader: 2n })
      await stage.pause(silenceMs)
      dropLeader(stage, learner)
      const { configVersion } = await expectNewQuorum(stage, 'RECONFIGURATION-24')
      if (configVersion !== zxid)
        stage.deviates(
          'RECONFIGURATION-24',
          'wrong-version',
          `its FOLLOWERINFO has the version ${formatHex(configVersion)}`,
          [formatHex(zxid)],
        )
    },
  },
  5,
  setup,
)
