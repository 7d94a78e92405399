/** An ensemble whose packets, syncs and elections the test triggers. */
// runner: computes
import test from 'ava'
import { SteeredEnsemble } from '../../src/simulate/steered/steered-ensemble.js'

/** A leader and a follower, just before the synchronization. */
async function synchronizing(forceSnapshotSync = false): Promise<SteeredEnsemble> {
  const servers = new SteeredEnsemble({ servers: 3, observers: 0, forceSnapshotSync })
  for (const sid of servers.sids) await servers.start(sid)
  await servers.elect(1, [1, 2])
  await servers.deliver(2, 1)
  await servers.finishWrite(1)
  await servers.deliver(1, 2)
  await servers.finishWrite(2)
  await servers.deliver(2, 1)
  await servers.finishWrite(1)
  return servers
}

test('a server’s messages and writes wait for a step (BROADCAST-22, BROADCAST-47)', async (t) => {
  const servers = await synchronizing()
  t.is(servers.stateOf(1), 'leading.synchronization.awaitingNewLeaderAcks')
  t.is(servers.stateOf(3), 'looking')
  await servers.deliver(1, 2)
  await servers.deliver(1, 2)
  t.is(servers.stateOf(2), 'following.synchronization.writingEpoch')
  t.true(servers.isWriting(2))
  t.deepEqual(servers.packets.waiting(2, 1), [])
  await servers.finishWrite(2)
  t.is(servers.packets.waiting(2, 1)[0]?.message?.type, 'ACK')
  t.is(servers.ensemble.violation, undefined)
})

for (const [forced, first] of [
  [false, 'DIFF'],
  [true, 'SNAP'],
] as const)
  test(`forceSnapshotSync=${forced}: an up-to-date learner gets ${first} (BROADCAST-31)`, async (t) => {
    const servers = await synchronizing(forced)
    t.is(servers.packets.waiting(1, 2)[0]?.message?.type, first)
  })

test('time passes at one server: it ends its role, and the others are not notified (ENSEMBLE-23)', async (t) => {
  const servers = await synchronizing()
  await servers.giveUp(1)
  t.is(servers.stateOf(1), 'looking')
  t.is(servers.stateOf(2), 'following.synchronization.awaitingSync')
  await servers.deliver(1, 2)
  t.is(servers.stateOf(2), 'looking')
})

test('a cut ends connections, and both servers notice in steps of their own (ENSEMBLE-32)', async (t) => {
  const servers = await synchronizing()
  await servers.cut(1, 2)
  t.deepEqual(
    servers.packets.waiting(1, 2).map(({ message }) => message),
    [null],
  )
  t.is(servers.stateOf(2), 'following.synchronization.awaitingSync')
  await servers.deliver(1, 2)
  t.is(servers.stateOf(2), 'looking')
})
