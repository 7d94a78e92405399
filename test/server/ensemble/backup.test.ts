/** SERVICE-76: a leader restores a snapshot for its whole ensemble. */
import { readFileSync, rmSync } from 'node:fs'
import { connect as connectSocket } from 'node:net'
import { join } from 'node:path'
import test from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { connectWhenReady } from '../../../src/conform/suite/suite-sessions.js'
import { silent } from '../../../src/base/platform/logger.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { restoreStopped } from '../../../src/server/io/disk/stopped-data.js'
import type { BackupError } from '../../../src/server/backup/backup.js'
import { learnerPacket } from '../../../src/core/wire/peer/learner-message-bytes.js'
import { start } from '../../support/data-directory.js'
import { temporaryFolder } from '../../support/folders.js'
import { logMessagesTo } from '../../support/loggers.js'
import { Members } from '../../support/members.js'
import { create } from '../../support/requests.js'
import { until } from '../../support/until.js'

const servers = [1, 2, 3]

async function* bytesOf(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes
}

function leaderOf(ensemble: Members): number {
  return servers.find((server) => ensemble.server(server).serving === 'leading')!
}

/** The names below the root, on each server once it serves. */
async function names(ensemble: Members): Promise<string[][]> {
  await ensemble.untilServing(...servers)
  return servers.map((server) =>
    ensemble.server(server).tree.childNames(ensemble.server(server).tree.get('/')!).sort(),
  )
}

test('SERVICE-76, RESTORATION-10: all servers have the restored tree, and keep later writes', async (t) => {
  const ensemble = await Members.serving(t, 3)
  const client = await connectWhenReady(ensemble.addresses[0]!)
  await client.request(create('/kept'))
  const follower = servers.find((server) => server !== leaderOf(ensemble))!
  const backup = readFileSync((await ensemble.server(follower).backup.snapshot()).file)
  await client.request(create('/later'))
  const refused = await t.throwsAsync<BackupError>(ensemble.server(follower).backup.restore(bytesOf(backup)))
  t.regex(refused.message, new RegExp(`only the leader .* ask server ${leaderOf(ensemble)}`))
  const { zxid } = await ensemble.server(leaderOf(ensemble)).backup.restore(bytesOf(backup))
  t.true(zxid > ensemble.server(follower).epochs.current)
  t.deepEqual(await names(ensemble), Array(3).fill(['kept', 'zookeeper']))
  const other = await connectWhenReady(ensemble.addresses[2]!)
  t.is((await other.request(create('/after'))).err, ErrorCode.Ok)
  await Promise.all(servers.map((server) => ensemble.stop(server)))
  await Promise.all(servers.map((server) => ensemble.start(server)))
  t.deepEqual(await names(ensemble), Array(3).fill(['after', 'kept', 'zookeeper']))
  t.deepEqual(
    servers.map((server) => ensemble.server(server).tree.digest?.mismatches),
    [0, 0, 0],
  )
})

test('SERVICE-75: a snapshot of later epochs can be restored in a new ensemble', async (t) => {
  const dataDir = temporaryFolder(t)
  const source = await start(dataDir)
  const client = await connectClient({ port: source.port })
  await client.request(create('/seed'))
  // Each restoration begins an epoch.
  for (let round = 0; round < 5; round++)
    await source.backup.restore(bytesOf(readFileSync((await source.backup.snapshot()).file)))
  const { file, zxid } = await source.backup.snapshot()
  const backup = readFileSync(file)
  await source.stop()
  const ensemble = await Members.serving(t, 3)
  const tree = await ensemble.server(leaderOf(ensemble)).backup.restore(bytesOf(backup))
  t.true(tree.zxid > zxid)
  t.deepEqual(await names(ensemble), Array(3).fill(['seed', 'zookeeper']))
})

