/** Reads the epochs, snapshots, logs and lists of members that are durable on simulated disks. */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { EnsembleConfig } from '../../../server/config/ensemble-config.js'
import { parseListFile } from '../../../server/ensemble/list-file.js'
import { listFiles } from '../../../server/ensemble/stored-lists.js'
import { logHeaderSize, recordAt } from '../../../server/storage/log/log-format.js'
import { sorted } from '../../../server/storage/names.js'
import type { SimulatedDisk } from '../../simulated-disk.js'
import type { DurableFile } from '../../simulated-file.js'
import { logDir } from '../draw-settings.js'

const dataDir = '/data'
const folder = `${dataDir}/version-2`
/** The largest zxid. `recordAt` reads only the header of an `earlier` record, and this limit makes all records earlier. */
const maxZxid = 2n ** 63n - 1n
/** The prefix of a leader's snapshot that replaces all other files, at the next start at the latest. */
const installing = 'installing.'

/** A cached listing of the durable files. It is valid until `nameSyncs`, the disk's count of directory fsyncs, changes. */
interface Listing {
  readonly nameSyncs: number
  readonly files: ReadonlyMap<string, DurableFile>
  /** Oldest first. */
  readonly logs: readonly DurableFile[]
  /** -1 without a snapshot. */
  readonly lastSnapshot: Zxid
  lists?: DurableLists
}

type DurableLists = Readonly<Record<'active' | 'pending', EnsembleConfig | undefined>>

/** The part of a log that was read. */
interface LogPrefix {
  readonly cuts: number
  offset: number
  readonly zxids: Zxid[]
}

export class DurableData {
  private readonly listings = new WeakMap<SimulatedDisk, Listing>()
  private readonly logs = new WeakMap<DurableFile, LogPrefix>()

  /** -1 without the file. */
  epoch(disk: SimulatedDisk, name: 'acceptedEpoch' | 'currentEpoch'): number {
    const file = this.list(disk).files.get(name)
    return file === undefined ? -1 : Number(file.durableBytes().toString())
  }

  /** The zxid of the newest snapshot; -1 without one. */
  snapshot(disk: SimulatedDisk): Zxid {
    return this.list(disk).lastSnapshot
  }

  /** The zxids in the logs that are later than one, in the logs' order. */
  loggedAfter(disk: SimulatedDisk, zxid: Zxid): Zxid[] {
    const found: Zxid[] = []
    for (const file of this.list(disk).logs) {
      const zxids = this.read(file)
      found.push(...zxids.slice(zxids.findLastIndex((each) => each <= zxid) + 1))
    }
    return found
  }

  /** The stored configurations. A server changes them only by renaming, so the listing can cache them. */
  lists(disk: SimulatedDisk): DurableLists {
    const read = (name: string) => {
      const file = new Map(disk.durableFiles(dataDir)).get(name)
      return file && parseListFile(file.durableBytes(), name).list
    }
    return (this.list(disk).lists ??= { active: read(listFiles.active), pending: read(listFiles.pending) })
  }

  private list(disk: SimulatedDisk): Listing {
    const known = this.listings.get(disk)
    const { nameSyncs } = disk
    if (known?.nameSyncs === nameSyncs) return known
    const files = new Map([...disk.durableFiles(folder), ...disk.durableFiles(`${logDir}/version-2`)])
    const installed = [...files.keys()].find((name) => name.startsWith(installing))
    const names = installed === undefined ? [...files.keys()] : [installed.slice(installing.length)]
    const listing = {
      nameSyncs,
      files,
      logs: sorted('log', names).map(({ name }) => files.get(name)!),
      lastSnapshot: sorted('snapshot', names).at(-1)?.zxid ?? -1n,
    }
    this.listings.set(disk, listing)
    return listing
  }

  /** Reads a log incrementally. After a truncation, which `cuts` counts, it starts again from the header. */
  private read(file: DurableFile): readonly Zxid[] {
    const known = this.logs.get(file)
    const { cuts } = file
    const prefix = known?.cuts === cuts ? known : { cuts, offset: logHeaderSize, zxids: [] }
    if (prefix !== known) this.logs.set(file, prefix)
    const bytes = file.durableBytes()
    for (
      let at = recordAt(bytes, prefix.offset, maxZxid);
      at.kind === 'earlier';
      at = recordAt(bytes, prefix.offset, maxZxid)
    ) {
      prefix.zxids.push(at.zxid)
      prefix.offset = at.end
    }
    return prefix.zxids
  }
}
