/** Members of an ensemble on sockets and files: they lead, follow and observe, and clients see one service. */
import test, { type ExecutionContext } from 'ava'
import { connect as connectSocket } from 'node:net'
import { passwordOf } from '../../../spec/session/password.js'
import { CreateMode, ErrorCode, type Request } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import { silent } from '../../../src/base/platform/logger.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { leaderPacket } from '../../../src/core/wire/peer/leader-message-bytes.js'
import { learnerPacket } from '../../../src/core/wire/peer/learner-message-bytes.js'
import { Members } from '../../support/members.js'
import { createWithData, exists } from '../../support/requests.js'
import { until } from '../../support/until.js'

const sync: Request = { op: 'sync', path: '/' }

async function started(t: ExecutionContext, ...of: ConstructorParameters<typeof Members>): Promise<Members> {
  const members = new Members(...of)
  t.teardown(() => members.stopAll())
  await members.startAll()
  return members
}

/** Three servers that serve, led by server 3. */
async function servingThree(t: ExecutionContext): Promise<Members> {
  const members = await started(t, 3)
  members.elect(3n, 1n, 2n)
  await members.untilServing(1n, 2n, 3n)
  return members
}

const client = (members: Members, sid: bigint, hello = {}): Promise<Client> =>
  connectClient({ port: members.servers.get(sid)!.port, timeOut: 10_000, ...hello })

/** A server's tree, znode by znode. */
function shown(members: Members, sid: bigint): string[] {
  const { tree } = members.servers.get(sid)!.core!.state
  return [...tree.entries()].map(
    ([path, { data, czxid, mzxid, pzxid, version }]) =>
      `${path} ${Buffer.from(data ?? []).toString()} ${czxid} ${mzxid} ${pzxid} ${version}`,
  )
}

async function same(t: ExecutionContext, members: Members): Promise<void> {
  const [first, ...others] = [...members.servers.keys()]
  for (const sid of others)
    await until(
      `${sid} has what ${first} has`,
      () => shown(members, sid).join() === shown(members, first!).join(),
    )
  t.pass()
}

test('BROADCAST-20, BROADCAST-50: three servers and an observer serve as one', async (t) => {
  const members = await started(t, 4, [4n])
  t.is(members.looking.size, 4)
  members.elect(3n, 1n, 2n, 4n)
  await members.untilServing(1n, 2n, 3n, 4n)
  const modes = [...members.servers.values()].map(({ mode }) => mode)
  t.deepEqual(modes, ['following', 'following', 'leading', 'observing'])
  for (const sid of [1n, 2n, 3n, 4n]) {
    const one = await client(members, sid)
    t.is((await one.request(createWithData(`/by-${sid}`))).err, 0)
    t.is((await one.request(exists(`/by-${sid}`))).err, 0)
    t.is((await one.request(sync)).err, 0)
    await one.close()
  }
  await same(t, members)
})

test('SERVICE-70: a member that is new has a snapshot before its log, so that it starts again', async (t) => {
  const members = await started(t, 3)
  members.elect(3n, 1n)
  await members.untilServing(1n, 3n)
  // A server that joins a serving leader gets its snapshot, which replaces the first one.
  members.elect(3n, 2n)
  await members.untilServing(2n)
  const one = await client(members, 1n)
  t.is((await one.request(createWithData('/a'))).err, 0)
  for (const sid of [1n, 2n, 3n]) {
    const snapshots = members.files(sid).filter((name) => name.startsWith('snapshot.'))
    t.deepEqual(snapshots, [sid === 2n ? 'snapshot.100000000' : 'snapshot.0'], String(sid))
    await members.crash(sid)
  }
  for (const sid of [1n, 2n, 3n]) await members.start(sid)
  t.is(members.looking.size, 3)
  members.electAmong(1n, 2n, 3n)
  await members.untilServing(1n, 2n, 3n)
  for (const sid of [1n, 2n, 3n]) t.not(members.servers.get(sid)!.core!.state.tree.get('/a'), undefined)
})

test('SESSION-53: a client moves to another server with its session, and its ephemeral znodes stay', async (t) => {
  const members = await servingThree(t)
  const first = await client(members, 1n)
  t.is((await first.request(createWithData('/mine', CreateMode.ephemeral))).err, 0)
  first.destroy()
  const { sessionId, passwd } = first
  t.deepEqual(Buffer.from(passwd), Buffer.from(passwordOf(sessionId)))
  const second = await client(members, 2n, { sessionId, passwd })
  t.is(second.sessionId, sessionId)
  await second.request(sync)
  t.is((await second.request(exists('/mine'))).err, 0)
  await second.close()
  const third = await client(members, 3n)
  await third.request(sync)
  t.is((await third.request(exists('/mine'))).err, ErrorCode.NoNode)
  const refused = await client(members, 1n, { sessionId, passwd })
  t.is(refused.response!.timeOut, 0)
})

