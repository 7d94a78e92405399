/**
 * Generates session ids (SESSION-11, SESSION-12, SESSION-13). One generator serves all roles of a server, because its clock may
 * be set back.
 */
import type { SessionId } from '../../../spec/vocabulary/index.js'

/** The owner of every container (SESSION-13). */
const containerOwner = -(1n << 63n)
/** The bits below the server's number. */
const counterMask = (1n << 56n) - 1n
/** Milliseconds, each with 65,536 ids: more than a server uses between two starts. */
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

  /** Whether an id is of this server's number. */
  isOwn(id: SessionId): boolean {
    return id >> 56n === this.next >> 56n
  }

  /**
   * Continues after an existing id. A later id with this server's number was generated on a lost disk, before the clock
   * was set back, and unknown ones may follow it.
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
