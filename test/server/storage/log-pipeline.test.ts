/** The log writer on a disk that takes further batches during an fsync, merges them, or declines them. */
// runner: computes
import { setImmediate } from 'node:timers/promises'
import test from 'ava'
import * as fc from 'fast-check'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { silent } from '../../../src/base/platform/logger.js'
import { wrapBlocking } from '../../../src/server/storage/background-disk.js'
import type { BackgroundFile, DiskCallback } from '../../../src/server/storage/disk.js'
import { FsyncWatch } from '../../../src/server/storage/fsync-watch.js'
import { LogWriter } from '../../../src/server/storage/log/log-writer.js'
import { creation, diskWith, found, oneFolder } from '../../support/stored-history.js'

const step = fc.constantFrom('append', 'turn', 'batch', 'batch', 'batch', 'fsync', 'fsync', 'roll', 'decline')

test('SERVICE-70: in any order of batches, rolls and fsyncs, a crash keeps what was reported', async (t) => {
  let merged = 0
  const property = fc.property(fc.array(step, { minLength: 30, maxLength: 60 }), async (steps) => {
    const disk = diskWith({ zxids: [], files: [], zeros: 0, hasEmptyLog: false }, oneFolder, [0])
    const blocking = wrapBlocking(disk)
    let declines = false
    let next: { file: BackgroundFile; done: DiskCallback } | undefined
    const beginNext = () => {
      if (disk.syncing > 0) return
      next?.file.fsync(next.done)
      next = undefined
    }
    const create = (path: string): BackgroundFile => {
      const file = blocking.create(path)
      const commit = (bytes: Uint8Array, done: DiskCallback) => {
        if (declines || bytes.length === 0) return (declines = false)
        if (next !== undefined) merged++
        file.append(bytes)
        next = { file, done }
        beginNext()
        return true
      }
      return { ...file, commit }
    }
    disk.background = { ...blocking, create, idle: () => Promise.resolve() }
    const fsyncs = new FsyncWatch(Infinity, silent)
    let [appended, durable, counted] = [0n, 0n, 0]
    const keys = { forceSync: true, preAllocSize: 0, sizeLimit: 0, syncWarningMs: Infinity }
    const log = new LogWriter({
      ...keys,
      disk,
      fsyncs,
      clock: new SystemClock(),
      logger: silent,
      folder: oneFolder.logs,
      onSynced: (_, records) => (counted += records),
      onDurable: (zxid) => (durable = zxid),
      onFailure: (error) => t.fail(error.message),
    })
    const actions = {
      append: () => log.append(creation(++appended)),
      batch: () => (log.append(creation(++appended)), setImmediate()),
      turn: () => setImmediate(),
      fsync: () => (disk.finishSync(), beginNext()),
      roll: () => log.roll(),
      decline: () => (declines = true),
    }
    for (const name of [...steps, ...steps.slice(0, 5).flatMap(() => ['turn', 'fsync'] as const)]) {
      await actions[name]()
      if (name === 'fsync')
        t.true(found(disk.afterCrash({ part: () => 0 }, 'ordered'), oneFolder).last >= durable)
      fsyncs.sample(1)
      fsyncs.sample(1)
      t.is(fsyncs.pendingMs > 0, disk.syncing > 0)
    }
    t.deepEqual([durable, BigInt(counted), log.unlogged], [appended, appended, 0])
  })
  await fc.assert(property, { numRuns: 100 })
  t.true(merged > 0)
})