test('SERVICE-62: before an epoch’s first write, clients move from its leader to any server', async (t) => {
  const members = await servingThree(t)
  const first = await client(members, 3n)
  const written = await first.request(createWithData('/a'))
  first.destroy()
  await members.crash(3n)
  await until('both look', () => members.looking.size === 2)
  members.electAmong(1n, 2n)
  await members.untilServing(1n, 2n)
  const { sessionId, passwd } = first
  for (const [sid, lastZxidSeen] of [
    [2n, written.zxid],
    [1n, written.zxid],
    // As Apache's leader replies.
    [1n, 2n << 32n],
  ] as const) {
    const moved = await client(members, sid, { sessionId, passwd, lastZxidSeen })
    t.is((await moved.request(exists('/a'))).zxid, written.zxid, `server ${sid}`)
    moved.destroy()
  }
  for (const later of [(2n << 32n) + 1n, 3n << 32n])
    await t.throwsAsync(client(members, 1n, { sessionId, passwd, lastZxidSeen: later }))
})

test('SESSION-11, SESSION-12: a server whose clock stands still repeats no session id after a change of role', async (t) => {
  const members = await started(t, 3, [], {}, silent, new SystemClock(() => 1_700_000_000_000))
  members.elect(3n, 1n, 2n)
  await members.untilServing(1n, 2n, 3n)
  const first = await client(members, 1n)
  const { sessionId } = first
  await first.close()
  await members.crash(3n)
  await until('both look', () => members.looking.size === 2)
  members.electAmong(1n, 2n)
  await members.untilServing(1n, 2n)
  t.is((await client(members, 1n)).sessionId, sessionId + 1n)
})

test('BROADCAST-63, ENSEMBLE-22: after the leader’s death another one has all acknowledged writes, and the old one rejoins', async (t) => {
  const members = await servingThree(t)
  const one = await client(members, 1n)
  for (let i = 0; i < 20; i++) t.is((await one.request(createWithData(`/before-${i}`))).err, 0)
  await members.crash(3n)
  await until('both look', () => members.looking.size === 2)
  t.is(members.looking.get(1n)!.epoch, 1)
  const leader = members.electAmong(1n, 2n)
  await members.untilServing(1n, 2n)
  const two = await client(members, 1n, { sessionId: one.sessionId, passwd: one.passwd })
  t.is(two.sessionId, one.sessionId)
  for (let i = 0; i < 20; i++) t.is((await two.request(exists(`/before-${i}`))).err, 0)
  t.is((await two.request(createWithData('/after'))).err, 0)
  t.is(members.servers.get(1n)!.core!.state.tree.get('/after')!.czxid >> 32n, 2n)
  await members.start(3n)
  members.elect(leader, 3n)
  await members.untilServing(3n)
  await same(t, members)
})

test('BROADCAST-65, BROADCAST-67, BROADCAST-68, BROADCAST-91: invalid learners are disconnected, and the ensemble continues', async (t) => {
  const members = await servingThree(t)
  const info = (sid: bigint, acceptedEpoch = 1) =>
    learnerPacket({ type: 'FOLLOWERINFO', sid, acceptedEpoch, protocolVersion: 0x10000, configVersion: 0n })
  const huge = Buffer.alloc(16)
  huge.writeInt32BE(3)
  huge.writeInt32BE(0x7fff_ffff, 12)
  const strangers: Record<string, Buffer> = {
    garbage: Buffer.from('GET / HTTP/1.1\r\nHost: a\r\n\r\n'),
    'a huge length': huge,
    'a type that no learner sends': leaderPacket({ type: 'UPTODATE', zxid: -1n }),
    'an ACK before it has said who it is': learnerPacket({ type: 'ACK', zxid: 5n }),
    'the leader\u2019s own number': info(3n),
    'an old protocol': learnerPacket({
      type: 'FOLLOWERINFO',
      sid: 1n,
      acceptedEpoch: 1,
      protocolVersion: 1,
      configVersion: 0n,
    }),
  }
  for (const [what, bytes] of Object.entries(strangers)) {
    const socket = connectSocket({ port: members.quorumPort(3n), host: '127.0.0.1' })
    socket.on('error', () => {})
    const closed = new Promise<void>((resolve) => socket.once('close', () => resolve()))
    socket.write(bytes)
    await Promise.race([
      closed,
      new Promise((_, reject) => setTimeout(reject, 30_000, new Error(`${what} is kept`)).unref()),
    ])
  }
  const one = await client(members, 1n)
  t.is((await one.request(createWithData('/still'))).err, 0)
  t.deepEqual(
    [...members.servers.values()].map(({ mode }) => mode),
    ['following', 'following', 'leading'],
  )
})

test('ENSEMBLE-23: a server stops trying to reach a leader after a timeout, and can be stopped meanwhile', async (t) => {
  const members = await started(t, 3)
  await members.crash(3n)
  members.elect(3n, 1n, 2n)
  t.is(members.looking.size, 0)
  await members.servers.get(2n)!.stop()
  members.servers.delete(2n)
  await until('it looks again', () => members.looking.has(1n))
  t.is(members.servers.get(1n)!.core, undefined)
})

test('BROADCAST-66: an internal error stops one server, and not the ensemble', async (t) => {
  const members = await servingThree(t)
  const broken = members.servers.get(1n)!
  broken.core!.state.tree.apply = () => {
    throw new TypeError('a mistake of ours')
  }
  const two = await client(members, 2n)
  t.is((await two.request(createWithData('/a'))).err, 0)
  await t.throwsAsync(broken.stopped, { instanceOf: TypeError, message: 'a mistake of ours' })
  members.servers.delete(1n)
  t.is((await two.request(createWithData('/b'))).err, 0)
  await members.start(1n)
  members.elect(3n, 1n)
  await members.untilServing(1n)
  await same(t, members)
})
