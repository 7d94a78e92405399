/** Test cases of `zoospec conform peer` for a follower whose history spans several logs and snapshots, or that receives a fuzzy snapshot. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { OpCode } from '../../../../spec/vocabulary/index.js'
import { makeZxid } from '../../../core/tree/zxid.js'
import type { MultiTxnPart, Transaction } from '../../../core/tree/txn.js'
import { type FileKind, sorted } from '../../../server/storage/names.js'
import { DeviationError } from '../../suite/oracle/deviation.js'
import { SkippedCase } from '../../suite/scripted-cases.js'
import { expectHistory } from '../../suite/storage/expect-history.js'
import { usualSeed } from '../../suite/storage/file-cases.js'
import { generateHistory, type HistoryOptions } from '../../suite/storage/history.js'
import { rolling } from '../../suite/storage/settings.js'
import { fuzzySnapshot, snapshotStream } from '../../suite/storage/snapshots.js'
import { acceptsRead } from '../../suite/target/frame-limit.js'
import { dropLeader } from '../electing.js'
import type { LearnerConnection } from '../learner-connection.js'
import { peerCases } from '../peer-case.js'
import { expectServed, expectVote } from '../served.js'
import type { Stage } from '../stage.js'
import {
  finishSynchronization,
  followLeader,
  joinEpoch,
  logProposals,
  sendCommitted,
} from '../synchronizing.js'
import { nameOfWrite, write, writes } from '../transactions.js'
import { holdsWithin } from '../../suite/wait-until.js'

const file = 'storage-cases.ts'

/** Kills and starts the server. A crash that it doesn't survive violates the case's rule. */
async function restart(stage: Stage, rule: string): Promise<void> {
  await stage.kill()
  await stage.start().catch((error: Error) => {
    if (stage.isRunning) throw error
    stage.deviates(rule, 'exits-at-start', 'after a crash the server does not start', [
      'it looks for a leader',
    ])
  })
}

/** NEWLEADER and UPTODATE of epoch 2. A server that leaves instead has failed at what came before, which `rule` is about. */
async function finishSynchronizing(learner: LearnerConnection, rule: string): Promise<void> {
  await finishSynchronization(learner, 2).catch((error: unknown) => {
    if (!(error instanceof DeviationError) || !learner.isEnded) throw error
    throw new DeviationError(rule, error.code, error.message, error.allowed)
  })
}

/** Logs proposals of epoch 1. A few are always outstanding, so that some wait in a buffer when a new log begins. */
async function logSteadily(learner: LearnerConnection, from: number, to: number): Promise<void> {
  const outstanding = 6
  for (let counter = from; counter <= to; counter++) {
    if (counter - outstanding >= from)
      await learner.expectAck('BROADCAST-52', makeZxid(1, counter - outstanding))
    learner.propose(write(1, counter))
    await nextTurn()
  }
  await learner.expectAck('BROADCAST-52', makeZxid(1, to))
}

/** The counters in the names of the server's files. The cases only aim by them: no failure depends on a file. */
const countersOf = (stage: Stage, kind: FileKind): readonly number[] =>
  sorted(kind, stage.files).map(({ zxid }) => Number(zxid - makeZxid(1, 0)))

const hasLogsAfter = (stage: Stage, counter: number): boolean =>
  countersOf(stage, 'log').filter((first) => first > counter).length > 1

/** Logs 40 proposals, and up to 200 until the files are ready: on a slow disk, no log begins while a snapshot is being written. */
async function logUntil(learner: LearnerConnection, after: number, areReady: () => boolean) {
  for (let last = after + 40; ; last += 40) {
    await logSteadily(learner, last - 39, last)
    const isReady = await holdsWithin(areReady, 500)
    if (isReady || last === after + 200) return { last, isReady }
  }
}

/** A case has not passed if the files show that its situation never arose. Files of another format show nothing. */
function skipUnless(isReady: boolean, stage: Stage, missing: string): void {
  if (!isReady && stage.files.length > 0)
    throw new SkippedCase(`with ${rolling[0]}, the server wrote ${missing} in time`)
}

/** An upper bound, in bytes. */
const longMultiLength = 550_000

/** A multi with the zxid of `first`. Between its two creations it sets data so often that a whole snapshot can be written meanwhile. */
function longMulti(first: Transaction, last: Transaction): Transaction {
  const path = `/${nameOfWrite(first.header.zxid)}`
  const changes = Array.from(
    { length: 15_000 },
    (_, at) => ({ op: 'setData', path, data: null, version: at + 1 }) as const,
  )
  const txns = [first.txn, ...changes, last.txn] as readonly MultiTxnPart[]
  return { header: { ...first.header, type: OpCode.multi }, txn: { op: 'multi', txns } }
}

/** BROADCAST-91b: whether a server may refuse {@link longMulti}, since it also refuses a client's frame of that length. */
async function hasLowLimit(stage: Stage): Promise<boolean> {
  await restart(stage, 'SERVICE-21')
  const leader = await followLeader(stage, 2)
  leader.answerSessions(makeZxid(2, 0))
  const client = await stage.client()
  const read = { op: 'exists', path: '/absent' } as const
  return client !== undefined && !(await acceptsRead(client, read, longMultiLength, stage.replyTimeout))
}

