/** A restoration in the folder of a stopped server that ends between any two of its steps. */
// runner: computes, large
import test from 'ava'
import { silent } from '../../src/base/platform/logger.js'
import type { SimulatedDisk } from '../../src/simulate/simulated-disk.js'
import type { Disk } from '../../src/server/storage/disk.js'
import { EpochFiles } from '../../src/server/storage/epoch-files.js'
import type { Folders } from '../../src/server/storage/folders.js'
import { lastZxidIn } from '../../src/server/storage/last-zxid.js'
import { defaultConfig } from '../../src/server/config/config.js'
import { treeOptions } from '../../src/server/tree-options.js'
import { restoreStoppedServer } from '../../src/server/backup/stopped-restoration.js'
import { epochOf } from '../../src/core/tree/zxid.js'
import { copyOf, CrashingDisk, crashEverywhere, writeDurably } from '../support/crashing-disk.js'
import {
  diskWith,
  found,
  noCompression,
  oneFolder,
  snapshotBytes,
  treeOf,
  twoFolders,
  zxidAt,
} from '../support/stored-history.js'
import { ManualClock } from '../support/manual-clock.js'

const backedUp = [1n, 2n]
const earlier = [1n, 2n, 3n, zxidAt(1, 1), zxidAt(1, 2)]

async function* backup(): AsyncGenerator<Uint8Array> {
  yield snapshotBytes(treeOf(backedUp))
}

const restore = (disk: Disk, folders: Folders) =>
  restoreStoppedServer(
    {
      disk,
      clock: new ManualClock(),
      compression: noCompression,
      folders,
      logger: silent,
      treeOptions: treeOptions(defaultConfig(), noCompression, silent),
    },
    backup(),
  )

function memberDisk(folders: Folders): SimulatedDisk {
  const history = {
    zxids: earlier,
    files: [earlier.slice(0, 3), earlier.slice(3)],
    zeros: 9,
    hasEmptyLog: false,
  }
  const disk = diskWith(history, folders, [3])
  // Purged: without the snapshot, the tree is not whole.
  disk.remove(`${folders.logs}/log.1`)
  disk.fsyncFolder(folders.logs)
  for (const [name, epoch] of [
    ['acceptedEpoch', '4'],
    ['currentEpoch', '1'],
  ] as const)
    writeDurably(disk, `${folders.snapshots}/${name}`, Buffer.from(epoch))
  return disk
}

/** The folder as a server sees it that knows only the names `snapshot.X` and `log.X`. */
function withKnownNames(disk: SimulatedDisk, { snapshots, logs }: Folders): SimulatedDisk {
  const seen = copyOf(disk)
  for (const folder of new Set([snapshots, logs]))
    for (const name of seen.list(folder))
      if (!/^(snapshot|log)\.[0-9a-f]+$/.test(name)) seen.remove(`${folder}/${name}`)
  return seen
}

/** The epochs with which Apache's server starts: see `loadDataBase` of its `QuorumPeer`. Undefined: it doesn't start. */
function apacheEpochs(disk: Disk, folders: Folders) {
  const read = (name: string) => {
    const path = `${folders.snapshots}/${name}`
    return disk.list(folders.snapshots).includes(name) ? Number(disk.read(path).toString()) : undefined
  }
  const ofData = epochOf(lastZxidIn(disk, folders))
  let current = read('currentEpoch')!
  if (ofData > current) current = read('currentEpoch.tmp') ?? -1
  const accepted = read('acceptedEpoch')!
  return current < ofData || accepted < current ? undefined : { accepted, current }
}

test('RESTORATION-45: a crash between any two steps leaves a whole tree to every server', async (t) => {
  for (const folders of [oneFolder, twoFolders]) {
    const before = memberDisk(folders)
    const { zxid } = await restore(new CrashingDisk(copyOf(before)), folders)
    const trees = {
      old: { zxids: earlier, last: earlier.at(-1)! },
      restored: { zxids: backedUp, last: zxid },
    }
    const seen = new Set<string>()
    const crashes = await crashEverywhere(
      before,
      (disk) => restore(disk, folders),
      async (disk, { isDone, says }) => {
        const other = found(withKnownNames(disk, folders), folders)
        const which = other.last === zxid ? 'restored' : 'old'
        seen.add(which)
        t.deepEqual(other, trees[which], says)
        if (isDone) t.is(which, 'restored')
        const epochs = apacheEpochs(disk, folders)
        t.is(epochs?.current, which === 'old' ? 1 : epochOf(zxid), says)
        // This server finds the same.
        const own = copyOf(disk)
        t.deepEqual(found(own, folders), trees[which], says)
        const files = new EpochFiles(own, folders.snapshots)
        files.load(lastZxidIn(own, folders))
        t.is(files.current, epochs!.current, says)
        if (which === 'restored')
          t.false(
            own.list(folders.logs).some((name) => name.startsWith('log.')),
            says,
          )
        // RESTORATION-44; after one of the variants of each crash.
        if (!says.endsWith('0')) return
        t.is((await restore(new CrashingDisk(disk), folders)).zxid, zxid, says)
        t.deepEqual(found(disk, folders), trees.restored, says)
      },
    )
    t.is(seen.size, 2)
    t.true(crashes > 15)
  }
})

test('RESTORATION-45: a restoration that an earlier version was killed in is completed', (t) => {
  for (const folders of [oneFolder, twoFolders]) {
    const disk = memberDisk(folders)
    const tree = treeOf(backedUp)
    tree.lastProcessedZxid = zxidAt(1000, 0)
    writeDurably(disk, `${folders.snapshots}/restoring.snapshot.3e800000000`, snapshotBytes(tree))
    t.deepEqual(found(disk, folders), { zxids: backedUp, last: zxidAt(1000, 0) })
    const names = disk.list(folders.snapshots)
    t.true(names.includes('replaced.3e800000000'))
    t.false(names.some((name) => /^(restoring|replacing)/.test(name)))
  }
})

test('RESTORATION-45: another server’s writes since a crash are kept', async (t) => {
  const disk = memberDisk(oneFolder)
  const { zxid } = await restore(new CrashingDisk(disk), oneFolder)
  // The mark of a restoration that was killed before the earlier files moved.
  writeDurably(disk, `data/replacing.snapshot.${zxid.toString(16)}`, Buffer.alloc(0))
  writeDurably(disk, 'data/snapshot.3', snapshotBytes(treeOf([1n, 2n, 3n])))
  const later = zxidAt(epochOf(zxid) + 1, 1)
  const tree = treeOf([1n, later])
  writeDurably(disk, `data/snapshot.${later.toString(16)}`, snapshotBytes(tree))
  t.deepEqual(found(disk, oneFolder), { zxids: [1n, later], last: later })
  t.false(disk.list('data').includes('snapshot.3'))
})
