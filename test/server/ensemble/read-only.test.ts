/** Members without a leader serve reads. */
import test, { type ExecutionContext } from 'ava'
import { CreateMode, ErrorCode } from '../../../spec/vocabulary/index.js'
import { silent } from '../../../src/base/platform/logger.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { ask } from '../../../src/base/io/four-letter-words.js'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { Members } from '../../support/members.js'
import { createWithData, exists } from '../../support/requests.js'
import { until } from '../../support/until.js'

/** A clock that the test advances, so that the length of a search doesn't depend on the machine. */
class ManualClock extends SystemClock {
  time = 1000
  override elapsed(): number {
    return this.time
  }
}

async function started(t: ExecutionContext, readOnlyMode: boolean) {
  const clock = new ManualClock()
  const members = new Members(3, [], { readOnlyMode, fourLetterWords: ['mntr'] }, silent, clock)
  t.teardown(() => members.stopAll())
  await members.startAll()
  members.elect(3n, 1n, 2n)
  await until('all serve', () => {
    members.electAgain(1n, 2n)
    return [...members.servers.values()].every(({ core }) => core !== undefined)
  })
  const connect = (sid: bigint, hello = {}) =>
    connectClient({ port: members.servers.get(sid)!.port, timeOut: 10_000, readOnly: true, ...hello })
  /** Server 3, the leader, stops, and the others find no new one. */
  const loseLeader = async () => {
    await members.crash(3n)
    await until('both look', () => members.looking.size === 2)
  }
  return { members, clock, connect, loseLeader }
}

test('SERVICE-80, SERVICE-84, SESSION-49: a member without a leader serves reads until it has one, and the ensemble’s sessions live on', async (t) => {
  const { members, clock, connect, loseLeader } = await started(t, true)
  const one = await connect(1n)
  t.is(one.response!.readOnly, false)
  t.is((await one.request(createWithData('/mine', CreateMode.ephemeral))).err, 0)
  const { sessionId, passwd } = one
  await loseLeader()
  await one.closed
  const server = members.servers.get(1n)!
  const early = connect(1n)
  clock.time += 1100 // ENSEMBLE-63: clients wait a moment for the next leader
  await t.throwsAsync(early, undefined, 'it has not looked for long')
  t.is(await ask(server.port, 'isro'), 'null')
  clock.time += 1000
  await until('both serve reads', () => [1n, 2n].every((sid) => members.servers.get(sid)!.readOnly))
  t.is(server.core, undefined)
  t.is(server.mode, 'readOnly')
  t.is(await ask(server.port, 'isro'), 'ro')
  t.regex(
    await ask(server.port, 'srvr'),
    /\nREAD-ONLY mode; serving only read-only clients\n[^]*\nMode: read-only\n/,
  )
  const reader = await connect(1n)
  t.true(reader.response!.readOnly)
  t.is((await reader.request(exists('/mine'))).err, 0)
  t.is((await reader.request(createWithData('/a'))).err, ErrorCode.NotReadOnly)
  t.regex(await ask(server.port, 'mntr'), /\nzk_global_sessions\t1\nzk_local_sessions\t1\n/)
  await t.throwsAsync(connect(1n, { sessionId, passwd }), undefined, 'only a quorum renews it')
  await t.throwsAsync(connect(1n, { readOnly: false }), undefined, 'it wants to write')

  const leader = members.electAmong(1n, 2n)
  await reader.closed
  await until('both serve', () => {
    members.electAgain(leader === 1n ? 2n : 1n)
    return [1n, 2n].every((sid) => members.servers.get(sid)!.core !== undefined)
  })
  t.is(server.readOnly, undefined)
  const again = await connect(1n, { sessionId, passwd })
  t.is(again.sessionId, sessionId)
  t.is(again.response!.readOnly, false)
  t.is((await again.request(exists('/mine'))).err, 0)
  t.is((await again.request(createWithData('/a'))).err, 0)
  for (const sid of [1n, 2n]) {
    const refused = await connect(sid, { sessionId: reader.sessionId, passwd: reader.passwd })
    t.is(refused.response!.timeOut, 0)
  }
})

test('SERVICE-80: each search for a leader has its own wait, and without the setting no reads are served', async (t) => {
  for (const readOnlyMode of [true, false]) {
    const { members, clock, loseLeader } = await started(t, readOnlyMode)
    await loseLeader()
    const server = members.servers.get(1n)!
    let ticks = 0
    const cancel = clock.every(1, () => void ticks++)
    const pass = async (ms: number) => {
      clock.time += ms
      const until100 = ticks + 100
      await until('some ticks pass', () => ticks > until100)
    }
    await pass(1500)
    t.is(server.readOnly, undefined)
    // Its leader is not there: it looks again.
    members.elect(3n, 1n)
    await until('it looks again', () => {
      clock.time += 100
      return members.looking.has(1n)
    })
    await pass(1500)
    t.is(server.readOnly, undefined)
    await pass(600)
    t.is(server.readOnly !== undefined, readOnlyMode)
    cancel()
  }
})
