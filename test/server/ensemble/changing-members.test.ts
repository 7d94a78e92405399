/** Members of an ensemble change while it serves clients. */
// runner: computes
import test from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { ChangingMembers, line, threeMembers } from '../../support/changing-members.js'
import { reconfigOf } from '../../support/reconfig-requests.js'
import { create } from '../../support/requests.js'
import { hostOf } from '../../support/simulation/simulated-machines.js'

test('RECONFIGURATION-23: a fourth server joins, and then votes', async (t) => {
  const members = await threeMembers()
  const client = await members.client(1)
  members.start(
    [4],
    [1, 2, 3, 4].map((sid) => line(sid)),
  )
  await members.until('4 follows', () => members.server(4).mode === 'following')
  t.is(members.shown(4), '1 2 3 @100000000', 'RECONFIGURATION-34')
  const { err, result } = await members.reconfigure(client, { joiningServers: line(4) })
  t.is(err, ErrorCode.Ok)
  t.regex(Buffer.from((result as { data: Uint8Array }).data).toString(), /server\.4=.*\nversion=100000002$/s)
  await members.pass(100)
  for (const sid of [1, 2, 3, 4]) t.is(members.shown(sid), '1 2 3 4 @100000002')
  t.is(members.modes, '1 following, 2 following, 3 leading, 4 following')
  members.crash(2)
  t.is((await members.ask(client, create('/a'))).err, 0, 'by the same connection')
  t.deepEqual(members.failures, [])
})

test('RECONFIGURATION-30, RECONFIGURATION-31, RECONFIGURATION-32: a leader that is removed hands over without an election, and its clients’ sessions stay', async (t) => {
  const members = await threeMembers()
  const [client, own] = [await members.client(1), await members.client(3)]
  const asked = { newMembers: [1, 2].map((sid) => line(sid)).join() }
  t.is((await members.reconfigure(own, asked)).err, ErrorCode.Ok, 'answered before it leaves')
  const before = members.queue.now
  await members.until('another leader', () => /^1 \w+ing, 2 \w+ing, 3 following$/.test(members.modes))
  t.true(
    members.queue.now - before < 200,
    `${members.queue.now - before} ms, less than the wait of an election`,
  )
  for (const sid of [1, 2, 3]) t.is(members.shown(sid), '1 2 @100000003')
  const { sessionId, passwd } = client
  const again = await members.client(2, { sessionId, passwd })
  t.is(again.sessionId, sessionId)
  t.is((await members.ask(again, create('/a'))).err, 0)
})

test('RECONFIGURATION-33: an observer becomes a voter and back, while the others’ clients stay connected', async (t) => {
  const members = new ChangingMembers()
  members.start([1, 2, 3], [line(1), line(2), line(3, 'observer')])
  await members.until('a leader', () => members.modes === '1 following, 2 leading, 3 observing')
  const client = await members.client(1)
  t.is((await members.reconfigure(client, { joiningServers: line(3) })).err, ErrorCode.Ok)
  await members.until('3 follows', () => members.modes === '1 following, 2 leading, 3 following')
  t.is(members.shown(3), '1 2 3 @100000002')
  t.is((await members.reconfigure(client, { joiningServers: line(3, 'observer') })).err, ErrorCode.Ok)
  await members.until('3 observes', () => members.modes === '1 following, 2 leading, 3 observing')
  t.is(members.shown(3), '1 2 3o @100000003')
  t.is((await members.ask(client, create('/a'))).err, 0)
})

test('RECONFIGURATION-34: a removed observer follows without a vote, and is counted when it is added as a voter', async (t) => {
  const members = new ChangingMembers(1, { standaloneEnabled: false })
  members.start([1, 2], [line(1), line(2, 'observer')])
  await members.until('a leader', () => members.modes === '1 leading, 2 observing')
  const client = await members.client(1)
  t.is((await members.reconfigure(client, { leavingServers: '2' })).err, ErrorCode.Ok)
  await members.until('2 follows', () => members.modes === '1 leading, 2 following')
  t.is(members.shown(2), '1 @100000002')
  t.is((await members.ask(client, create('/a'))).err, ErrorCode.Ok, 'its acknowledgement isn’t needed')
  t.is((await members.reconfigure(client, { joiningServers: line(2) })).err, ErrorCode.Ok)
  await members.pass(1000)
  t.is(members.modes, '1 leading, 2 following')
  members.crash(2)
  await members.until('its vote is needed', () => members.server(1).core === undefined)
  t.deepEqual(members.failures, [])
})

test('RECONFIGURATION-34: a server that the others don’t list follows, even if it lists itself as an observer', async (t) => {
  const members = await threeMembers()
  members.start([4], [line(1), line(2), line(3), line(4, 'observer')])
  await members.until('4 follows', () => members.server(4).mode === 'following')
  t.is(members.shown(4), '1 2 3 @100000000')
  const client = await members.client(1)
  t.is((await members.reconfigure(client, { newMembers: [line(3), line(4)].join() })).err, ErrorCode.Ok)
})

