/** Real servers whose calls to the file system hang or fail. */
// runner: large, alone
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { MemberData } from '../../../src/server/ensemble/member-data.js'
import { ThreadedDisk } from '../../../src/server/io/disk/threaded-disk.js'
import { fsynced } from '../../../src/server/storage/background-disk.js'
import { temporaryFolder } from '../../support/folders.js'
import { Members } from '../../support/members.js'
import { get } from '../../support/requests.js'
import { skipUnless } from '../../support/skips.js'
import { until } from '../../support/until.js'
import { withSlashes } from '../../support/with-slashes.js'
import { create, errOf, fill, run, say } from '../keys/keyed-server.js'

type Call = (...args: unknown[]) => unknown

/** Wraps a function until the test ends. */
function wrap(
  t: ExecutionContext,
  owner: object,
  name: string,
  around: (proceed: () => unknown, args: unknown[]) => unknown,
): void {
  const real = Reflect.get(owner, name) as Call
  const set = (call: Call) => {
    Reflect.set(owner, name, call)
    syncBuiltinESMExports()
  }
  set((...args) => around(() => real(...args), args))
  t.teardown(() => set(real))
}

/** Holds the calls of a function until `thaw`. */
function freeze(t: ExecutionContext, owner: object, name: string, path = '') {
  let thaw!: () => void
  const thawed = new Promise<void>((resolve) => (thaw = resolve))
  const frozen = { calls: 0, thaw }
  wrap(t, owner, name, (proceed, args) => {
    if (!withSlashes(String(args[0])).includes(withSlashes(path))) return proceed()
    frozen.calls++
    const result = thawed.then(proceed)
    return typeof args.at(-1) === 'function' ? undefined : result
  })
  t.teardown(thaw)
  return frozen
}

const words = '4lw.commands.whitelist=*'
const rolling = 'txnLogSizeLimitInKb=1'

async function servingLeader(t: ExecutionContext, ...settings: string[]) {
  const members = await Members.serving(t, 3, { steered: true, settings: [words, rolling, ...settings] })
  const [server, client] = [members.server(3), await members.client(3)]
  const data = Reflect.get(server, 'data') as MemberData
  for (const name of 'abcd') {
    await client.request(create(`/${name}`))
    await data.directory.housekeeping.takeSnapshot()
  }
  await until('the log is durable', () => data.directory.log.unlogged === 0)
  const readLog = () => data.logFrom(data.tree.lastProcessedZxid - 1n, data.tree.lastProcessedZxid)
  return { members, server, client, data, readLog }
}

test.serial('logs, snapshots, purges, epochs and sizes need no blocking call', async (t) => {
  const { members, server, client, data } = await servingLeader(t, 'snapshot.compression.method=gz')
  const blocking: string[] = []
  for (const name of Object.keys(fs).filter((key) => key.endsWith('Sync')))
    wrap(t, fs, name, (proceed) => (blocking.push(name), proceed()))
  for (const name of 'efg') await client.request(create(`/${name}`))
  await server.backup.snapshot()
  await data.epochs.writeAccepted(data.epochs.accepted)
  data.directory.housekeeping.purge()
  await data.directory.housekeeping.idle()
  t.regex(await say(server.port, 'dirs'), /^datadir_size: [1-9]/)
  // A copy, because ava loads modules for this comparison.
  t.deepEqual([...blocking], [])
  t.is(members.fileNames(3).filter((name) => name.startsWith('snapshot.')).length, 3)
})

test.serial('a leader whose log is frozen commits through its followers, and reads no log', async (t) => {
  const { members, client, data, readLog } = await servingLeader(t)
  t.is(readLog().length, 1)
  const frozen = freeze(t, fs, 'open', members.dataDir(3))
  for (const name of 'efgh') t.is(await errOf(client, create(`/${name}`)), 0)
  t.is(frozen.calls, 1)
  const { fsyncs, log } = data.directory
  t.true(log.unlogged > 4000)
  fsyncs.sample(0)
  fsyncs.sample(60_000)
  t.deepEqual(data.logFrom((1n << 32n) + 1n, (1n << 32n) + 3n), [])
})

test.serial(
  'BROADCAST-34: a leader reads its log during a purge, unless the file has vanished',
  async (t) => {
    const { data, readLog } = await servingLeader(t)
    const frozen = freeze(t, fs.promises, 'rm')
    data.directory.housekeeping.purge()
    await until('the purge removes a file', () => frozen.calls > 0)
    t.is(readLog().length, 1)
    wrap(t, fs, 'openSync', (proceed, [path]) => {
      if (String(path).includes('/log.')) fs.unlinkSync(String(path))
      return proceed()
    })
    t.deepEqual(readLog(), [])
  },
)

