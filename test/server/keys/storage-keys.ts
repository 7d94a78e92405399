/** Keys for folders, logs and snapshots. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { silent } from '../../../src/base/platform/logger.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { FileDisk } from '../../../src/server/io/disk/file-disk.js'
import { ThreadedDisk } from '../../../src/server/io/disk/threaded-disk.js'
import { nodeHash } from '../../../src/server/io/hash.js'
import { SocketListener } from '../../../src/server/io/listener.js'
import { nodeCompression } from '../../../src/server/io/disk/node-compression.js'
import { processInfo } from '../../../src/server/io/process-info.js'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { Server } from '../../../src/server/server.js'
import { temporaryFolder } from '../../support/folders.js'
import { get } from '../../support/requests.js'
import { SmallEnsemble } from '../../support/simulation/small-ensemble.js'
import { eventually, until } from '../../support/until.js'
import { configOf, create, type Effects, errOf, fill, named, run } from './keyed-server.js'

/** The simulated time for which a leader with a slow disk batches the writes of four clients that wait for their replies. */
async function batchingTime(groupCommit: string): Promise<number> {
  const ensemble = new SmallEnsemble()
  for (const sid of [2, 3]) ensemble.add(sid, 1 << 20, { 'groupCommit.enabled': groupCommit })
  ensemble.fsyncMs[2] = ensemble.fsyncMs[3] = 200
  await ensemble.pass(4000)
  const clients = []
  while (clients.length < 4) clients.push(await ensemble.client(3))
  const writes = clients.map(async (client) => {
    for (let at = 0; at < 100; at++)
      await client.request({ op: 'setData', path: '/', data: null, version: -1 })
  })
  await ensemble.finish(Promise.all(writes))
  return ensemble.counted(3, 'write_wait_batch_ms')
}

/** The number of syncs during ten writes. */
async function syncs(t: ExecutionContext, line: string): Promise<number> {
  let count = 0
  class CountingDisk extends ThreadedDisk {
    override create(path: string) {
      const file = super.create(path)
      const sync = file.fsync.bind(file)
      if (path.includes('/log.')) file.fsync = (done) => (count++, sync(done))
      return file
    }
  }
  const dataDir = temporaryFolder(t)
  const config = { ...configOf([line]), dataDir, clientPort: 0, clientPortAddress: '127.0.0.1' }
  const outside = {
    disk: Object.assign(new FileDisk(), { background: new CountingDisk() }),
    clock: new SystemClock(),
    listener: new SocketListener({ keepAlive: false }),
    random: Math.random,
    hash: nodeHash,
    compression: nodeCompression,
    process: processInfo,
  }
  const server = new Server(outside, { config, logger: silent })
  await server.start()
  const client = await connectClient({ port: server.port })
  for (let at = 0; at < 10; at++) await client.request(create(`/${at}`))
  const seen = count
  await server.kill()
  return seen
}

