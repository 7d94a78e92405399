/** Members without a leader serve reads. */
import test, { type ExecutionContext } from 'ava'
import { CreateMode, ErrorCode } from '../../../spec/vocabulary/index.js'
import { ask } from '../../../src/base/io/four-letter-words.js'
import { Members } from '../../support/members.js'
import { createWithData, exists } from '../../support/requests.js'
import { until } from '../../support/until.js'
import { ManualClock } from '../../support/manual-clock.js'

async function started(t: ExecutionContext, readOnlyMode: boolean) {
  const clock = new ManualClock()
  const config = { readOnlyMode, fourLetterWords: ['mntr'] }
  const members = await Members.serving(t, 3, { config, steered: { clock } })
  // ENSEMBLE-24: after a very short role, a server would wait before it looks.
  await clock.pass(500)
  const connect = (sid: number, hello = {}) => members.client(sid, { readOnly: true, ...hello })
  /** Server 3, the leader, stops, and the others find no new one. */
  const loseLeader = async () => {
    await members.kill(3)
    await until('both look', () => members.looking.size === 2)
  }
  return { members, clock, connect, loseLeader }
}

test('SERVICE-80, SERVICE-84, SESSION-49: a member without a leader serves reads until it has one, and the ensemble’s sessions live on', async (t) => {
  const { members, clock, connect, loseLeader } = await started(t, true)
  const one = await connect(1)
  t.is(one.response!.readOnly, false)
  t.is((await one.request(createWithData('/mine', CreateMode.ephemeral))).err, 0)
  const { sessionId, passwd } = one
  await loseLeader()
  await one.closed
  const server = members.server(1)
  const early = t.throwsAsync(connect(1), undefined, 'it has not looked for long')
  await clock.pass(1100) // ENSEMBLE-63: clients wait a moment for the next leader
  await early
  t.is(await ask(server.port, 'isro'), 'null')
  await clock.pass(1200)
  await until('both serve reads', () => [1, 2].every((sid) => members.server(sid).readOnly))
  t.is(server.core, undefined)
  t.is(server.mode, 'readOnly')
  t.is(await ask(server.port, 'isro'), 'ro')
  t.regex(
    await ask(server.port, 'srvr'),
    /\nREAD-ONLY mode; serving only read-only clients\n[^]*\nMode: read-only\n/,
  )
  const reader = await connect(1)
  t.true(reader.response!.readOnly)
  t.is((await reader.request(exists('/mine'))).err, 0)
  t.is((await reader.request(createWithData('/a'))).err, ErrorCode.NotReadOnly)
  t.regex(await ask(server.port, 'mntr'), /\nzk_global_sessions\t1\nzk_local_sessions\t1\n/)
  await t.throwsAsync(connect(1, { sessionId, passwd }), undefined, 'only a quorum renews it')
  await t.throwsAsync(connect(1, { readOnly: false }), undefined, 'it wants to write')

  members.electAmong(1, 2)
  await until('the reader is disconnected', () => reader.isClosed)
  await members.untilServing(1, 2)
  t.is(server.readOnly, undefined)
  const again = await connect(1, { sessionId, passwd })
  t.is(again.sessionId, sessionId)
  t.is(again.response!.readOnly, false)
  t.is((await again.request(exists('/mine'))).err, 0)
  t.is((await again.request(createWithData('/a'))).err, 0)
  for (const sid of [1, 2]) {
    const refused = await connect(sid, { sessionId: reader.sessionId, passwd: reader.passwd })
    t.is(refused.response!.timeOut, 0)
  }
})

test('SERVICE-80: each search for a leader has its own wait, and without the setting no reads are served', async (t) => {
  for (const readOnlyMode of [true, false]) {
    const { members, clock, loseLeader } = await started(t, readOnlyMode)
    await loseLeader()
    const server = members.server(1)
    await clock.pass(1500)
    t.is(server.readOnly, undefined)
    // Its leader is not there: it looks again.
    members.elect(3, 1)
    await until('it looks again', () => {
      clock.advance(100)
      return members.looking.has(1)
    })
    await clock.pass(1500)
    t.is(server.readOnly, undefined)
    await clock.pass(600)
    t.is(server.readOnly !== undefined, readOnlyMode)
  }
})
