/**
 * Generates session ids (SESSION-11, SESSION-12, SESSION-13). An id has one byte of sid, five bytes of the start time in
 * milliseconds, and two bytes that start at 0. Ids count up from there.
 *
 * A server keeps one generator through all its roles. A new one could repeat ids if the clock was set back.
 */
import type { SessionId } from '../../../spec/vocabulary/index.js'

/** This `ephemeralOwner` marks a container znode, so no session may have it as its id (SESSION-13). */
const containerOwner = -(1n << 63n)
/** The bits below the server's number. */
const counterMask = (1n << 56n) - 1n
/** How far `continueAfter` skips. Each millisecond has 65,536 ids, so this is more than a server uses between two starts. */
const skipMs = 1000n

export class SessionIds {
  private readonly sid: bigint
  private next: SessionId

  /** @param sid the server's number, the top byte of each id; @param now milliseconds, the five bytes below it */
  constructor(sid: number, now: number) {
    this.sid = BigInt(sid)
    this.next = this.firstAt(BigInt(Math.floor(now)))
  }

  generate(): SessionId {
    if (this.next === containerOwner) this.next++
    const id = this.next
    this.next = BigInt.asIntN(64, id + 1n)
    return id
  }

  /** Whether an id has this server's sid. */
  isOwn(id: SessionId): boolean {
    return id >> 56n === this.next >> 56n
  }

  /**
   * Skips past an existing id that this generator would otherwise repeat. Such an id is from an earlier run, before the disk
   * was lost and the clock set back. That run may have issued further ids, hence the margin.
   */
  continueAfter(id: SessionId): void {
    if (!this.isOwn(id) || (id & counterMask) < (this.next & counterMask)) return
    this.next = this.firstAt(((id & counterMask) >> 16n) + skipMs)
  }

  /** SESSION-12: the five bytes below the server's number are the clock's. */
  private firstAt(milliseconds: bigint): SessionId {
    return BigInt.asIntN(64, (this.sid << 56n) | ((milliseconds << 16n) & counterMask))
  }
}
