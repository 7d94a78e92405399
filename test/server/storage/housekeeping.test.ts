/** Cancels a snapshot and a purge during each of their calls to the disk. */
// runner: computes
import { setImmediate } from 'node:timers/promises'
import test from 'ava'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { silent } from '../../../src/base/platform/logger.js'
import { wrapBlocking } from '../../../src/server/storage/background-disk.js'
import { Housekeeping } from '../../../src/server/storage/housekeeping.js'
import { saveSnapshot } from '../../../src/server/storage/snapshot/snapshot-file.js'
import { diskWith, found, noCompression, oneFolder, treeOf } from '../../support/stored-history.js'

const zxids = [1n, 2n, 3n, 4n]

/** A data directory whose background call with this number hangs until `release`. */
function hangingAt(number: number) {
  const files = zxids.map((zxid) => [zxid])
  const disk = diskWith({ zxids, files, zeros: 0, hasEmptyLog: false }, oneFolder, [0, 1, 2, 3])
  disk.syncBegins = () => disk.finishSync()
  let report!: (hung: { call: string; release(): void }) => void
  const hung = new Promise<Parameters<typeof report>[0]>((resolve) => (report = resolve))
  const gated = <Calls extends object>(calls: Calls, names: readonly (keyof Calls & string)[]): Calls => {
    const gate =
      (call: string) =>
      async (...args: unknown[]) => {
        if (number-- === 0) await new Promise<void>((release) => report({ call, release }))
        return (Reflect.get(calls, call) as (...all: unknown[]) => unknown)(...args)
      }
    return { ...calls, ...Object.fromEntries(names.map((name) => [name, gate(name)])) }
  }
  const fast = wrapBlocking(disk)
  disk.background = {
    ...gated(fast, ['list', 'read', 'rename', 'remove', 'fsyncFolder']),
    create: (path) => gated(fast.create(path), ['flush', 'fsync', 'close']),
    idle: () => Promise.resolve(),
  }
  const place = {
    disk,
    clock: new SystemClock(),
    compression: noCompression,
    method: 'checked',
    folder: 'data',
  } as const
  const keys = { snapCount: 100, snapSizeLimitInKb: 0, snapRetainCount: 1 }
  const jobs = new Housekeeping({
    ...place,
    ...keys,
    folders: oneFolder,
    random: () => 0,
    logger: silent,
    onSaved() {},
    onFailed() {},
  })
  const tree = treeOf(zxids)
  jobs.follow({ tree, sessions: () => [] })
  return { disk, hung, jobs, place, tree }
}

for (const [job, expected] of [
  ['purge', ['list', 'read', 'remove']],
  ['takeSnapshot', ['flush', 'fsync', 'close', 'rename', 'fsyncFolder']],
] as const)
  test(`FILES-12: cancelling ${job} waits only for a change of a name, and no other follows`, async (t) => {
    const calls = new Set<string>()
    for (let number = 0; ; number++) {
      const { disk, hung, jobs } = hangingAt(number)
      void jobs[job]()
      const stuck = await Promise.race([hung, jobs.idle()])
      if (stuck === undefined) break
      calls.add(stuck.call)
      const suspended = jobs
        .suspend()
        .then(() => disk.list('data').filter((name) => !name.startsWith('tmp.')))
      const waits = (await Promise.race([suspended, setImmediate()])) === undefined
      t.is(waits, ['rename', 'remove'].includes(stuck.call), stuck.call)
      stuck.release()
      await jobs.idle()
      void jobs[job]()
      await jobs.idle()
      t.deepEqual(disk.list('data'), await suspended, stuck.call)
      t.deepEqual(found(disk, oneFolder).zxids, zxids)
    }
    t.deepEqual([...calls], [...expected])
  })

for (const isStopped of [false, true])
  test(`FILES-12: a cancelled purge ${isStopped ? 'stays cancelled after a stop' : 'begins again'}`, async (t) => {
    const { disk, hung, jobs } = hangingAt(1)
    const all = disk.list('data').toSorted()
    jobs.purge()
    const stuck = await hung
    if (isStopped) jobs.stop()
    await jobs.suspend()
    jobs.resume()
    stuck.release()
    await jobs.idle()
    await jobs.idle()
    t.deepEqual(disk.list('data').toSorted(), isStopped ? all : ['log.4', 'snapshot.3'])
  })

test('FILES-12: a cancelled snapshot leaves another draft of its zxid alone', async (t) => {
  const { disk, hung, jobs, place, tree } = hangingAt(0)
  const cancelled = jobs.takeSnapshot()
  const stuck = await hung
  await jobs.suspend()
  const draft = await saveSnapshot(place, tree, [], undefined, 'tmp.')
  stuck.release()
  t.is(await cancelled, undefined)
  t.true(disk.size(draft!) > 0)
})

test('BROADCAST-58: a running snapshot outlasts its role, but a waiting backup does not begin', async (t) => {
  const { hung, jobs, tree } = hangingAt(0)
  const both = [jobs.takeSnapshot(), jobs.takeSnapshot()]
  const stuck = await hung
  jobs.follow({ tree, sessions: () => undefined })
  stuck.release()
  t.deepEqual(await Promise.all(both), ['data/snapshot.4', undefined])
})