for (const [job, owner, call] of [
  ['purge', fs.promises, 'open'],
  ['purge', fs.promises, 'rm'],
  ['takeSnapshot', fs, 'open'],
  ['takeSnapshot', fs.promises, 'rename'],
] as const)
  test.serial(`BROADCAST-86: a server is ready for an election while ${job} hangs in ${call}`, async (t) => {
    const { members, server, data } = await servingLeader(t)
    const frozen = freeze(t, owner, call, 'snapshot.')
    void data.directory.housekeeping[job]()
    await until('the job hangs', () => frozen.calls > 0)
    await Promise.all([1, 2].map((sid) => members.server(sid).kill()))
    await t.notThrowsAsync(until('it looks for a leader', () => server.state.includes('looking')))
    // Windows can't remove the directory while the job has a file open.
    frozen.thaw()
    await data.directory.housekeeping.idle()
  })

/** The log calls `fsync` only for its directory, and `fdatasync` for its file. */
const withFolderSync = skipUnless(process.platform !== 'win32', "Windows can't sync a directory", test.serial)

for (const [call, forceSync] of [
  ['open', 'yes'],
  ['ftruncate', 'yes'],
  ['fsync', 'yes'],
  ['write', 'yes'],
  ['write', 'no'],
] as const)
  (call === 'fsync' ? withFolderSync : test.serial)(
    `SERVICE-70: a write waits for ${call}, which counts as a stall: forceSync=${forceSync}`,
    async (t) => {
      const startedServer = await run(t, [
        words,
        rolling,
        'tickTime=100',
        'maxSessionTimeout=60000',
        'minSessionTimeout=60000',
        `forceSync=${forceSync}`,
      ])
      const { server, client, lines } = startedServer
      await fill(startedServer, 1)
      const frozen = freeze(t, fs, call)
      let isAnswered = false
      const written = errOf(client, create('/a')).finally(() => (isAnswered = true))
      await until('the stall is logged', () =>
        lines.some(({ message }) => message.startsWith('the disk is stuck')),
      )
      t.is(await say(server.port, 'ruok'), 'imok')
      t.false(isAnswered)
      frozen.thaw()
      t.is(await written, 0)
    },
  )

test.serial('SERVICE-70: records that arrive during a write don’t change its bytes', async (t) => {
  const startedServer = await run(t, [words])
  const { server, client, dataDir } = startedServer
  await fill(startedServer, 3)
  const frozen = freeze(t, fs, 'write')
  const first = client.request(create('/a'))
  await until('the write has begun', () => frozen.calls > 0)
  const second = client.request(create('/b'))
  await until('both are in progress', () => server.core.context.throttle.outstanding === 2)
  frozen.thaw()
  await Promise.all([first, second])
  await server.kill()
  const next = await run(t, [], dataDir)
  for (const path of ['/a', '/b']) t.is(await errOf(next.client, get(path)), 0)
})

test.serial('a killed server keeps its folder until its last write has returned', async (t) => {
  const { server, client, dataDir } = await run(t, [])
  const frozen = freeze(t, fs, 'fdatasync')
  const lost = t.throwsAsync(client.request(create('/a')))
  await until('the fsync has begun', () => frozen.calls > 0)
  const killed = server.kill()
  await lost
  const hasLock = () => fs.readdirSync(join(dataDir, 'version-2')).some((name) => name.endsWith('.lock'))
  t.true(hasLock())
  frozen.thaw()
  await killed
  t.false(hasLock())
})

test.serial('dirs repeats its last answer while the folder can’t be listed', async (t) => {
  const { server } = await run(t, [words])
  const before = await say(server.port, 'dirs')
  const frozen = freeze(t, fs.promises, 'readdir')
  for (let count = 0; count < 3; count++) t.is(await say(server.port, 'dirs'), before)
  t.is(frozen.calls, 1)
})

test.serial('SERVICE-70: after a failed write, no fsync of the file succeeds', async (t) => {
  const file = new ThreadedDisk().create(join(temporaryFolder(t), 'log'))
  let writes = 0
  wrap(t, fs, 'write', (proceed, args) =>
    writes++ > 0 ? proceed() : (args.at(-1) as Call)(new Error('ENOSPC')),
  )
  for (const text of ['lost', 'after a gap']) {
    file.append(Buffer.from(text))
    await t.throwsAsync(fsynced(file), { message: 'ENOSPC' })
  }
  await file.close()
  t.is(writes, 1)
})
