/** Members of an ensemble on sockets and files: they lead, follow and observe, and clients see one service. */
import test, { type ExecutionContext } from 'ava'
import { connect as connectSocket } from 'node:net'
import { passwordOf } from '../../../spec/session/password.js'
import { CreateMode, ErrorCode, type Request } from '../../../spec/vocabulary/index.js'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { leaderPacket } from '../../../src/core/wire/peer/leader-message-bytes.js'
import { learnerPacket } from '../../../src/core/wire/peer/learner-message-bytes.js'
import { Members } from '../../support/members.js'
import { createWithData, exists } from '../../support/requests.js'
import { until } from '../../support/until.js'

const sync: Request = { op: 'sync', path: '/' }
const steered = true

/** A server's tree, znode by znode. */
function shown(members: Members, sid: number): string[] {
  const { tree } = members.server(sid).core!.state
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
  const members = await Members.started(t, 4, { steered, observers: [4] })
  t.is(members.looking.size, 4)
  members.elect(3, 1, 2, 4)
  await members.untilServing(1, 2, 3, 4)
  const modes = [...members.servers.values()].map(({ mode }) => mode)
  t.deepEqual(modes, ['following', 'following', 'leading', 'observing'])
  for (const sid of [1, 2, 3, 4]) {
    const one = await members.client(sid)
    t.is((await one.request(createWithData(`/by-${sid}`))).err, 0)
    t.is((await one.request(exists(`/by-${sid}`))).err, 0)
    t.is((await one.request(sync)).err, 0)
    await one.close()
  }
  await same(t, members)
})

test('SERVICE-70: a member that is new has a snapshot before its log, so that it starts again', async (t) => {
  const members = await Members.started(t, 3, { steered })
  members.elect(3, 1)
  await members.untilServing(1, 3)
  // A server that joins a serving leader gets its snapshot, which replaces the first one.
  members.elect(3, 2)
  await members.untilServing(2)
  const one = await members.client(1)
  t.is((await one.request(createWithData('/a'))).err, 0)
  for (const sid of [1, 2, 3]) {
    const snapshots = members.fileNames(sid).filter((name) => name.startsWith('snapshot.'))
    t.deepEqual(snapshots, [sid === 2 ? 'snapshot.100000000' : 'snapshot.0'], String(sid))
    await members.kill(sid)
  }
  for (const sid of [1, 2, 3]) await members.start(sid)
  t.is(members.looking.size, 3)
  members.electAmong(1, 2, 3)
  await members.untilServing(1, 2, 3)
  for (const sid of [1, 2, 3]) t.not(members.server(sid).core!.state.tree.get('/a'), undefined)
})

test('SESSION-53: a client moves to another server with its session, and its ephemeral znodes stay', async (t) => {
  const members = await Members.serving(t, 3, { steered })
  const first = await members.client(1)
  t.is((await first.request(createWithData('/mine', CreateMode.ephemeral))).err, 0)
  first.destroy()
  const { sessionId, passwd } = first
  t.deepEqual(Buffer.from(passwd), Buffer.from(passwordOf(sessionId)))
  const second = await members.client(2, { sessionId, passwd })
  t.is(second.sessionId, sessionId)
  await second.request(sync)
  t.is((await second.request(exists('/mine'))).err, 0)
  await second.close()
  const third = await members.client(3)
  await third.request(sync)
  t.is((await third.request(exists('/mine'))).err, ErrorCode.NoNode)
  const refused = await members.client(1, { sessionId, passwd })
  t.is(refused.response!.timeOut, 0)
})

test('ANSWERS-14: a follower that loses its leader closes the connections of its clients', async (t) => {
  const members = await Members.serving(t, 3, { steered })
  const client = await members.client(1)
  await members.kill(3)
  await t.notThrowsAsync(until('the connection is closed', () => client.isClosed))
})

test('SERVICE-62: before an epoch’s first write, clients move from its leader to any server', async (t) => {
  const members = await Members.serving(t, 3, { steered })
  const first = await members.client(3)
  const written = await first.request(createWithData('/a'))
  first.destroy()
  await members.kill(3)
  await until('both look', () => members.looking.size === 2)
  members.electAmong(1, 2)
  await members.untilServing(1, 2)
  const { sessionId, passwd } = first
  for (const [sid, lastZxidSeen] of [
    [2, written.zxid],
    [1, written.zxid],
    // As Apache's leader replies.
    [1, 2n << 32n],
  ] as const) {
    const moved = await members.client(sid, { sessionId, passwd, lastZxidSeen })
    t.is((await moved.request(exists('/a'))).zxid, written.zxid, `server ${sid}`)
    moved.destroy()
  }
  for (const later of [(2n << 32n) + 1n, 3n << 32n])
    await t.throwsAsync(members.client(1, { sessionId, passwd, lastZxidSeen: later }))
})