test('RESTORATION-22, RESTORATION-80: a server that was away takes the restored tree over, whoever leads', async (t) => {
  const ensemble = await Members.serving(t, 3, { config: { snapshotSizeFactor: 0 } })
  const client = await connectWhenReady(ensemble.addresses[0]!)
  await client.request(create('/kept'))
  const leader = leaderOf(ensemble)
  const backup = readFileSync((await ensemble.server(leader).backup.snapshot()).file)
  await client.request(create('/earlier'))
  const [away, other] = servers.filter((server) => server !== leader) as [number, number]
  await ensemble.kill(away)
  await ensemble.server(leader).backup.restore(bytesOf(backup))
  const later = await connectWhenReady(ensemble.addresses[other - 1]!)
  t.is((await later.request(create('/after'))).err, ErrorCode.Ok)
  // The other server leads now: it has got the tree from the leader.
  await ensemble.kill(leader)
  await ensemble.start(away)
  await until('a leader', () => ensemble.server(other).serving === 'leading')
  await ensemble.start(leader)
  t.deepEqual(await names(ensemble), Array(3).fill(['after', 'kept', 'zookeeper']))
})

test('RESTORATION-12: a leader refuses while a server is connected that would keep its log', async (t) => {
  const ensemble = await Members.serving(t, 2)
  const leader = ensemble.server([1, 2].find((server) => ensemble.server(server).serving === 'leading')!)
  const backup = readFileSync((await leader.backup.snapshot()).file)
  const { port } = leader.status.members.get(leader.status.sid)!.quorum[0]!
  const socket = connectSocket({ port, host: '127.0.0.1' }).on('error', () => {})
  t.teardown(() => socket.destroy())
  // As Apache's servers do.
  const version = { protocolVersion: 0x10000, configVersion: 0n }
  socket.write(learnerPacket({ type: 'OBSERVERINFO', sid: 7n, acceptedEpoch: 0, ...version }))
  await until('it is connected', () => leader.status.learners.some(({ sid }) => sid === 7n))
  const refused = await t.throwsAsync<BackupError>(leader.backup.restore(bytesOf(backup)))
  t.is(refused.problem, 'unavailable')
  t.regex(refused.message, /server 7 would keep the earlier log/)
})

test('SERVICE-77: a standalone server does not name the servers of the backup', async (t) => {
  const ensemble = await Members.serving(t, 1)
  const member = ensemble.server(1)
  t.regex(member.tree.get('/zookeeper/config')!.data!.toString(), /server\.1=/)
  const backup = readFileSync((await member.backup.snapshot()).file)
  const server = await start(temporaryFolder(t))
  await server.backup.restore(bytesOf(backup))
  t.is(server.core.state.tree.get('/zookeeper/config')?.data?.length, 0)
  await server.stop()
})

test('RESTORATION-46: a server whose folder alone was restored warns, and names the way back', async (t) => {
  const ensemble = await Members.serving(t, 3)
  const alone = servers.find((server) => server !== leaderOf(ensemble))!
  const backup = readFileSync((await ensemble.server(alone).backup.snapshot()).file)
  await ensemble.stop(alone)
  const dataDir = ensemble.dataDir(alone)
  await restoreStopped({ dataDir, dataLogDir: null, logger: silent }, bytesOf(backup))
  const warnings: string[] = []
  const logger = logMessagesTo(warnings, 'warn')
  await ensemble.start(alone, { logger })
  const isExpected = (text: string) => /can't follow the leader, .* backup was restored/.test(text)
  await until('a warning', () => warnings.some(isExpected))
  t.false(
    warnings.some((text) => /no log found/.test(text)),
    'a restoration has moved them',
  )
  const [, advised] = /delete (.+version-2), and start it again/.exec(warnings.find(isExpected)!)!
  t.is(advised, join(dataDir, 'version-2'))
  await ensemble.stop(alone)
  rmSync(advised!, { recursive: true })
  await ensemble.start(alone, { logger })
  await ensemble.untilServing(alone)
})