/** A leader of epoch 2 truncates the log. Only the remaining writes are served, also after a restart. */
async function expectTruncated(stage: Stage, remaining: readonly Transaction[]): Promise<void> {
  const learner = await joinEpoch(stage, 2)
  learner.send({ type: 'TRUNC', zxid: remaining.at(-1)!.header.zxid })
  await finishSynchronizing(learner, 'BROADCAST-41')
  await expectServed(stage, learner, 'BROADCAST-41', 2, remaining)
  await restart(stage, 'BROADCAST-41')
  await expectServed(stage, await followLeader(stage, 3), 'BROADCAST-41', 3, remaining)
}

/** The server gets a fuzzy snapshot and the transactions since its beginning. It must serve their result, also after a restart. */
async function expectFuzzySnap(
  stage: Stage,
  rule: string,
  options: Omit<HistoryOptions, 'seed'>,
): Promise<void> {
  const history = generateHistory({ ...options, seed: usualSeed })
  const snapshot = fuzzySnapshot(history, usualSeed)
  const expectTree = async (leader: LearnerConnection, epoch: number, violated: string): Promise<void> => {
    leader.answerSessions(makeZxid(epoch, 0))
    const client = await stage.client()
    if (client === undefined)
      stage.deviates('BROADCAST-49', 'no-session', 'the server creates no session', ['a session'])
    const note = (text: string) => stage.transcript.note(text)
    await expectHistory(client, { history, snapshot, rule: violated, replyTimeout: stage.replyTimeout, note })
  }
  const learner = await joinEpoch(stage, 2)
  learner.send({ type: 'SNAP', zxid: snapshot.zxid })
  learner.link.send(snapshotStream(snapshot))
  sendCommitted(
    learner,
    history.transactions.filter(({ header }) => header.zxid > snapshot.zxid),
  )
  await finishSynchronizing(learner, rule)
  await expectTree(learner, 2, rule)
  await restart(stage, 'BROADCAST-45')
  await expectTree(await followLeader(stage, 3), 3, 'BROADCAST-45')
}

const usual = peerCases(file, {
  'BROADCAST-41: TRUNC removes the proposals that were logged after a restart': async (stage) => {
    await logProposals(await followLeader(stage, 1, writes(1, 1, 2)), writes(1, 3, 4))
    await restart(stage, 'BROADCAST-80')
    const learner = await followLeader(stage, 1)
    await logProposals(learner, writes(1, 5, 6))
    dropLeader(stage, learner)
    await expectTruncated(stage, writes(1, 1, 4))
  },

  'FILES-46, FILES-24, BROADCAST-44: the transactions after SNAP correct a snapshot that was written while the tree changed':
    (stage) => expectFuzzySnap(stage, 'FILES-46', { subtrees: 100, kind: 'mixed' }),

  'ACL-25, BROADCAST-95: the transactions after SNAP supply the ACLs of new znodes, which the snapshot lacks':
    (stage) => expectFuzzySnap(stage, 'ACL-25', { subtrees: 20, kind: 'newAcls' }),
})

const withManyLogs = peerCases(
  file,
  {
    'BROADCAST-13, BROADCAST-52: acknowledged proposals survive a crash, in whichever log they are': async (
      stage,
    ) => {
      const learner = await followLeader(stage, 1, writes(1, 1, 2))
      await logSteadily(learner, 3, 30)
      // Later snapshots have this zxid, which is in the middle of an earlier log.
      const committed = countersOf(stage, 'log').includes(18) ? 18 : 17
      learner.commit(...writes(1, 3, committed))
      const areReady = () => countersOf(stage, 'snapshot').includes(committed) && hasLogsAfter(stage, 19)
      const { last, isReady } = await logUntil(learner, 30, areReady)
      await restart(stage, 'BROADCAST-13')
      await expectVote(stage, 'BROADCAST-13', 1, makeZxid(1, last))
      await expectServed(stage, await followLeader(stage, 2), 'BROADCAST-13', 2, writes(1, 1, last))
      skipUnless(isReady, stage, 'no snapshot with several logs after it')
    },

    // ZOOKEEPER-3127
    'SERVICE-21, FILES-11: a snapshot that begins during a long multi is named after an earlier transaction':
      async (stage) => {
        const learner = await followLeader(stage, 1, writes(1, 1, 2))
        const [first, last] = [write(1, 3), write(1, 99)]
        await logProposals(learner, [longMulti(first, last)]).catch(async (error: unknown) => {
          if (await hasLowLimit(stage).catch(() => false))
            throw new SkippedCase("the case is too large for the server's jute.maxbuffer")
          throw error
        })
        learner.commit(first)
        await stage.pause(20)
        // This number of proposals triggers a snapshot.
        await logProposals(learner, writes(1, 4, 13))
        await stage.pause(300)
        const hasSnapshot = () => countersOf(stage, 'snapshot').some((counter) => counter > 0)
        const isReady = await holdsWithin(hasSnapshot, stage.files.length > 0 ? stage.replyTimeout : 2000)
        await restart(stage, 'SERVICE-21')
        await expectServed(stage, await followLeader(stage, 2), 'SERVICE-21', 2, [...writes(1, 1, 13), last])
        skipUnless(isReady, stage, 'no snapshot')
      },

    'BROADCAST-41: TRUNC removes proposals from several logs': async (stage) => {
      const learner = await followLeader(stage, 1, writes(1, 1, 2))
      const { isReady } = await logUntil(learner, 2, () => hasLogsAfter(stage, 20))
      await stage.pause(200) // for the last snapshot
      dropLeader(stage, learner)
      await expectTruncated(stage, writes(1, 1, 19))
      skipUnless(isReady, stage, 'no further logs')
    },
  },
  3,
  { settings: rolling },
)

export const storageCases = [...usual, ...withManyLogs]
