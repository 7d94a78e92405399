/** Changes of the members that meet a connecting learner, an observer or a crash. */
// runner: computes
import test from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { ChangingMembers, line } from '../../support/changing-members.js'
import { reconfigOf } from '../../support/reconfig-requests.js'
import { create } from '../../support/requests.js'
import { hostOf } from '../../support/simulation/simulated-machines.js'

const voters = (...sids: number[]) => sids.map((sid) => line(sid))
const serve = (members: ChangingMembers, ...sids: number[]) =>
  members.until(`${sids.join()} serve`, () =>
    sids.every((sid) => members.member(sid).server?.core !== undefined),
  )

for (const forceSnapshotSync of [false, true])
  test(`RECONFIGURATION-46: a follower that connects during two changes skips none, by ${forceSnapshotSync ? 'SNAP' : 'DIFF'}`, async (t) => {
    const members = new ChangingMembers(1, { forceSnapshotSync })
    members.start([1, 2, 3])
    await serve(members, 1, 2, 3)
    const client = await members.client(3)
    members.crash(2)
    members.member(2).start()
    await members.until('2 connects', () => members.server(2).state.startsWith('following.discovery'))
    members.network.cut(hostOf(3), hostOf(2))
    t.is((await members.reconfigure(client, { leavingServers: '2' })).err, ErrorCode.Ok)
    const first = members.member(3).kept.active.version
    members.network.cut(hostOf(1), hostOf(3))
    const second = client.request(reconfigOf({ joiningServers: line(2) }))
    await members.until('the second is pending', () => members.member(3).kept.pending !== undefined)
    members.network.heal(hostOf(3), hostOf(2))
    const { kept } = members.member(2)
    await members.until('2 stores it', () => kept.pending !== undefined)
    t.is(kept.active.version, first)
    members.network.healAll()
    t.is((await members.finish(second)).err, ErrorCode.Ok)
    await serve(members, 1, 2, 3)
    t.deepEqual(members.failures, [])
  })

for (const [rule, restarted] of [
  ['RECONFIGURATION-47', []],
  ['ELECTION-28', [1, 2]],
] as const)
  test(`${rule}: an observer helps to replace a leader that died during its promotion`, async (t) => {
    const members = new ChangingMembers()
    members.start([1, 2, 3, 4], [...voters(1, 2, 3), line(4, 'observer')])
    await serve(members, 1, 2, 3, 4)
    const client = await members.client(3)
    for (const sid of [1, 2]) members.network.cut(hostOf(sid), hostOf(3))
    client.request(reconfigOf({ joiningServers: line(4) })).catch(() => {})
    await members.pass(200)
    t.deepEqual(
      [1, 2, 4].map((sid) => members.member(sid).kept.pending?.members.size),
      [4, 4, undefined],
    )
    // Restarted voters begin with the first round, which the observer has left.
    for (const sid of [3, ...restarted]) members.crash(sid)
    await members.pass(1000)
    for (const sid of restarted) members.member(sid).start()
    await serve(members, 1, 2, 4)
    t.is(members.shown(4), '1 2 3 4 @100000002')
    t.is((await members.ask(await members.client(4), create('/a'))).err, ErrorCode.Ok)
    t.deepEqual(members.failures, [])
  })

test('RECONFIGURATION-41: a learner keeps its pending list until the snapshot has replaced its log', async (t) => {
  const members = new ChangingMembers(1, { forceSnapshotSync: true })
  members.start([1, 2, 3])
  await serve(members, 1, 2, 3)
  const client = await members.client(3)
  for (const sid of [1, 2]) members.network.cut(hostOf(3), hostOf(sid))
  client.request(reconfigOf({ leavingServers: '1' })).catch(() => {})
  await members.until('another leader', () => /2 leading/.test(members.modes))
  members.network.healAll()
  const { kept } = members.member(3)
  await members.until('NEWLEADER', () => members.server(3).state.endsWith('savingSnapshot'))
  t.is(kept.pending?.members.size, 2)
  await serve(members, 3)
  t.is(kept.pending, undefined)
  t.deepEqual(members.failures, [])
})
