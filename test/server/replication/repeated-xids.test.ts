/** A learner matches transactions with its clients' writes, although xids repeat across connections. */
// runner: computes
import test from 'ava'
import { OpCode } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import type { PendingRequest } from '../../../src/server/pipeline/session-order.js'
import { LearnerReplication } from '../../../src/server/replication/learner-replication.js'

const sessionId = 7n
const request = (type: number) => ({ sessionId, xid: 1, type }) as PendingRequest

function startLearner() {
  const sent: string[] = []
  const learner = new LearnerReplication(({ type }) => void sent.push(type))
  /** The write that a transaction with xid 1 answers. */
  const commit = (type: number) => {
    const { origin } = learner.committed({
      header: { clientId: sessionId, cxid: 1, type },
    } as Transaction)[0]!
    return origin.cause === 'request' ? origin.pending : undefined
  }
  return { learner, sent, commit }
}

test('ANSWERS-15: a lost write doesn’t answer the first write after a reconnection', (t) => {
  const { learner, sent, commit } = startLearner()
  const writes = [request(OpCode.create), request(OpCode.create)]
  learner.revalidated(sessionId, true)
  for (const write of writes) learner.propose(write)
  t.deepEqual(sent, ['SYNC', 'REQUEST', 'REQUEST'])
  t.is(commit(OpCode.create), undefined)
  t.deepEqual(learner.synced(), [])
  t.is(commit(OpCode.error), writes[0])
  t.is(commit(OpCode.create), writes[1])
  t.is(learner.outstanding, 0)
})

test('ANSWERS-15: after a reconnection to the same server, earlier requests still finish', (t) => {
  const { learner, commit } = startLearner()
  const [lost, sync, next] = [request(OpCode.create), request(OpCode.sync), request(OpCode.create)]
  learner.propose(lost)
  learner.sync(sync)
  learner.revalidated(sessionId, true)
  learner.propose(next)
  t.is(commit(OpCode.create), lost)
  t.deepEqual([learner.synced(), learner.synced()], [[{ type: 'SYNCED', pending: sync }], []])
  t.is(commit(OpCode.create), next)
})

test('ANSWERS-15: a transaction of another type answers no write', (t) => {
  const { learner, commit } = startLearner()
  const write = request(OpCode.create)
  learner.propose(write)
  t.is(commit(OpCode.multi), undefined)
  t.is(commit(OpCode.create), write)
})

test('SESSION-53: the answer for an earlier connection renews no later one', (t) => {
  const { learner } = startLearner()
  learner.revalidate(sessionId, 4000)
  learner.revalidate(sessionId, 4000)
  t.deepEqual(learner.revalidated(sessionId, true), [])
  t.deepEqual(learner.revalidated(sessionId, false), [{ type: 'REVALIDATED', sessionId, isAlive: false }])
})