export const storageKeys: Effects = {
  async dataDir(t) {
    const { version } = await run(t, [])
    t.true(existsSync(version))
  },
  async dataLogDir(t) {
    const logs = temporaryFolder(t)
    const { version } = await run(t, [`dataLogDir=${logs}`])
    t.is(named(version, 'log.').length, 0)
    t.is(named(join(logs, 'version-2'), 'log.').length, 1)
  },
  async 'datadir.autocreate'(t) {
    const dataDir = temporaryFolder(t)
    const lines = ['datadir.autocreate=false']
    await t.throwsAsync(run(t, lines, dataDir), { message: /version-2.*datadir\.autocreate=false/ })
    t.deepEqual(readdirSync(dataDir), [])
    mkdirSync(join(dataDir, 'version-2'))
    await t.notThrowsAsync(run(t, lines, dataDir))
  },
  /** `test/simulate/lost-disks.test.ts` has its effect on members. */
  async 'db.autocreate'(t) {
    const dataDir = temporaryFolder(t)
    const lines = ['db.autocreate=false']
    await t.throwsAsync(run(t, lines, dataDir), { message: /is empty, and db\.autocreate=false/ })
    writeFileSync(join(dataDir, 'initialize'), '')
    await (await run(t, lines, dataDir)).server.stop()
    t.false(existsSync(join(dataDir, 'initialize')))
    await (await run(t, lines, dataDir)).server.stop()
    rmSync(join(dataDir, 'version-2'), { recursive: true })
    await t.throwsAsync(run(t, lines, dataDir))
  },
  async preAllocSize(t) {
    const { version } = await run(t, ['preAllocSize=100'])
    const { size } = statSync(join(version, named(version, 'log.')[0]!))
    t.true(size >= 100 * 1024 && size < 110 * 1024, `${size}`)
  },
  async txnLogSizeLimitInKb(t) {
    const running = await run(t, ['txnLogSizeLimitInKb=2'])
    await fill(running, 10)
    t.true(named(running.version, 'log.').length > 1)
  },
  async forceSync(t) {
    t.true((await syncs(t, 'forceSync=yes')) >= 10)
    t.true((await syncs(t, 'forceSync=no')) < 3)
  },
  async 'groupCommit.enabled'(t) {
    t.true((await batchingTime('true')) > 0)
    t.is(await batchingTime('false'), 0)
  },
  async 'fsync.warningthresholdms'(t) {
    const running = await run(t, ['fsync.warningthresholdms=0'])
    await fill(running, 3)
    t.true(running.lines.some(({ message }) => message === 'slow sync of the log'))
  },
  async 'closeSessionTxn.enabled'(t) {
    const count = async (line: string): Promise<number> => {
      const { client, server, version } = await run(t, [line])
      await client.request(create('/ephemeral-name', 1))
      await client.close()
      await server.stop()
      const log = readFileSync(join(version, named(version, 'log.')[0]!), 'latin1')
      return log.split('/ephemeral-name').length - 1
    }
    t.is(await count('closeSessionTxn.enabled=true'), 2)
    t.is(await count('closeSessionTxn.enabled=false'), 1)
  },
  async snapCount(t) {
    const running = await run(t, ['snapCount=4'])
    await fill(running, 10)
    t.true(await eventually(() => named(running.version, 'snapshot.').length > 1))
  },
  async snapSizeLimitInKb(t) {
    const running = await run(t, ['snapSizeLimitInKb=2'])
    await fill(running, 10)
    t.true(await eventually(() => named(running.version, 'snapshot.').length > 1))
  },
  async 'snapshot.compression.method'(t) {
    const running = await run(t, ['snapshot.compression.method=GZ', 'snapCount=4'])
    await fill(running, 10)
    t.true(await eventually(() => named(running.version, 'snapshot.').some((name) => name.endsWith('.gz'))))
  },
  async 'digest.enabled'(t) {
    const found = async (line: string): Promise<readonly bigint[]> => {
      const running = await run(t, [line])
      await fill(running, 130)
      return (running.server.core.state.tree.digest?.history ?? []).map(({ zxid }) => zxid)
    }
    t.deepEqual(await found('digest.enabled=true'), [128n])
    t.deepEqual(await found('digest.enabled=false'), [])
  },
  async 'serializeLastProcessedZxid.enabled'(t) {
    const sizeWith = async (value: boolean): Promise<number> => {
      const { version } = await run(t, [`serializeLastProcessedZxid.enabled=${value}`])
      return statSync(join(version, 'snapshot.0')).size
    }
    // The zxid, and a checksum after it.
    t.is((await sizeWith(true)) - (await sizeWith(false)), 8 + 13)
  },
  async 'snapshot.trust.empty'(t) {
    const first = await run(t, [])
    await fill(first, 3)
    await first.server.stop()
    for (const name of named(first.version, 'snapshot.')) rmSync(join(first.version, name))
    await t.throwsAsync(run(t, [], first.dataDir))
    const { client } = await run(t, ['snapshot.trust.empty=true'], first.dataDir)
    t.is(await errOf(client, get(`/fill-0-${first.client.sessionId}`)), ErrorCode.Ok)
  },
  async 'autopurge.snapRetainCount'(t) {
    t.is(await purged(t, 5), 5)
  },
  async 'autopurge.purgeInterval'(t) {
    t.is(await purged(t, 3), 3)
  },
}

/** How many of eight snapshots a purge leaves that keeps so many. */
async function purged(t: ExecutionContext, keep: number): Promise<number> {
  const first = await run(t, ['snapCount=4'])
  for (let snapshots = 1; snapshots < 8; snapshots++) {
    await fill(first, 1)
    for (let at = 0; named(first.version, 'snapshot.').length <= snapshots && at < 50; at++) {
      await first.client.request({ op: 'setData', path: '/', data: null, version: -1 })
      await sleep(1)
    }
  }
  const before = named(first.version, 'snapshot.').length
  t.true(before > 5, `${before}`)
  await first.server.stop()
  const { lines } = await run(
    t,
    [`autopurge.snapRetainCount=${keep}`, 'autopurge.purgeInterval=1'],
    first.dataDir,
  )
  await until('the purge has ended', () => lines.some(({ message }) => message === 'old files removed'))
  return named(first.version, 'snapshot.').length
}
