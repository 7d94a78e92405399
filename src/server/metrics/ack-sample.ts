/** Measures each server's ACK latency for `leader-metrics.ts` by sampling one proposal a second, which shows who slows an ensemble down. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { TxnHeader } from '../../core/tree/txn.js'

/** Milliseconds between two samples. */
const interval = 1000

export class AckSample {
  /** The proposal that each server has yet to acknowledge; undefined between two samples. */
  private readonly awaited = new Map<bigint, TxnHeader | undefined>()
  private sampledAt = -Infinity

  /** @param now milliseconds since 1970, as in transactions @param took called with a server's latency */
  constructor(
    private readonly now: () => number,
    private readonly took: (sid: bigint, ms: number) => void,
  ) {}

  proposed(header: TxnHeader): void {
    if (header.time - this.sampledAt < interval) return
    this.sampledAt = header.time
    for (const [sid, earlier] of this.awaited) this.awaited.set(sid, earlier ?? header)
  }

  /** A server has everything up to a zxid on disk. */
  acknowledged(sid: bigint, upTo: Zxid): void {
    const header = this.awaited.get(sid)
    if (header !== undefined && upTo < header.zxid) return
    this.awaited.set(sid, undefined)
    if (header !== undefined) this.took(sid, this.now() - header.time)
  }

  /** A server has disconnected. */
  forget(sid: bigint): void {
    this.awaited.delete(sid)
  }
}
