/** ZOOKEEPER-2332: missing transactions in the middle of the logs are detected. */
import { existsSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { logHeader } from '../../../src/server/storage/log/log-format.js'
import { follows } from '../../../src/core/tree/zxid.js'
import {
  create,
  filesOf,
  fill,
  pathsOf,
  refused,
  removeMark,
  start,
  threeLogs,
} from '../../support/data-directory.js'
import { temporaryFolder } from '../../support/folders.js'
import { logOf, recordStarts } from '../../support/log-files.js'

/** Three logs without a snapshot between: zxids 1 to 3, 4 to 6, 7 to 9. */
async function namedLogs(t: ExecutionContext): Promise<{ dataDir: string; logs: string[] }> {
  const { dataDir, logs } = await threeLogs(t)
  t.deepEqual(
    logs.map((file) => basename(file)),
    ['log.1', 'log.4', 'log.7'],
  )
  return { dataDir, logs }
}

const damages: Readonly<Record<string, (file: string) => void>> = {
  missing: (file) => rmSync(file),
  empty: (file) => truncateSync(file, 0),
  'half a header': (file) => truncateSync(file, 8),
  'only a header': (file) => truncateSync(file, 16),
  'all zeros': (file) => writeFileSync(file, Buffer.alloc(65_536)),
  'a header and zeros': (file) => writeFileSync(file, Buffer.concat([logHeader(), Buffer.alloc(65_536)])),
}

for (const [damage, harm] of Object.entries(damages)) {
  test(`SERVICE-71: a log in the middle that is ${damage} is refused, with the zxids that are missing`, async (t) => {
    const { dataDir, logs } = await namedLogs(t)
    harm(logs[1]!)
    const message = await refused(t, dataDir)
    t.true(
      message.startsWith(`${logs[2]!}: continues at zxid 0x7, but log.1 ends at 0x3: 0x4 to 0x6 are missing`),
      message,
    )
    t.is(/no transactions in log\.4/.test(message), damage !== 'missing', message)
    t.is(existsSync(logs[1]!), damage !== 'missing')
  })
}

test('SERVICE-71: the first log after the snapshot that is missing is refused', async (t) => {
  const { dataDir, logs } = await namedLogs(t)
  rmSync(logs[0]!)
  const message = await refused(t, dataDir)
  t.regex(message, /log\.4: continues at zxid 0x4, but the snapshot ends at 0x0: 0x1 to 0x3 are missing/)
})

test('SERVICE-71: an older snapshot can’t replace an unreadable one if the logs between them are missing', async (t) => {
  const dataDir = temporaryFolder(t)
  await fill(dataDir, [Array.from({ length: 40 }, (_, at) => `n${at}`)], { snapCount: 10 })
  const snapshots = filesOf('snapshot', dataDir)
  const logs = filesOf('log', dataDir)
  t.true(snapshots.length > 2)
  for (const file of snapshots.slice(1)) truncateSync(file, 100)
  for (const file of logs.slice(0, -1)) rmSync(file)
  const message = await refused(t, dataDir)
  t.regex(message, /but the snapshot ends at 0x0: 0x1 to 0x[0-9a-f]+ are missing/)
})

test('SERVICE-71: a page of zeros in a log is refused, in the last log too', async (t) => {
  for (const at of [0, 2]) {
    const { dataDir, logs } = await namedLogs(t)
    const bytes = readFileSync(logs[at]!)
    const [, second, third] = recordStarts(bytes)
    bytes.fill(0, second!, third!)
    writeFileSync(logs[at]!, bytes)
    const message = await refused(t, dataDir)
    t.true(message.startsWith(`${logs[at]!}: corrupt at byte ${second!}, after zxid`), message)
    t.regex(message, /: zeros, and valid records follow at byte \d+/)
  }
})

test('SERVICE-70: the end of the last log after a crash is no gap', async (t) => {
  for (const damage of ['empty', 'half a header', 'only a header', 'all zeros', 'a header and zeros']) {
    const { dataDir, logs } = await namedLogs(t)
    damages[damage]!(logs[2]!)
    removeMark(dataDir)
    const server = await start(dataDir)
    t.deepEqual(pathsOf(server), ['/a', '/b', '/c', '/d'], damage)
    await create(server, ['g'])
    await server.stop()
    const again = await start(dataDir)
    t.deepEqual(pathsOf(again), ['/a', '/b', '/c', '/d', '/g'], damage)
    await again.kill()
  }
})

test('FILES-30: a start removes a log without a header, beside which Apache would not start', async (t) => {
  for (const damage of ['empty', 'half a header', 'all zeros']) {
    const { dataDir, logs } = await namedLogs(t)
    damages[damage]!(logs[2]!)
    writeFileSync(logs[2]!.replace('log.7', 'log.200000001'), logOf([0x2_0000_0001n]))
    await (await start(dataDir)).stop()
    t.deepEqual(logs.map(existsSync), [true, true, false], damage)
  }
})

const epoch = (number: bigint) => number << 32n

test('BROADCAST-66, BROADCAST-80: a torn record at the end of an epoch, and the log of a later one: opened', async (t) => {
  const { dataDir, logs } = await namedLogs(t)
  const bytes = readFileSync(logs[2]!)
  const last = recordStarts(bytes).at(-2)!
  bytes[last + 20]! ^= 0xff
  writeFileSync(logs[2]!, bytes)
  const later = logs[2]!.replace('log.7', 'log.200000001')
  writeFileSync(later, logOf([epoch(2n) + 1n, epoch(2n) + 2n]))
  const server = await start(dataDir)
  t.deepEqual(pathsOf(server), ['/a', '/b', '/c', '/d', '/e'])
  t.is(server.core.state.lastZxid, epoch(2n) + 2n)
  await server.stop()
  // Only the torn record is gone.
  const again = await start(dataDir)
  t.is(again.core.state.lastZxid, epoch(2n) + 2n)
  await again.stop()
})

test('SERVICE-70: a log whose epoch begins with counter 0 opens, as in earlier versions', async (t) => {
  const { dataDir, logs } = await namedLogs(t)
  writeFileSync(logs[2]!.replace('log.7', 'log.200000000'), logOf([epoch(2n), epoch(2n) + 1n]))
  const server = await start(dataDir)
  t.is(server.core.state.lastZxid, epoch(2n) + 1n)
  await server.stop()
})

test('SERVICE-71: the first transactions of a later epoch that are missing are refused', async (t) => {
  const { dataDir, logs } = await namedLogs(t)
  writeFileSync(logs[2]!.replace('log.7', 'log.200000003'), logOf([epoch(2n) + 3n]))
  const message = await refused(t, dataDir)
  t.regex(message, /log\.7 ends at 0x9: 0x200000001 to 0x200000002 are missing/)
})

test('SERVICE-20: the next zxid is the last plus one, or the first of a later epoch', (t) => {
  t.true(follows(1n, 0n))
  t.true(follows(6n, 5n))
  t.false(follows(7n, 5n))
  t.true(follows(epoch(1n) + 1n, 5n))
  t.true(follows(epoch(4n) + 1n, epoch(1n) + 5n))
  t.false(follows(epoch(4n) + 2n, epoch(1n) + 5n))
  t.true(follows(epoch(2n), epoch(2n) - 1n))
})
