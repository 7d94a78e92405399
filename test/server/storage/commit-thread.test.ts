/** The log's own thread, on real files. */
// runner: large
import fs from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { Random } from '../../../src/base/random/random.js'
import { ThreadedDisk } from '../../../src/server/io/disk/threaded-disk.js'
import { fsynced } from '../../../src/server/storage/background-disk.js'
import { temporaryFolder } from '../../support/folders.js'
import { seed } from '../../support/runs.js'
import { until } from '../../support/until.js'

const first = Buffer.from('a')

/** A file whose first byte the thread has committed. */
async function busyFile(t: ExecutionContext, path = join(temporaryFolder(t), 'log')) {
  const disk = new ThreadedDisk()
  const file = disk.create(path)
  t.teardown(() => file.close().then(() => disk.idle()))
  await new Promise((resolve) => file.flush(resolve))
  const results: (Error | null)[] = []
  const commit = (bytes: Uint8Array) => file.commit!(bytes, (error) => results.push(error))
  for (let count = 0; count < 1000; count++) commit(first)
  await until('the thread runs', () => commit(first))
  await until('it reports', () => results.length > 0)
  return { commit, file, path, results }
}

test('SERVICE-70: commits of any length keep their order with appends, and report written bytes', async (t) => {
  const { file, path } = await busyFile(t)
  const random = new Random(seed, 1)
  file.resize(1 << 22)
  let expected = first
  let taken = 0
  for (let count = 1; count < 150; count++) {
    const bytes = Buffer.alloc(1 + random.below(random.pick([100, 10_000, 200_000])), `${count},`)
    const content = (expected = Buffer.concat([expected, bytes]))
    const verify = () => t.true(fs.readFileSync(path).subarray(0, content.length).equals(content))
    if (file.commit!(bytes, verify)) taken++
    else {
      file.append(bytes)
      await fsynced(file)
    }
  }
  await file.close()
  t.true(taken > 100 && taken < 148, String(taken))
  t.true(fs.readFileSync(path).equals(Buffer.concat([expected], Math.max(1 << 22, expected.length))))
})

test('the thread takes one commit after the other while the event loop is blocked', async (t) => {
  const { commit, file, path, results } = await busyFile(t)
  const deadline = Date.now() + 60_000
  for (const size of [2, 3, 4]) {
    t.true(commit(first))
    while (fs.statSync(path).size < size && Date.now() < deadline);
  }
  await file.close()
  t.deepEqual(results, [null, null, null, null])
})

// Linux accepts writes to this device, but no fsync.
if (process.platform === 'linux')
  test('SERVICE-70: the thread reports a failed fsync, and nothing succeeds afterwards', async (t) => {
    const { commit, file, results } = await busyFile(t, '/dev/null')
    t.like(results[0], { code: 'EINVAL', syscall: 'fdatasync' })
    t.false(commit(first))
    t.is(await fsynced(file).catch((error: unknown) => error), results[0])
  })
