/** Fault injection for `zoospec conform peer`: the leader disconnects after each packet of a synchronization, and the learner must recover. */
import type { Transaction } from '../../../core/tree/txn.js'
import { formatHex, makeZxid } from '../../../core/tree/zxid.js'
import { dropLeader, joinLeader } from '../electing.js'
import type { LearnerConnection } from '../learner-connection.js'
import { type PeerCase, peerCases } from '../peer-case.js'
import { expectServed, ownVote } from '../served.js'
import type { Stage } from '../stage.js'
import {
  acceptEpoch,
  acknowledgeNewLeader,
  becomeUpToDate,
  followLeader,
  joinEpoch,
  logProposals,
  synchronizeFrom,
} from '../synchronizing.js'
import { writes } from '../transactions.js'
import { placesIn } from '../../suite/oracle/failure-code.js'

type Kind = 'DIFF' | 'TRUNC' | 'SNAP'

/** Milliseconds in which a server handles a packet that it doesn't answer. */
const handlingMs = 50

/** The state of the server before a synchronization. */
interface PriorState {
  readonly epoch: number
  readonly committed: readonly Transaction[]
  /** A logged write that the next leader lacks; none before DIFF. */
  readonly surplus: readonly Transaction[]
}

/** A packet of a synchronization, and what the server may report if the leader is lost after it. */
interface Step {
  readonly packet: string
  readonly send: (learner: LearnerConnection) => void | Promise<void>
  readonly epoch: number
  readonly zxids: readonly bigint[]
}

const lastOf = (history: readonly Transaction[]): bigint => history.at(-1)!.header.zxid

/** The writes that the next leader has committed. */
const missed = ({ epoch }: PriorState): readonly Transaction[] => writes(epoch + 1, 1, 4)

/** Until NEWLEADER only TRUNC changes the disk, unless it is lost with the connection (BROADCAST-64). */
function untilNewLeader(kind: Kind, state: PriorState): readonly Step[] {
  const { epoch, committed, surplus } = state
  const [first, second] = missed(state) as [Transaction, Transaction]
  const unchanged = lastOf([...committed, ...surplus])
  const zxids = kind === 'TRUNC' ? [lastOf(committed), unchanged] : [unchanged]
  const step = (packet: string, send: Step['send']): Step => ({ packet, send, epoch, zxids })
  const begin = { DIFF: second.header.zxid, TRUNC: lastOf(committed), SNAP: first.header.zxid }[kind]
  const transaction = (each: Transaction, which: string) => [
    step(`the ${which} PROPOSAL`, (learner) => learner.propose(each)),
    step(`the ${which} COMMIT`, (learner) => learner.commit(each)),
  ]
  return [
    step(kind, (learner) => learner.send({ type: kind, zxid: begin })),
    ...(kind === 'SNAP'
      ? [step('the snapshot', (learner) => learner.sendTree(begin, [...committed, first]))]
      : transaction(first, 'first')),
    ...transaction(second, 'last'),
  ]
}

/** NEWLEADER makes the earlier writes durable (BROADCAST-47). Later ones are durable when they are acknowledged. */
function fromNewLeader(state: PriorState): readonly Step[] {
  const epoch = state.epoch + 1
  const [, , third, fourth] = missed(state) as [Transaction, Transaction, Transaction, Transaction]
  const step = (packet: string, counters: readonly number[], send: Step['send']): Step => {
    return { packet, send, epoch, zxids: counters.map((counter) => makeZxid(epoch, counter)) }
  }
  return [
    step('NEWLEADER', [2], (learner) => acknowledgeNewLeader(learner, epoch)),
    step('a PROPOSAL before UPTODATE', [2, 3], (learner) => learner.propose(third)),
    step('a COMMIT before UPTODATE', [2, 3], (learner) => learner.commit(third)),
    step('UPTODATE', [4], async (learner) => {
      learner.propose(fourth)
      await becomeUpToDate(learner, epoch)
      await learner.expectAck('BROADCAST-49', fourth.header.zxid)
    }),
  ]
}

