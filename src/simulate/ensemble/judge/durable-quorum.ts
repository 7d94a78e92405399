/**
 * Checks on the disks that committed writes, and an established leader's epoch and history, are durable on a quorum. So a
 * broken promise shows at once, without a crash.
 */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import { logHeaderSize, recordAt } from '../../../server/storage/log/log-format.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { zxidOf } from '../../../server/storage/names.js'
import type { SimulatedDisk } from '../../simulated-disk.js'
import type { DurableFile } from '../../simulated-file.js'
import { Violation } from './violation.js'

const folder = '/data/version-2'
/** Only the header of each record is needed. */
const lastZxid = 2n ** 63n - 1n

/** A voter, with the current state of its disk. */
interface Voter {
  readonly sid: bigint
  readonly disk: SimulatedDisk
}

/** The names that are durable on a disk, as of a sync of them. */
interface Listing {
  readonly nameSyncs: number
  /** Newest first, because the last writes are needed. */
  readonly logs: readonly DurableFile[]
  readonly lastSnapshot: Zxid
}

/** The part of a log that was read. */
interface Read {
  readonly cuts: number
  offset: number
  readonly zxids: Set<Zxid>
}

export class DurableQuorum {
  private readonly listings = new WeakMap<SimulatedDisk, Listing>()
  private readonly logs = new WeakMap<DurableFile, Read>()

  /** @param votersOfEach the voters of each configuration that decides: all of them need a quorum (RECONFIGURATION-21) */
  constructor(private readonly votersOfEach: () => readonly (readonly Voter[])[]) {}

  /** A write is committed for the first time. */
  committed(zxid: Zxid): void {
    this.check('BROADCAST-54', `${formatHex(zxid)} is committed`, ({ disk }) => this.holds(disk, zxid))
  }

  /** A leader has a quorum; `history`: the last transaction that it found. */
  leads(sid: bigint, epoch: number, history: Zxid): void {
    const what = `server ${sid} leads epoch ${epoch}`
    this.check('BROADCAST-28', `${what}, accepted`, ({ disk }) => epochOn(disk, 'acceptedEpoch') >= epoch)
    this.check('BROADCAST-39', `${what}, current`, ({ disk }) => epochOn(disk, 'currentEpoch') >= epoch)
    if (history > 0n)
      this.check('BROADCAST-39', `${what} with ${formatHex(history)}`, ({ disk }) =>
        this.holds(disk, history),
      )
    this.serves(sid, epoch)
  }

  /** A server begins to serve in an epoch: it wrote that before, if it votes. */
  serves(sid: bigint, epoch: number): void {
    const voter = this.votersOfEach()
      .flat()
      .find((one) => one.sid === sid)
    if (voter !== undefined && epochOn(voter.disk, 'currentEpoch') < epoch)
      throw new Violation('BROADCAST-47', `server ${sid} serves in epoch ${epoch}, which is not on its disk`)
  }

  private check(rule: string, what: string, isDurable: (voter: Voter) => boolean): void {
    for (const voters of this.votersOfEach()) this.checkQuorum(voters, rule, what, isDurable)
  }

  private checkQuorum(
    voters: readonly Voter[],
    rule: string,
    what: string,
    isDurable: (voter: Voter) => boolean,
  ): void {
    const having: bigint[] = []
    for (const voter of voters) {
      if (isDurable(voter)) having.push(voter.sid)
      if (having.length * 2 > voters.length) return
    }
    throw new Violation(
      rule,
      `${what}: durable on ${having.length} of ${voters.length} voters (${having.join(', ')})`,
    )
  }

  /** Whether a transaction survives a crash of the machine, in a log or a snapshot. */
  holds(disk: SimulatedDisk, zxid: Zxid): boolean {
    const { logs, lastSnapshot } = this.listingOf(disk)
    return logs.some((file) => this.zxidsOf(file).has(zxid)) || lastSnapshot >= zxid
  }

  private listingOf(disk: SimulatedDisk): Listing {
    const known = this.listings.get(disk)
    const { nameSyncs } = disk
    if (known?.nameSyncs === nameSyncs) return known
    const files = [...disk.durableFiles(folder)]
    const snapshots = files.map(([name]) => zxidOf('snapshot', name) ?? -1n)
    const listing = {
      nameSyncs,
      logs: files.flatMap(([name, file]) => (name.startsWith('log.') ? [file] : [])).reverse(),
      lastSnapshot: snapshots.reduce((last, zxid) => (zxid > last ? zxid : last), -1n),
    }
    this.listings.set(disk, listing)
    return listing
  }

  /** Logs grow, and are read once; one that was cut is read again. */
  private zxidsOf(file: DurableFile): ReadonlySet<Zxid> {
    const known = this.logs.get(file)
    const { cuts } = file
    const read = known?.cuts === cuts ? known : { cuts, offset: logHeaderSize, zxids: new Set<Zxid>() }
    if (read !== known) this.logs.set(file, read)
    const bytes = file.durableBytes()
    for (
      let at = recordAt(bytes, read.offset, lastZxid);
      at.kind === 'earlier';
      at = recordAt(bytes, read.offset, lastZxid)
    ) {
      read.zxids.add(at.zxid)
      read.offset = at.end
    }
    return read.zxids
  }
}

function epochOn(disk: SimulatedDisk, name: 'acceptedEpoch' | 'currentEpoch'): number {
  for (const [found, file] of disk.durableFiles(folder))
    if (found === name) return Number(file.durableBytes().toString())
  return -1
}
