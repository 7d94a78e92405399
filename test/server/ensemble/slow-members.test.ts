/** An ensemble whose members are slow or stuck. All times are simulated. */
// runner: large
import test from 'ava'
import { openAcl, type Request } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import type { MemberData } from '../../../src/server/ensemble/member-data.js'
import { deriveTimeouts } from '../../../src/server/timeouts.js'
import { create } from '../../support/requests.js'
import { config, limits, SmallEnsemble } from '../../support/simulation/small-ensemble.js'

const leader = 3
const { tickTime } = config
const timeouts = deriveTimeouts(config)
const large = Buffer.alloc(4000)
const set = (path = '/'): Request => ({ op: 'setData', path, data: large, version: -1 })

function write(client: Client, count: number, make: (at: number) => Request = () => set()) {
  return Promise.all(Array.from({ length: count }, (_, at) => client.request(make(at))))
}

/** For writes whose connection ends. */
const ignore = (writes: Promise<unknown>) => void writes.catch(() => {})
const roles = (ensemble: SmallEnsemble) => [1, 2, 3].map((sid) => ensemble.server(sid).serving)
const stall = (ensemble: SmallEnsemble) => ensemble.server(leader).core!.context.parts.inspection.stall()

/** Writes at a steady rate until the connection ends. */
function writeEvery(ensemble: SmallEnsemble, client: Client, ms: number, data = large) {
  const done = { writes: 0 }
  const next = () => {
    if (client.isClosed) return
    ignore(client.request({ op: 'setData', path: '/', data, version: -1 }).then(() => done.writes++))
    ensemble.queue.after(ms, next)
  }
  next()
  return done
}

const losses = /role ended|connection closed/

for (const [role, sid] of Object.entries({ following: 1, observing: 4 })) {
  test(`BROADCAST-69, BROADCAST-86: writes wait once for a slow server that is ${role}, and again once it has kept up`, async (t) => {
    const ensemble = await SmallEnsemble.start(1, 4)
    const client = await ensemble.client(leader)
    ensemble.network.socketBuffer = 256
    const counted = (name: string) => ensemble.counted(leader, name)
    const round = async () => {
      ensemble.network.setRate('server3', `server${sid}`, 100)
      await ensemble.finish(write(client, 100), limits.stallMs + 2 * tickTime)
      ensemble.network.healAll()
      await ensemble.pass(8 * tickTime)
      t.is(ensemble.server(sid).serving as string, role)
    }
    for (let count = 0; count < 3; count++) await round()
    t.is(counted('dropped_learner_count'), 3)
    const waited = counted('write_wait_learner_ms')
    t.true(Math.abs(waited - limits.stallMs) < tickTime, `${waited}`)
    t.true(ensemble.max.backlog! <= limits.learnerBacklog + 2 * limits.proposals)
    await ensemble.finish(write(client, 30))
    await round()
    t.true(counted('write_wait_learner_ms') > waited + limits.stallMs - tickTime)
    t.true(counted('slow_learner_count') >= 2)
  })

  test(`BROADCAST-60: a server that is ${role} leaves while its disk hangs under load`, async (t) => {
    const ensemble = await SmallEnsemble.start(1, 4)
    ensemble.member(sid).hungFiles = 'all'
    await ensemble.finish(write(await ensemble.client(leader), 20))
    await ensemble.pass(timeouts.sync + 2 * tickTime)
    t.falsy(ensemble.server(sid).serving)
    ensemble.member(sid).resumeDisk()
    await ensemble.pass(4 * tickTime)
    t.is(ensemble.server(sid).serving as string, role)
  })
}

test('BROADCAST-69: a follower that falls further behind is dropped, even if few bytes wait for it', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  ensemble.network.setRate('server3', 'server1', 200)
  writeEvery(ensemble, await ensemble.client(leader), 200, Buffer.alloc(100))
  await ensemble.pass(3 * timeouts.sync)
  t.is(ensemble.logged(/connection closed: server 1 is more than \d+ ms behind/).length, 1)
})

test('BROADCAST-62, BROADCAST-69: a follower that gains on the leader joins, although its backlog outlasts syncLimit', async (t) => {
  const ensemble = new SmallEnsemble()
  const keys = { syncLimit: '4', initLimit: '60' }
  for (const sid of [2, leader]) ensemble.add(sid, 1 << 20, keys)
  await ensemble.pass(2000)
  const client = await ensemble.client(leader)
  await ensemble.finish(write(client, 30, (at) => create(`/n${at}`, 0, openAcl, large)))
  ensemble.network.setRate('server3', 'server1', 10_000)
  writeEvery(ensemble, client, 100, Buffer.alloc(500))
  ensemble.add(1, 1 << 20, keys)
  await ensemble.pass(50_000)
  t.deepEqual(ensemble.logged(losses), [])
  t.is(ensemble.server(1).serving, 'following')
})

/** Server 1 is sent a snapshot that doesn't arrive. */
async function stallSnapshot() {
  const ensemble = await SmallEnsemble.start(1)
  const [client, dead] = [await ensemble.client(leader), await ensemble.client(1, { timeOut: 4 * tickTime })]
  dead.destroy()
  await ensemble.finish(ensemble.server(1).kill())
  await ensemble.finish(write(client, 120, (at) => create(`/n${at}`, 0, openAcl, large)))
  const snapshots = () => ensemble.counted(leader, 'snap_count')
  const before = snapshots()
  ensemble.add(1)
  await ensemble.pass(5000, () => snapshots() > before)
  ensemble.network.cut('server3', 'server1')
  return { ensemble, client }
}