/** The next leader trusts the zxid that the server reports. Clients must then see the whole history. @param cut numbers the step */
async function expectRecovery(stage: Stage, rule: string, last: Step, cut: number, state: PriorState) {
  const allowed = last.zxids.map((zxid) => `epoch ${last.epoch} with ${formatHex(zxid)}`)
  const check = (code: string, where: string, epoch: number, zxid: bigint): void => {
    const found = `epoch ${epoch} with ${formatHex(zxid)}`
    if (!allowed.includes(found))
      stage.deviates(
        rule,
        `${code} ${cut} ${placesIn(last.zxids, [zxid])}`,
        `the leader is lost after ${last.packet}, and ${where} has ${found}`,
        allowed,
      )
  }
  const vote = await ownVote(stage, rule, 'LOOKING')
  check('wrong-vote', 'the next vote', Number(vote.peerEpoch), vote.zxid)
  const epoch = state.epoch + 2
  const learner = await joinLeader(stage)
  const { currentEpoch, lastZxid } = await acceptEpoch(learner, epoch)
  check('wrong-ackepoch', 'the next ACKEPOCH', currentEpoch, lastZxid)
  const history = [...state.committed, ...missed(state)]
  await synchronizeFrom(learner, epoch, lastZxid, history)
  await expectServed(stage, learner, rule, epoch, history)
  return { learner, epoch, history }
}

/** One server loses a leader after each packet in turn, because a start takes longer than all of them. */
function losingEach(kind: Kind, isLate: boolean): PeerCase['run'] {
  const rule = isLate ? 'BROADCAST-63' : 'BROADCAST-64'
  return async (stage) => {
    let now = { learner: await followLeader(stage, 1), epoch: 1, history: [] as readonly Transaction[] }
    now.learner.answerSessions(makeZxid(1, 0))
    for (let cut = 0, isOver = false; !isOver; cut++) {
      const committed = now.learner.nextWrite()
      const surplus = kind === 'DIFF' ? [] : [now.learner.nextWrite()]
      await logProposals(now.learner, [committed, ...surplus])
      now.learner.commit(committed)
      await stage.pause(handlingMs)
      dropLeader(stage, now.learner)

      const before = { epoch: now.epoch, committed: [...now.history, committed], surplus }
      const early = untilNewLeader(kind, before)
      const steps = isLate ? [...early, ...fromNewLeader(before)] : early
      const sent = steps.slice(0, (isLate ? early.length : 0) + cut + 1)
      const learner = await joinEpoch(stage, now.epoch + 1)
      for (const { send } of sent) await send(learner)
      await stage.pause(handlingMs)
      dropLeader(stage, learner)
      now = await expectRecovery(stage, rule, sent.at(-1)!, cut, before)
      isOver = sent.length === steps.length
    }
    await expectWholeDisk(stage, now.epoch + 1, now.history)
  }
}

/** A write that was only in memory leaves a hole in the log, which shows after a crash. */
async function expectWholeDisk(stage: Stage, epoch: number, history: readonly Transaction[]): Promise<void> {
  await stage.kill()
  await stage.start()
  await expectServed(stage, await followLeader(stage, epoch), 'BROADCAST-81', epoch, history)
}

const kinds: readonly Kind[] = ['DIFF', 'TRUNC', 'SNAP']

export const lostLeaderCases = peerCases(
  'lost-leader-cases.ts',
  Object.fromEntries(
    kinds.flatMap((kind) => [
      [
        `BROADCAST-64, BROADCAST-81: the leader is lost after each packet from ${kind} to NEWLEADER`,
        losingEach(kind, false),
      ],
      [
        `BROADCAST-63, BROADCAST-81: after ${kind}, the leader is lost after each packet from NEWLEADER on`,
        losingEach(kind, true),
      ],
    ]),
  ),
)
