/**
 * The digest of a tree: the sum of its znodes' digests. Servers with the same tree have the same one, so it shows with
 * which transaction they began to differ.
 */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { Crc32 } from './crc32.js'
import { checksumRecord, digestOfRecord, digestVersion, isDigested } from './znode-digest.js'
import type { Znode } from '../znode.js'
import { digestOf, type Halves, halvesOf, Sum } from './sum.js'

/** The digest of the tree after a transaction. */
export interface ZxidDigest {
  readonly zxid: Zxid
  readonly version: number
  readonly digest: bigint
}

/** A transaction's digest, as its record has it. */
export interface TxnDigest extends Halves {
  readonly version: number
}

/** The settings and counters that a server's trees share. */
export interface DigestCheck {
  readonly crc32: Crc32
  /** Transactions after which a tree had another digest than the server that proposed or logged them. */
  readonly mismatches: number
  mismatch(zxid: Zxid): void
}

/** Every 128th digest is kept, and so many of them. */
const interval = 128n
const historySize = 1024

export class TreeDigest {
  /** The digests after every 128th transaction, oldest first. */
  readonly history: ZxidDigest[] = []
  /** The digest that a snapshot has for a later transaction: until then the tree is a mixture. */
  private awaited: ZxidDigest | undefined
  /** Set while the tree may have parts of later transactions: whether a digest has differed meanwhile. */
  private mixture: { hasDiffered: boolean } | undefined
  readonly sum = new Sum()
  /** The next zxid whose digest may be kept. */
  private nextKept = 0n

  constructor(private readonly check: DigestCheck) {}

  get crc32(): Crc32 {
    return this.check.crc32
  }

  get value(): bigint {
    return digestOf(this.sum)
  }

  /** The mismatches in all trees of the server, since its start. */
  get mismatches(): number {
    return this.check.mismatches
  }

  /** A znode has new data. */
  readContent(node: Znode): void {
    node.content = checksumRecord(this.check.crc32, node)
  }

  add(path: string, node: Znode): void {
    if (!isDigested(path)) return
    node.digest = digestOfRecord(node)
    this.sum.add(node.digest)
  }

  remove(path: string, node: Znode): void {
    if (isDigested(path)) this.sum.subtract(node.digest)
  }

  /** The tree is as of a snapshot at a zxid, which has a digest of its own. */
  loaded(zxid: Zxid, found: ZxidDigest | undefined): void {
    if (found === undefined || found.zxid === 0n || found.zxid < zxid || found.version !== digestVersion)
      return
    if (found.zxid > zxid) this.awaited = found
    else this.compare(zxid, halvesOf(found.digest))
  }

  /** FILES-46: a leader's snapshot may have parts of the transactions that follow it, whose digests then prove nothing. */
  beginMixture(): void {
    this.mixture = { hasDiffered: false }
  }

  /** Those transactions are applied. A real difference shows at the next one. @returns whether a digest has differed */
  endMixture(): boolean {
    const hasDiffered = this.mixture?.hasDiffered === true
    this.mixture = undefined
    return hasDiffered
  }

  /** A transaction was applied, whose record may have a digest. */
  applied(zxid: Zxid, expected: TxnDigest | undefined): void {
    const { awaited } = this
    if (awaited !== undefined) {
      if (zxid < awaited.zxid) return
      this.awaited = undefined
      if (zxid === awaited.zxid) this.compare(zxid, halvesOf(awaited.digest))
      return
    }
    if (expected?.version === digestVersion) this.compare(zxid, expected)
    if (zxid >= this.nextKept && this.mixture?.hasDiffered !== true) this.keep(zxid)
  }

  private keep(zxid: Zxid): void {
    this.nextKept = (zxid / interval + 1n) * interval
    if (zxid % interval !== 0n) return
    this.history.push({ zxid, version: digestVersion, digest: this.value })
    if (this.history.length > historySize) this.history.shift()
  }

  private compare(zxid: Zxid, { high, low }: Halves): void {
    if (low === this.sum.low && high === this.sum.high) return
    if (this.mixture === undefined) this.check.mismatch(zxid)
    else this.mixture.hasDiffered = true
  }
}
