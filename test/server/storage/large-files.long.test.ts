/** Logs of more than 2 GiB, read completely. */
// runner: alone
import { closeSync, ftruncateSync, openSync, readFileSync, statSync, writeSync } from 'node:fs'
import test from 'ava'
import { filesOf, fill, pathsOf, refused, start } from '../../support/data-directory.js'
import { temporaryFolder } from '../../support/folders.js'
import { recordStarts } from '../../support/log-files.js'

const large = 2 ** 31 + 100_000

/** Writes bytes at an offset, with a sparse gap before them. */
function plant(file: string, bytes: Buffer, at: number): void {
  const fd = openSync(file, 'r+')
  writeSync(fd, bytes, 0, bytes.length, at)
  closeSync(fd)
}

test('a log of more than 2 GiB opens, and its torn end is cut off', async (t) => {
  const dataDir = temporaryFolder(t)
  await fill(dataDir, [['a', 'b']])
  const [log] = filesOf('log', dataDir)
  const bytes = readFileSync(log!)
  const end = recordStarts(bytes).at(-1)!
  plant(log!, Buffer.from([0, 0, 0, 0, 1, 2, 3, 4, 0x7f, 0, 0, 0, 1]), end)
  const fd = openSync(log!, 'r+')
  ftruncateSync(fd, large)
  closeSync(fd)
  const before = process.memoryUsage().arrayBuffers
  const server = await start(dataDir)
  t.deepEqual(pathsOf(server), ['/a', '/b'])
  t.true(process.memoryUsage().arrayBuffers - before < 100 << 20)
  await server.kill()
  t.is(statSync(log!).size, end)
})

test('valid records after 2 GiB are found, and a damaged one before them is reported', async (t) => {
  const dataDir = temporaryFolder(t)
  await fill(dataDir, [['a', 'b']])
  const [log] = filesOf('log', dataDir)
  const bytes = readFileSync(log!)
  const starts = recordStarts(bytes)
  plant(log!, Buffer.from([1]), starts.at(-2)! + 20)
  plant(log!, bytes.subarray(starts.at(-2), starts.at(-1)), large)
  t.regex(await refused(t, dataDir), new RegExp(`and valid records follow at byte ${large}`))
})