test('BROADCAST-56: an observer without a log has all data on disk when it becomes a voter', async (t) => {
  for (const asked of [{ joiningServers: line(3) }, { leavingServers: '3' }]) {
    const members = new ChangingMembers(1, { syncEnabled: false })
    members.start([1, 2, 3], [line(1), line(2), line(3, 'observer')])
    await members.until('a leader', () => members.modes === '1 following, 2 leading, 3 observing')
    const client = await members.client(1)
    t.is((await members.ask(client, create('/a'))).err, ErrorCode.Ok)
    t.is((await members.reconfigure(client, asked)).err, ErrorCode.Ok)
    await members.until('3 follows', () => members.server(3).mode === 'following')
    t.is((await members.ask(client, create('/b'))).err, ErrorCode.Ok)
    await members.pass(1000)
    for (const sid of [1, 2, 3]) members.crash(sid)
    members.member(3).start()
    await members.until('3 has read its disk', () => members.member(3).server?.isStarted === true)
    t.truthy(members.server(3).tree.get('/b'))
    t.truthy(members.server(3).tree.get('/a'))
  }
})

for (const syncEnabled of [true, false])
  test(`BROADCAST-46: an observer with syncEnabled=${syncEnabled} has an epoch's history on disk before that epoch`, async (t) => {
    const members = new ChangingMembers(1, { syncEnabled })
    members.start([1, 2, 3], [line(1), line(2), line(3, 'observer')])
    await members.until('a leader', () => members.modes === '1 following, 2 leading, 3 observing')
    const client = await members.client(1)
    await members.ask(client, create('/observed'))
    await members.pass(100)
    members.cut(3, [1, 2])
    await members.ask(client, create('/missed'))
    members.crash(2)
    members.member(2).start()
    await members.until('the next epoch', () => members.server(1).epochs.current === 2)
    members.network.healAll()
    await members.until('3 stores it', () => members.server(3).epochs.current === 2)
    for (const sid of [1, 2, 3]) members.crash(sid)
    members.member(3).start()
    await members.until('3 has read its disk', () => members.member(3).server?.isStarted === true)
    t.is(members.server(3).epochs.current, 2)
    for (const path of ['/observed', '/missed']) t.truthy(members.server(3).tree.get(path), path)
  })

test('RECONFIGURATION-42: the next leader completes a change whose leader crashed before the commit', async (t) => {
  const members = await threeMembers()
  const client = await members.client(3)
  members.start(
    [4],
    [1, 2, 3, 4].map((sid) => line(sid)),
  )
  await members.until('4 follows', () => members.server(4).mode === 'following')
  for (const sid of [1, 2, 4]) members.network.cut(hostOf(sid), hostOf(3))
  client.request(reconfigOf({ joiningServers: line(4) })).catch(() => {})
  const { kept } = members.member(1)
  await members.until('1 has it on disk', () => kept.pending?.version === 0x1_0000_0002n)
  t.is(members.shown(3), '1 2 3 @100000000')
  members.crash(3)
  const isLed = () => members.modes.includes('leading') && !members.modes.includes('with')
  await members.until('a new leader', isLed)
  for (const sid of [1, 2, 4]) t.is(members.shown(sid), '1 2 3 4 @100000002')
})

test('RECONFIGURATION-35, RECONFIGURATION-85: a leader without a quorum of the pending servers stops leading until they are back', async (t) => {
  const members = await threeMembers()
  const client = await members.client(3)
  members.start(
    [4, 5],
    [1, 2, 3, 4, 5].map((sid) => line(sid)),
  )
  await members.until('both follow', () => members.modes.endsWith('4 following, 5 following'))
  client.request(reconfigOf({ newMembers: [3, 4, 5].map((sid) => line(sid)).join() })).catch(() => {})
  const { kept } = members.member(4)
  await members.until('4 has it on disk', () => kept.pending !== undefined)
  for (const sid of [4, 5]) members.crash(sid)
  await members.until('3 stops leading', () => members.server(3).core === undefined)
  await members.pass(10_000)
  for (const sid of [1, 2, 3]) t.is(members.server(sid).core, undefined, 'the old quorum alone elects nobody')
  for (const sid of [4, 5]) members.member(sid).start()
  await members.until('the new servers serve', () =>
    [3, 4, 5].every((sid) => members.server(sid).core !== undefined),
  )
  for (const sid of [3, 4, 5]) t.is(members.shown(sid), '3 4 5 @100000002')
})

test('RECONFIGURATION-30: the only voter leads again when its quorum port changes', async (t) => {
  const members = new ChangingMembers(1, { standaloneEnabled: false })
  members.start([1])
  await members.until('it leads', () => members.modes === '1 leading')
  const moved = line(1, 'participant', 2889)
  t.is((await members.reconfigure(await members.client(1), { joiningServers: moved })).err, ErrorCode.Ok)
  await members.until(
    'it leads again',
    () => members.server(1).epochs.current === 2 && members.modes === '1 leading',
  )
  t.is((await members.ask(await members.client(1), create('/a'))).err, ErrorCode.Ok)
})

test('the client port of a running server moves, and its clients stay', async (t) => {
  const members = await threeMembers()
  const client = await members.client(1)
  const moved = line(1, 'participant', 2888, 2182)
  t.is((await members.reconfigure(client, { joiningServers: moved })).err, 0)
  await members.until('the port has moved', () => members.server(1).port === 2182)
  const other = await members.client(1, {}, 2182)
  for (const each of [client, other]) t.is((await members.ask(each, { op: 'ping' })).err, 0)
  await t.throwsAsync(members.client(1))
})
