/** Members whose data directory is full, incomplete or lost. */
// runner: computes
import test from 'ava'
import { makeZxid } from '../../../src/core/tree/zxid.js'
import { StorageError } from '../../../src/server/storage/errors.js'
import { ChangingMembers, threeMembers } from '../../support/changing-members.js'
import { list } from '../../support/member-lists.js'
import { create } from '../../support/requests.js'
import { ScriptedPeer, sids, transactionAt } from '../../support/simulation/scripted-peer.js'

for (const [role, sid, file] of [
  ['leader', 3, 'acceptedEpoch'],
  ['leader', 3, 'currentEpoch'],
  ['learner', 1, 'acceptedEpoch'],
  ['learner', 1, 'currentEpoch'],
  ['learner', 1, 'snapshot'],
] as const)
  test(`BROADCAST-66: a ${role} that can’t write its ${file} stops, and the others serve`, async (t) => {
    const members = new ChangingMembers(1, { forceSnapshotSync: true })
    members.start([1, 2, 3])
    await members.until('it has started', () => members.server(sid).isStarted)
    members.member(sid).disk.fault = (operation, path) => {
      if (operation === 'create' && path.includes(file)) throw new Error('no space')
    }
    await members.until('it stops', () => !members.member(sid).isUp)
    await members.until('the others serve', () => members.server(2).core !== undefined)
    t.true(members.failures[0] instanceof StorageError)
    t.regex(members.failures.join(), /\(no space\)\. Free or repair the disk, then restart the server$/)
  })

test('BROADCAST-56: an observer that can’t save its unlogged writes stops, with a valid trace', async (t) => {
  const peer = await ScriptedPeer.start(sids.observer, { syncEnabled: false })
  await peer.lead([
    { type: 'LEADERINFO', epoch: 1, protocolVersion: 0x10000 },
    { type: 'DIFF', zxid: 0n },
    { type: 'NEWLEADER', epoch: 1, config: null },
    { type: 'UPTODATE', zxid: -1n },
    { type: 'INFORM', transaction: transactionAt(makeZxid(1, 1)) },
  ])
  await peer.endRole()
  peer.member(sids.observer).disk.fault = (operation) => {
    if (operation === 'create') throw new Error('no space')
  }
  await t.throwsAsync(peer.lead([]), { instanceOf: StorageError })
})

test('BROADCAST-14: a member without epoch files keeps its epoch when its log is truncated', async (t) => {
  const old = await threeMembers()
  await old.ask(await old.client(3), create('/old'))
  await old.pass(1000)
  old.crash(3)
  const { disk } = old.member(3)
  for (const name of ['acceptedEpoch', 'currentEpoch', 'history', 'committed'])
    disk.remove(`/data/version-2/${name}`)
  const members = new ChangingMembers()
  members.start([1, 2], list('1 2 3'))
  await members.until('two serve', () => members.server(1).core !== undefined)
  Object.assign(members.create(3, list('1 2 3')), { disk }).start()
  await members.until('it follows', () => members.member(3).server?.mode === 'following')
  t.is(disk.read('/data/version-2/acceptedEpoch').toString(), '1')
})

for (const dbAutocreate of [true, false])
  test(`SERVICE-80: an empty member serves reads only if it is new: db.autocreate=${dbAutocreate}`, async (t) => {
    const members = new ChangingMembers(1, { readOnlyMode: true, dbAutocreate })
    members.start([1], list('1 2 3'))
    await members.pass(10_000)
    t.is(members.server(1).serving, dbAutocreate ? 'readOnly' : undefined)
  })

test('BROADCAST-67: a learner that refuses data of a later epoch pauses, and gives its advice once', async (t) => {
  const peer = await ScriptedPeer.start(sids.voter)
  for (let tries = 0; tries < 3; tries++) {
    await peer.lead([
      { type: 'LEADERINFO', epoch: 1, protocolVersion: 0x10000 },
      { type: 'SNAP', zxid: makeZxid(2, 1) },
    ])
    await peer.endRole()
  }
  t.true(peer.queue.now >= 3000)
  t.is(peer.log.filter((line) => line.includes('run zoospec restore')).length, 1)
})
