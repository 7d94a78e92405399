/** An ensemble with one member that is slow or stuck for good. All times are simulated. */
// runner: large
import test from 'ava'
import { openAcl, type Request } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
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

for (const [role, sid] of Object.entries({ following: 1, observing: 4 })) {
  test(`BROADCAST-69, BROADCAST-86: writes wait once for a slow server that is ${role}, however often it returns`, async (t) => {
    const ensemble = await SmallEnsemble.start(1, 4)
    const client = await ensemble.client(leader)
    const waited = () => ensemble.counted(leader, 'write_wait_learner_ms')
    const round = async () => {
      ensemble.fsyncMs[sid] = timeouts.learnerDelay + 4 * tickTime
      await ensemble.finish(write(client, 150), ensemble.fsyncMs[sid])
      ensemble.fsyncMs[sid] = 1
      await ensemble.pass(timeouts.learnerDelay + 8 * tickTime)
      t.is(ensemble.server(sid).serving as string, role)
    }
    for (let count = 0; count < 3; count++) await round()
    t.is(ensemble.counted(leader, 'dropped_learner_count'), 3)
    t.true(Math.abs(waited() - timeouts.learnerDelay) < tickTime, `${waited()}`)
    t.is(ensemble.logged(/writes have waited .* for a learner/).length, 1)
    t.true(ensemble.max.backlog! <= limits.learnerBacklog + 2 * limits.proposals)
    await ensemble.pass(timeouts.probation)
    await round()
    t.is(ensemble.counted(leader, 'slow_learner_count'), 2)
  })

  test(`BROADCAST-87: a server that is ${role} leaves while its disk hangs`, async (t) => {
    const ensemble = await SmallEnsemble.start(1, 4)
    ensemble.member(sid).hungFiles = 'all'
    await ensemble.client(leader)
    await ensemble.pass(timeouts.fsync + tickTime / 2)
    t.falsy(ensemble.server(sid).serving)
    ensemble.member(sid).resumeDisk()
    await ensemble.pass(4 * tickTime)
    t.is(ensemble.server(sid).serving as string, role)
  })
}

test('BROADCAST-69: a follower that stays behind is dropped, even if few bytes wait for it', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  ensemble.fsyncMs[1] = 0.9 * timeouts.fsync
  await ensemble.finish(write(await ensemble.client(leader), 1))
  await ensemble.pass(timeouts.learnerLag + tickTime)
  t.is(ensemble.logged(/connection closed: server 1 is more than \d+ ms behind/).length, 1)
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
  await ensemble.finish(deletions, timeouts.learnerDelay + 2 * tickTime)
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

test('BROADCAST-87: a leader whose disk hangs fails its probes, resigns, and follows when the disk returns', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  ensemble.member(leader).hungFiles = 'all'
  await ensemble.client(1)
  t.is(stall(ensemble), undefined)
  await ensemble.pass(timeouts.readiness + tickTime)
  t.regex(stall(ensemble)!, /the disk is stuck/)
  // Server 1 notices the end later, so server 2 would find a quorum that names the old leader.
  ensemble.network.cut('server3', 'server1')
  await ensemble.pass(timeouts.fsync - timeouts.readiness)
  t.notRegex(ensemble.server(2).state, /following/)
  ensemble.network.healAll()
  await ensemble.pass(4 * tickTime)
  t.deepEqual(roles(ensemble), ['following', 'leading', undefined])
  ensemble.member(leader).resumeDisk()
  await ensemble.pass(timeouts.abstention - 100)
  t.regex(ensemble.server(leader).state, /settling/)
  await ensemble.pass(2 * tickTime)
  t.deepEqual(roles(ensemble), ['following', 'leading', 'following'])
  t.is(ensemble.counted(leader, 'resignation_count'), 1)
})

test('BROADCAST-87: a leader resigns if writes keep waiting for its slow disk', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  const client = await ensemble.client(1)
  ensemble.fsyncMs[leader] = 4 * tickTime
  ignore(write(client, 150))
  await ensemble.pass(timeouts.logDelay + 6 * tickTime)
  t.is(ensemble.logged(/resigns: the disk is too slow/).length, 1)
  t.true(roles(ensemble).slice(0, 2).includes('leading'))
})

test('BROADCAST-87: a server that is too slow to write its epoch wins one election only', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  ensemble.fsyncMs[leader] = timeouts.fsync + 100
  ensemble.server(leader).leaveRole()
  await ensemble.pass(timeouts.fsync + 6 * tickTime)
  t.is(ensemble.counted(leader, 'resignation_count'), 1)
  t.true(roles(ensemble).slice(0, 2).includes('leading'))
})

test('BROADCAST-87: a leader whose only follower pings and never acknowledges fails its probes, and resigns', async (t) => {
  const ensemble = new SmallEnsemble()
  ensemble.add(2, undefined, { syncLimit: '1000' })
  ensemble.add(leader)
  await ensemble.pass(2000)
  const client = await ensemble.client(leader)
  ensemble.member(2).hungFiles = 'all'
  ignore(write(client, 1))
  await ensemble.pass(timeouts.commit - tickTime)
  t.regex(stall(ensemble)!, /no quorum has acknowledged/)
  await ensemble.pass(2 * tickTime)
  t.is(ensemble.logged(/resigns: a proposal is not committed/).length, 1)
})

test('BROADCAST-87: a leader with thin links resigns, although each proposal commits in time', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  const clients = [
    await ensemble.client(leader),
    await ensemble.client(leader),
    await ensemble.client(leader),
  ]
  const rate = (1000 * limits.proposals) / (1.5 * timeouts.quorumLag)
  for (const host of ['server1', 'server2']) ensemble.network.setRate('server3', host, rate)
  for (const client of clients) ignore(write(client, 150))
  await ensemble.pass(3 * timeouts.commit, () => ensemble.logged(/resigns/).length > 0)
  t.is(ensemble.logged(/resigns: no quorum has kept up/).length, 1)
})

test('BROADCAST-86, BROADCAST-87: a server that can never establish its epoch doesn’t win every election', async (t) => {
  const ensemble = new SmallEnsemble()
  // Each fsync outlasts `initLimit`, but not its own `syncLimit`.
  ensemble.add(leader, undefined, { syncLimit: '30' })
  await ensemble.pass(100)
  ensemble.fsyncMs[leader] = (config.initLimit + 0.5) * tickTime + 100
  for (const sid of [1, 2]) ensemble.add(sid, undefined, { initLimit: '30' })
  const isReplaced = () => roles(ensemble).slice(0, 2).includes('leading')
  await ensemble.pass(3 * timeouts.longAbstention, isReplaced)
  t.true(isReplaced())
  t.is(ensemble.logged(/failed to lead twice/).length, 1)
})