test('SESSION-11, SESSION-12: a server whose clock stands still repeats no session id after a change of role', async (t) => {
  const members = await Members.serving(t, 3, {
    steered: { clock: new SystemClock(() => 1_700_000_000_000) },
  })
  const first = await members.client(1)
  const { sessionId } = first
  await first.close()
  await members.kill(3)
  await until('both look', () => members.looking.size === 2)
  members.electAmong(1, 2)
  await members.untilServing(1, 2)
  t.is((await members.client(1)).sessionId, sessionId + 1n)
})

test('BROADCAST-63, ENSEMBLE-22: after the leader’s death another one has all acknowledged writes, and the old one rejoins', async (t) => {
  const members = await Members.serving(t, 3, { steered })
  const one = await members.client(1)
  for (let i = 0; i < 20; i++) t.is((await one.request(createWithData(`/before-${i}`))).err, 0)
  await members.kill(3)
  await until('both look', () => members.looking.size === 2)
  t.is(members.looking.get(1)!.epoch, 1)
  const leader = members.electAmong(1, 2)
  await members.untilServing(1, 2)
  const two = await members.client(1, { sessionId: one.sessionId, passwd: one.passwd })
  t.is(two.sessionId, one.sessionId)
  for (let i = 0; i < 20; i++) t.is((await two.request(exists(`/before-${i}`))).err, 0)
  t.is((await two.request(createWithData('/after'))).err, 0)
  t.is(members.server(1).core!.state.tree.get('/after')!.czxid >> 32n, 2n)
  await members.start(3)
  members.elect(leader, 3)
  await members.untilServing(3)
  await same(t, members)
})

const info = (sid: bigint, acceptedEpoch = 1) =>
  learnerPacket({ type: 'FOLLOWERINFO', sid, acceptedEpoch, protocolVersion: 0x10000, configVersion: 0n })

/** Sends bytes to a server's quorum port, and waits until the connection is refused or closed. */
async function untilRefused(members: Members, sid: number, what: string, bytes: Buffer): Promise<void> {
  const socket = connectSocket({ port: members.quorumPort(sid), host: '127.0.0.1' })
  socket.on('error', () => {})
  socket.write(bytes)
  await until(`${what} is refused`, () => socket.closed)
}

test('BROADCAST-65: a follower refuses learners, even if it has led before', async (t) => {
  const members = await Members.serving(t, 3, { steered })
  for (const sid of [1, 2]) await members.kill(sid)
  await until('the leader looks again', () => members.looking.has(3))
  await members.start(2)
  members.elect(2, 3)
  await members.untilServing(2, 3)
  await untilRefused(members, 3, 'a learner', info(1n))
  t.is(members.server(3).mode, 'following')
})

test('BROADCAST-67, BROADCAST-68, BROADCAST-91: invalid learners are disconnected, and the ensemble continues', async (t) => {
  const members = await Members.serving(t, 3, { steered })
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
  for (const [what, bytes] of Object.entries(strangers)) await untilRefused(members, 3, what, bytes)
  const one = await members.client(1)
  t.is((await one.request(createWithData('/still'))).err, 0)
  t.deepEqual(
    [...members.servers.values()].map(({ mode }) => mode),
    ['following', 'following', 'leading'],
  )
})

test('ENSEMBLE-23: a server stops trying to reach a leader after a timeout, and can be stopped meanwhile', async (t) => {
  const members = await Members.started(t, 3, { steered })
  await members.kill(3)
  members.elect(3, 1, 2)
  t.is(members.looking.size, 0)
  await members.stop(2)
  await until('it looks again', () => members.looking.has(1))
  t.is(members.server(1).core, undefined)
})

test('BROADCAST-66: an internal error stops one server, and not the ensemble', async (t) => {
  const members = await Members.serving(t, 3, { steered })
  const broken = members.server(1)
  broken.core!.state.tree.apply = () => {
    throw new TypeError('a mistake of ours')
  }
  const two = await members.client(2)
  t.is((await two.request(createWithData('/a'))).err, 0)
  await t.throwsAsync(broken.stopped, { instanceOf: TypeError, message: 'a mistake of ours' })
  members.servers.delete(1)
  t.is((await two.request(createWithData('/b'))).err, 0)
  await members.start(1)
  members.elect(3, 1)
  await members.untilServing(1)
  await same(t, members)
})
