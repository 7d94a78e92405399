/** An ensemble under more writes than its disks and connections take. All times are simulated. */
// runner: large
import test, { type ExecutionContext } from 'ava'
import { CreateMode, ErrorCode, openAcl, type Request } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import { create, exists } from '../../support/requests.js'
import { limits, SmallEnsemble } from '../../support/simulation/small-ensemble.js'

const leader = 3
const large = Buffer.alloc(4000)
const set = (data: Buffer | null, path = '/'): Request => ({ op: 'setData', path, data, version: -1 })
const times = <T>(count: number, make: (at: number) => T): T[] =>
  Array.from({ length: count }, (_, at) => make(at))
const losses = /role ended|too slowly|connection closed/

/** @returns the distinct error codes */
async function send(client: Client, requests: readonly Request[]): Promise<number[]> {
  const replies = await Promise.all(requests.map((request) => client.request(request)))
  return [...new Set(replies.map(({ err }) => err))]
}

const flood = (client: Client, count = 150) =>
  send(
    client,
    times(count, () => set(large)),
  )

function checkBounds(t: ExecutionContext, ensemble: SmallEnsemble): void {
  const { max } = ensemble
  t.deepEqual(ensemble.logged(losses), [])
  t.true(max.unlogged! <= limits.unlogged + limits.proposals, `unlogged: ${max.unlogged}`)
  t.true(max.backlog! <= limits.learnerBacklog, `backlog: ${max.backlog}`)
  t.true(max.committedLog! <= limits.committedLog, `committed log: ${max.committedLog}`)
  t.true(max.snapshotChunk! <= limits.snapshotChunk + limits.transaction, `chunk: ${max.snapshotChunk}`)
}

for (const [role, sid] of Object.entries({ follower: 1, leader, observer: 4 }))
  test(`WIRE-84, BROADCAST-69: large writes wait for the slow disk of the ${role}, and short ones pass them`, async (t) => {
    const ensemble = await SmallEnsemble.start(1, 4)
    const [abusive, wellBehaved] = [await ensemble.client(leader), await ensemble.client(2)]
    ensemble.fsyncMs[sid] = role === 'leader' ? 600 : 300
    const flooded = flood(abusive)
    await ensemble.pass(300)
    t.deepEqual(await ensemble.finish(send(wellBehaved, [set(null), { op: 'sync', path: '/' }]), 100), [0])
    t.deepEqual(await ensemble.finish(flooded), [0])
    t.true(ensemble.max.proposals! <= limits.proposals + limits.transaction)
    checkBounds(t, ensemble)
  })

test('BROADCAST-69: writes wait only briefly for a silent follower, which is then dropped', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  const client = await ensemble.client(leader)
  ensemble.network.cut('server3', 'server1')
  ensemble.network.cut('server1', 'server3')
  t.deepEqual(await ensemble.finish(flood(client), 2 * limits.stallMs), [0])
  t.is(ensemble.logged(/server 1 reads too slowly/).length, 1)
})

test('BROADCAST-69, WIRE-85: a follower receives a snapshot during a flood, and the leader rests while it waits', async (t) => {
  const ensemble = await SmallEnsemble.start()
  const { network, queue } = ensemble
  const client = await ensemble.client(leader)
  await ensemble.finish(
    send(
      client,
      times(60, (at) => create(`/n${at}`, 0, openAcl, large)),
    ),
  )
  ensemble.add(1)
  const server = ensemble.server(1)
  await ensemble.pass(5000, () => ensemble.logged(/follower 1 by SNAP/).length > 0)
  network.cut('server3', 'server1')
  const flooded = flood(client)
  const max = queue.happened + 20_000
  await ensemble.pass(0.75 * limits.stallMs, () => queue.happened > max)
  t.true(queue.happened <= max)
  t.is(server.serving, undefined)
  network.healAll()
  t.deepEqual(await ensemble.finish(flooded), [0])
  t.is(server.serving, 'following')
  checkBounds(t, ensemble)
})

test('BROADCAST-50: a leader bounds the requests of a learner with wider limits, and still gets its ACKs', async (t) => {
  const ensemble = new SmallEnsemble()
  ensemble.add(2, 1 << 20)
  ensemble.add(leader)
  await ensemble.pass(2000)
  const client = await ensemble.client(2)
  t.deepEqual(await ensemble.finish(flood(client, 50)), [0])
  t.deepEqual(await ensemble.finish(flood(client, 200)), [0, ErrorCode.ThrottledOp])
  t.true(ensemble.max.forwarded! <= limits.learnerBacklog + limits.packet)
  t.regex(ensemble.logged(/refused/)[0]!, /more than 262144 bytes of requests from server 2/)
  t.deepEqual(ensemble.logged(losses), [])
})

