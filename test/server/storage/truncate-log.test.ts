/** BROADCAST-41: the log is truncated after a zxid, also if the machine crashes meanwhile. */
// runner: computes, large
import test from 'ava'
import * as fc from 'fast-check'
import { keepAll, keepLater } from '../../../src/server/storage/log/keep-dropped.js'
import { ManualClock } from '../../support/manual-clock.js'
import { truncateLog } from '../../../src/server/storage/log/truncate-log.js'
import {
  contentOf,
  copyOf,
  CrashingDisk,
  crashEverywhere,
  writeDurably,
} from '../../support/crashing-disk.js'
import {
  creation,
  diskWith,
  found,
  historyAndZxid,
  logBytes,
  logWriter,
  nextZxids,
  oneFolder,
  zxidAt,
} from '../../support/stored-history.js'
import { runs } from '../../support/runs.js'

const cutHistory = historyAndZxid(2)

test('BROADCAST-41: exactly the transactions up to the zxid are left of any log', async (t) => {
  let cut = 0
  let refused = 0
  await fc.assert(
    fc.property(cutHistory, ({ history, snapshots, zxid, folders }) => {
      const disk = diskWith(history, folders, snapshots)
      const before = [contentOf(disk, folders.snapshots), contentOf(disk, folders.logs)]
      const newest = Math.max(0, ...snapshots)
      const isTruncated = truncateLog(disk, folders, zxid)
      const isPossible = newest === 0 || history.zxids[newest - 1]! <= zxid
      t.is(isTruncated, isPossible)
      if (!isTruncated) {
        refused++
        t.deepEqual([contentOf(disk, folders.snapshots), contentOf(disk, folders.logs)], before)
        return
      }
      const left = history.zxids.filter((each) => each <= zxid)
      if (left.length < history.zxids.length) cut++
      t.deepEqual(found(copyOf(disk), folders), { zxids: left, last: left.at(-1) ?? 0n })
    }),
    { numRuns: runs(1000) },
  )
  t.true(cut > 10 && refused > 10, `${cut} ${refused}`)
})

test('BROADCAST-41: a crash anywhere leaves a beginning of the log, which can be cut again', async (t) => {
  await fc.assert(
    fc.property(cutHistory, async ({ history, snapshots, zxid, folders }) => {
      const newest = Math.max(0, ...snapshots)
      fc.pre(newest === 0 || history.zxids[newest - 1]! <= zxid)
      const left = history.zxids.filter((each) => each <= zxid)
      await crashEverywhere(
        diskWith(history, folders, snapshots),
        (disk) => truncateLog(disk, folders, zxid),
        (disk, { isDone, says }) => {
          const between = found(copyOf(disk), folders).zxids
          t.deepEqual(between, history.zxids.slice(0, between.length), says)
          t.true(between.length >= left.length, says)
          if (isDone) t.is(between.length, left.length, says)
          t.true(truncateLog(disk, folders, zxid))
          t.deepEqual(found(disk, folders).zxids, left, says)
        },
      )
    }),
    { numRuns: runs(150) },
  )
})

test('BROADCAST-41: the log continues after the truncation in a new file, and a restart finds both', async (t) => {
  const continued = fc.record({
    cut: cutHistory,
    count: fc.integer({ min: 1, max: 4 }),
    isNewEpoch: fc.boolean(),
  })
  await fc.assert(
    fc.property(continued, async ({ cut: { history, zxid, folders }, count, isNewEpoch }) => {
      const disk = diskWith(history, folders, [0])
      truncateLog(disk, folders, zxid)
      const left = history.zxids.filter((each) => each <= zxid)
      const more = nextZxids(left.at(-1) ?? 0n, count, isNewEpoch)
      const before = disk.list(folders.logs)
      const log = logWriter(new CrashingDisk(disk), folders)
      for (const each of more) log.append(creation(each))
      await log.close()
      t.deepEqual(
        disk.list(folders.logs).filter((name) => !before.includes(name)),
        [`log.${more[0]!.toString(16)}`],
      )
      t.deepEqual(found(copyOf(disk), folders).zxids, [...left, ...more])
    }),
    { numRuns: runs(200) },
  )
})

test('BROADCAST-41: a log that was never written does not follow one that continues, and is torn', async (t) => {
  const history = { zxids: [1n, 2n, 3n, 4n], files: [[1n, 2n, 3n, 4n]], zeros: 0, hasEmptyLog: true }
  const disk = diskWith(history, oneFolder, [0])
  truncateLog(disk, oneFolder, 2n)
  writeDurably(disk, 'data/log.3', logBytes([creation(3n), creation(4n)]).subarray(0, -5))
  t.deepEqual(found(disk, oneFolder).zxids, [1n, 2n, 3n])
})

test('BROADCAST-41: files that are no logs, older than the snapshot, are kept for their owner', (t) => {
  const history = { zxids: [1n, 2n, 3n, 4n], files: [[3n, 4n]], zeros: 0, hasEmptyLog: false }
  const disk = diskWith(history, oneFolder, [2])
  writeDurably(disk, 'data/log.1', Buffer.alloc(100, 7))
  t.true(truncateLog(disk, oneFolder, 3n))
  t.true(disk.list('data').includes('log.1'))
  t.deepEqual(found(disk, oneFolder).zxids, [1n, 2n, 3n])
})

test('BROADCAST-35, BROADCAST-41: TRUNC to the beginning of an epoch leaves nothing of it', (t) => {
  const [old, first, second] = [zxidAt(1, 1), zxidAt(2, 1), zxidAt(2, 2)]
  const history = {
    zxids: [old, first, second],
    files: [[old, first, second]],
    zeros: 50,
    hasEmptyLog: false,
  }
  const disk = diskWith(history, oneFolder, [0])
  t.true(truncateLog(disk, oneFolder, zxidAt(2, 0)))
  t.deepEqual(found(disk, oneFolder), { zxids: [old], last: old })
})

test('BROADCAST-41, BROADCAST-45: the copies of dropped transactions survive a loss of power', async (t) => {
  for (const keep of [keepLater, keepAll])
    for (const { history, snapshots, folders } of await fc.sample(
      cutHistory.filter((each) => each.history.zxids.length > 0),
      { numRuns: 3 },
    )) {
      const disk = diskWith(history, folders, snapshots)
      const { kept } = (await keep({ disk, clock: new ManualClock(), folders }, 0n))!
      t.deepEqual(contentOf(disk.afterCrash({ part: () => 0 }, 'ordered'), kept), contentOf(disk, kept))
    }
})
