/** `spec/files/bytes.md`: the page is fresh, and servers start with its files. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { openAcl, type Request } from '../../../spec/vocabulary/index.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { connect } from '../../../src/client/io/connect.js'
import { ask } from '../../../src/base/io/four-letter-words.js'
import { startServer } from '../../../src/server/io/server.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { exampleFiles, type Part } from '../../../tools/bytes-page/example-files.js'
import { filesPage } from '../../../tools/bytes-page/files-page.js'
import { readFields } from '../../../tools/bytes-page/read-fields.js'
import { isApacheInstalled, startApache } from '../../interop/apache.js'
import { temporaryFolder } from '../../support/folders.js'
import { ifInstalled } from '../../support/skips.js'

const files = exampleFiles()

test('spec/files/bytes.md is fresh (npm run generate bytes-page)', (t) => {
  t.is(readFileSync('spec/files/bytes.md', 'utf8'), filesPage())
})

test('FILES-20 to FILES-45: each byte has a name', (t) => {
  const { bytes, fields } = files.log[2]!
  t.throws(() => readFields(bytes, fields.slice(1)))
  t.throws(() => readFields(bytes, fields.slice(0, -1)), { message: '1 bytes have no name' })
})

/** A folder with the page's files. */
function dataFolder(t: ExecutionContext): string {
  const folder = temporaryFolder(t)
  mkdirSync(join(folder, 'version-2'))
  const write = (name: string, parts: readonly Part[]): void =>
    writeFileSync(join(folder, 'version-2', name), Buffer.concat(parts.map(({ bytes }) => bytes)))
  write('log.1', files.log)
  write('snapshot.2', files.snapshot)
  return folder
}

async function validate(t: ExecutionContext, port: number): Promise<void> {
  await using client = await connect(`127.0.0.1:${port}`)
  const { data, stat } = await client.getData('/app')
  t.deepEqual([data.toString(), stat.version, stat.czxid, stat.mzxid], ['v2', 1, 2n, 4n])
  t.is(/zk_digest_mismatches_count\s+(\d+)/.exec(await ask(port, 'mntr'))?.[1], '0')
}

test('FILES-11, FILES-24, FILES-46, FILES-50: zoospec starts with the files of the page', async (t) => {
  const config = { ...defaultConfig(), fourLetterWords: ['mntr'] }
  const server = await startServer({ dataDir: dataFolder(t), port: 0, config })
  t.teardown(() => server.stop())
  await validate(t, server.port)
})

/** Sends the requests of the page to a new server, and compares its log with the page's. */
async function compareLog(t: ExecutionContext, port: number, folder: string): Promise<void> {
  const client = await connectClient({ port, timeOut: 10_000 })
  const [path, version] = ['/app', -1]
  const missing = { op: 'delete', path: '/missing', version } as const
  const requests: readonly Request[] = [
    { op: 'create', path, data: Buffer.from('v1'), acl: openAcl, flags: 0 },
    missing,
    {
      op: 'multi',
      ops: [
        { op: 'check', path, version: 0 },
        { op: 'setData', path, data: Buffer.from('v2'), version },
      ],
    },
    { op: 'multi', ops: [{ op: 'delete', path, version }, missing, missing] },
  ]
  for (const request of requests) await client.request(request)
  client.destroy()
  const log = readFileSync(join(folder, 'version-2', 'log.1'))
  const [header, ...records] = files.log
  let at = header!.bytes.length
  for (const { says, bytes } of records) {
    // From the type to the digest: checksum, session, time and digest differ in each run.
    const body = (record: Buffer): string => record.toString('hex', 40, bytes.length - 13)
    t.is(body(log.subarray(at)), body(bytes), says)
    at += 13 + log.readInt32BE(at + 8) // FILES-23: a digest can be missing
  }
}

test('FILES-21, FILES-22: zoospec logs the transactions of the page', async (t) => {
  const dataDir = temporaryFolder(t)
  const server = await startServer({ dataDir, port: 0 })
  t.teardown(() => server.stop())
  await compareLog(t, server.port, dataDir)
})

const run = ifInstalled(isApacheInstalled, 'zookeeper', test)
run('FILES-11 to FILES-50: Apache ZooKeeper starts with the files of the page', async (t) => {
  const apache = await startApache(dataFolder(t), ['4lw.commands.whitelist=*'])
  t.teardown(() => apache.stop())
  await validate(t, apache.port)
})

run('FILES-21, FILES-22: Apache ZooKeeper logs the transactions of the page', async (t) => {
  const dataDir = temporaryFolder(t)
  const apache = await startApache(dataDir)
  t.teardown(() => apache.stop())
  await compareLog(t, apache.port, dataDir)
})