test('ANSWERS-21, SERVICE-23: syncs and short writes stay behind the waiting writes of their session', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  const clients = [await ensemble.client(1), await ensemble.client(2), await ensemble.client(leader)]
  const round = (path: string): Request[] => [
    create(path, 0, openAcl, large),
    { op: 'sync', path },
    exists(path),
    set(null, path),
  ]
  const sent = clients.map((client, of) => send(client, times(12, (at) => round(`/${of}-${at}`)).flat()))
  t.deepEqual(await ensemble.finish(Promise.all(sent)), [[0], [0], [0]])
})

test('ENSEMBLE-61: a leader that stops commits the writes that wait for a zxid', async (t) => {
  const ensemble = await SmallEnsemble.start()
  const client = await ensemble.client(2)
  ensemble.fsyncMs[2] = 60
  const sent = send(
    client,
    times(10, () => ({ op: 'multi', ops: times(15, () => create('/n', CreateMode.persistentSequential)) })),
  )
  await ensemble.pass(50)
  void ensemble.server(leader).stop()
  t.deepEqual(await ensemble.finish(sent), [0])
})

test('TREE-89, WIRE-87: a write whose ACLs expand beyond a transaction fails alone, and changes nothing', async (t) => {
  const ensemble = await SmallEnsemble.start()
  const client = await ensemble.client(2)
  for (let at = 0; at < 10; at++)
    await ensemble.finish(
      client.request({ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from(`user${at}:secret`) }),
    )
  const auth = (count: number) => times(count, (at) => ({ perms: 31, id: { scheme: 'auth', id: `${at}` } }))
  const refused: Request[] = [
    { op: 'multi', ops: times(40, (at) => create(`/n${at}`, 0, auth(1))) },
    create('/n0', 0, auth(40)),
    create('/n0', 0, auth(12), Buffer.alloc(3000)),
    { op: 'setACL', path: '/', acl: auth(40), version: -1 },
  ]
  const answers = Promise.all([send(client, refused), send(client, [create('/n0', 0, auth(12))])])
  t.deepEqual(await ensemble.finish(answers), [[ErrorCode.BadArguments], [0]])
  t.is(ensemble.logged(/refused: its transaction would exceed 8192 bytes/).length, refused.length)
  t.deepEqual(ensemble.logged(/role ended|digest/), [])
})

test('BROADCAST-59, WIRE-87: a learner reports more sessions than one packet holds', async (t) => {
  const ensemble = await SmallEnsemble.start()
  const sessionsOf = (sid: number) => ensemble.server(sid).core!.context.parts.sessions
  const ids = times(limits.packet / 8, (at) => BigInt(at + 1))
  const now = ensemble.server(leader).core!.now()
  for (const id of ids) {
    for (const sid of [2, leader]) sessionsOf(sid).add(id, 1000, now)
    sessionsOf(2).touch(id, 10_000, now)
  }
  await ensemble.pass(3000)
  t.deepEqual(ensemble.logged(losses), [])
  t.true(ids.every((id) => sessionsOf(leader).isOpen(id)))
})

test('SESSION-56: after its pause, a leader waits for the reports of its learners, and then expires silent sessions', async (t) => {
  const ensemble = await SmallEnsemble.start()
  const [alive, gone] = [
    await ensemble.client(2, { timeOut: 1000 }),
    await ensemble.client(2, { timeOut: 1000 }),
  ]
  gone.destroy()
  await ensemble.pass(300)
  ensemble.member(leader).clockError.skipped += 5000
  await ensemble.pass(1500)
  t.false(alive.isClosed)
  t.is(ensemble.logged(/session expired/).length, 1)
})

test('WIRE-86, BROADCAST-59: a follower that reads nothing while its disk stalls keeps its sessions and its leader', async (t) => {
  const ensemble = await SmallEnsemble.start(1)
  const [abusive, quiet] = [await ensemble.client(leader), await ensemble.client(1, { timeOut: 1000 })]
  ensemble.fsyncMs[1] = 3000
  // That fills its log, but not the leader's memory.
  const flooded = flood(abusive, 70)
  await ensemble.pass(2500)
  ensemble.fsyncMs[1] = 1
  t.deepEqual(await ensemble.finish(flooded), [0])
  t.false(quiet.isClosed)
  checkBounds(t, ensemble)
})