test('BROADCAST-86, WIRE-84: a stalled snapshot ends when it keeps too many old versions of znodes', async (t) => {
  const { ensemble, client } = await stallSnapshot()
  const deletions = write(client, 120, (at) => ({ op: 'delete', path: `/n${at}`, version: -1 }))
  await ensemble.finish(deletions, limits.stallMs + 2 * tickTime)
  t.is(ensemble.logged(/server 1 reads too slowly/).length, 1)
  await ensemble.pass(tickTime)
  t.is(ensemble.server(leader).heldBytes.oldVersions, 0)
})

test('SESSION-57: a session expires in time while its former server synchronizes and writes wait', async (t) => {
  const { ensemble, client } = await stallSnapshot()
  const { sessions } = ensemble.server(leader).core!.context.parts
  ignore(write(client, 150))
  t.is(sessions.count, 2)
  await ensemble.pass(5.5 * tickTime)
  t.is(sessions.count, 1)
})

test('BROADCAST-87: a leader whose disk hangs commits until its memory is full, resigns, and follows when the disk returns', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  ensemble.member(leader).hungFiles = 'all'
  const client = await ensemble.client(2)
  t.is(stall(ensemble), undefined)
  await ensemble.pass(2 * timeouts.sync)
  t.regex(stall(ensemble)!, /the disk is stuck/)
  await ensemble.finish(write(client, 1), tickTime)
  ignore(write(client, 150))
  await ensemble.until('it resigns', () => ensemble.logged(/resigns/).length > 0, tickTime)
  // Server 1 notices the end later, so server 2 would find a quorum that names the old leader.
  ensemble.network.cut('server3', 'server1')
  await ensemble.pass(tickTime)
  t.notRegex(ensemble.server(2).state, /following/)
  ensemble.network.healAll()
  await ensemble.pass(4 * tickTime)
  t.deepEqual(roles(ensemble), ['following', 'leading', undefined])
  ensemble.member(leader).resumeDisk()
  await ensemble.pass(tickTime)
  t.deepEqual(roles(ensemble), ['following', 'leading', 'following'])
  t.is(ensemble.counted(leader, 'resignation_count'), 1)
})

test('BROADCAST-86, WIRE-84: slow snapshots delay no overwrite, keep one copy at most, and finish', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  const client = await ensemble.client(leader)
  const count = 80
  const overwrite = () =>
    ensemble.finish(
      write(client, count, (at) => set(`/${at}`)),
      2 * tickTime,
    )
  await ensemble.finish(
    write(client, count, (at) => ({ op: 'create', path: `/${at}`, data: large, acl: openAcl, flags: 0 })),
  )
  for (const sid of [1, 2, 3]) ensemble.member(sid).housekeeping.delay = tickTime
  for (let round = 0; round < 6; round++) await overwrite()
  for (const sid of [1, 2, 3]) {
    const { oldVersions } = (Reflect.get(ensemble.server(sid), 'data') as MemberData).directory.snapshotMemory
    t.true(oldVersions > limits.oldVersions && oldVersions < 1.1 * count * large.length, String(oldVersions))
  }
  await ensemble.pass((count + 10) * tickTime)
  t.is(ensemble.logged(/snapshot written/).length, 3)
  t.deepEqual(ensemble.logged(losses), [])
})

test('BROADCAST-87: a server whose disk hangs while it writes its epoch wins one election only', async (t) => {
  const ensemble = new SmallEnsemble()
  for (const sid of [1, 2, 3]) ensemble.add(sid, undefined, { initLimit: '30000' })
  await ensemble.until('it is elected', () => ensemble.member(leader).elected !== undefined)
  ensemble.member(leader).hungFiles = 'all'
  await ensemble.pass(timeouts.sync + 4 * tickTime)
  t.deepEqual(roles(ensemble), ['following', 'leading', undefined])
})

test('BROADCAST-87: a leader that the quorum needs stays, however often its disk stalls', async (t) => {
  const ensemble = new SmallEnsemble()
  for (const sid of [2, 3]) ensemble.add(sid, undefined, { initLimit: '30000' })
  await ensemble.until('it is elected', () => ensemble.member(leader).elected !== undefined)
  for (let count = 0; count < 3; count++) {
    ensemble.member(leader).hungFiles = 'all'
    await ensemble.pass(2 * timeouts.sync)
    ensemble.member(leader).resumeDisk()
    await ensemble.pass(tickTime)
    writeEvery(ensemble, await ensemble.client(leader), 2 * tickTime)
  }
  t.deepEqual(ensemble.logged(/role ended/), [])
})

test('BROADCAST-69: a leader whose only follower pings and never acknowledges fails its probes, and drops it', async (t) => {
  const ensemble = await SmallEnsemble.start()
  const client = await ensemble.client(leader)
  ensemble.member(2).hungFiles = 'all'
  ignore(write(client, 1))
  await ensemble.pass(timeouts.sync - tickTime)
  t.regex(stall(ensemble)!, /no quorum has acknowledged/)
  await ensemble.pass(2 * tickTime)
  t.is(ensemble.logged(/connection closed: server 2 is more than/).length, 1)
})

test('BROADCAST-87: equally slow disks cost no role', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  const done = writeEvery(ensemble, await ensemble.client(leader), tickTime, Buffer.alloc(1))
  for (const sid of [1, 2, 3]) ensemble.fsyncMs[sid] = 0.45 * timeouts.sync
  await ensemble.pass(6 * timeouts.sync)
  t.deepEqual(ensemble.logged(losses), [])
  t.true(done.writes > 2 * config.syncLimit, `${done.writes}`)
})
