/**
 * Generates session ids (SESSION-11, SESSION-12, SESSION-13). The first id consists of one byte for the server's sid, five
 * bytes for the start time in milliseconds, and two zero bytes. Later ids count up from there.
 *
 * A server keeps the same generator when its role changes, because a new generator could repeat ids if the clock was set
 * back.
 */
import type { SessionId } from '../../../spec/vocabulary/index.js'

/** This `ephemeralOwner` marks a container znode, so no session may have it as its id (SESSION-13). */
const containerOwner = -(1n << 63n)
/** Selects the low 56 bits of a session id, which is everything except the byte that holds the server's sid. */
const counterMask = (1n << 56n) - 1n
/**
 * How many milliseconds' worth of ids `continueAfter` skips at least. Each millisecond has 65,536 ids, so this skips more ids than a
 * server uses between two starts.
 */
const minSkipMs = 1000n
/**
 * It skips up to this many more (4.7 hours), depending on the time of the start. The skip is not stored, so with a fixed
 * distance, the next start would find the same session, and repeat the ids of this one.
 */
const skipSpreadMs = 1n << 24n

export class SessionIds {
  private readonly sid: bigint
  private readonly skipMs: bigint
  private next: SessionId

  /**
   * @param sid the server's id, which becomes the top byte of each session id
   * @param now the time in milliseconds, which fills the next five bytes of the first session id
   */
  constructor(sid: number, now: number) {
    this.sid = BigInt(sid)
    const start = BigInt(Math.floor(now))
    this.skipMs = minSkipMs + (start % skipSpreadMs)
    this.next = this.firstAt(start)
  }

  generate(): SessionId {
    if (this.next === containerOwner) this.next++
    const id = this.next
    this.next = BigInt.asIntN(64, id + 1n)
    return id
  }

  /** The id that `generate` returns next. */
  get upcoming(): SessionId {
    return this.next
  }

  /** Whether the top byte of a session id is this server's sid, which means that this server issued the id. */
  isOwn(id: SessionId): boolean {
    return id >> 56n === this.next >> 56n
  }

  /**
   * Skips past an existing id that this generator would otherwise issue again. Such an id comes from an earlier run of this
   * server, whose disk has since been lost and whose clock has been set back. That run may have issued further ids, so the
   * generator skips an extra `skipMs`.
   */
  continueAfter(id: SessionId): void {
    if (!this.isOwn(id) || (id & counterMask) < (this.next & counterMask)) return
    this.next = this.firstAt(((id & counterMask) >> 16n) + this.skipMs)
  }

  /**
   * SESSION-12: builds the first session id for a given time, from the server's sid, the low five bytes of the time, and two
   * zero bytes.
   */
  private firstAt(milliseconds: bigint): SessionId {
    return BigInt.asIntN(64, (this.sid << 56n) | ((milliseconds << 16n) & counterMask))
  }
}
