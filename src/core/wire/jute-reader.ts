/**
 * Reads jute, ZooKeeper's big-endian serialization. It checks every length against the bytes that exist (WIRE-10, WIRE-11,
 * WIRE-12).
 */
import { copyRange, outsideHeap } from '../../base/collections/copy-bytes.js'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { viewOf } from '../../base/collections/copy-bytes.js'
import { isLong } from '../tree/znode.js'

/** A cursor over bytes. One may be reused for frame after frame with {@link JuteReader.reset}. */
export class JuteReader {
  private bytes: Buffer
  private at: number
  private end: number
  private start: number
  /** The same memory, created for the first long: a DataView reads one without intermediate values. */
  private words: DataView | undefined
  /** The offset of the first null path since the last {@link reset}; -1 if there was none. */
  nullPathAt = -1

  constructor(bytes: Buffer, start = 0, end = bytes.length) {
    this.bytes = bytes
    this.start = start
    this.at = start
    this.end = end
  }

  /** Starts over on other bytes. */
  reset(bytes: Buffer, start: number, end: number): this {
    if (bytes !== this.bytes) this.words = undefined
    this.bytes = bytes
    this.start = start
    this.at = start
    this.end = end
    this.nullPathAt = -1
    return this
  }

  /** Bytes read so far. */
  get offset(): number {
    return this.at - this.start
  }

  /** Bytes left. */
  get remaining(): number {
    return this.end - this.at
  }

  /** Reads again from an earlier `offset` on. */
  goBackTo(offset: number): this {
    this.at = this.start + offset
    return this
  }

  /** A copy of the remaining bytes, which can still be read. */
  copyRest(): Buffer {
    return Buffer.from(this.bytes.subarray(this.at, this.end))
  }

  /** An error at the current byte. */
  error(expected: string, found: string, at = this.at): MarshallingError {
    return new MarshallingError(at - this.start, expected, found)
  }

  /** Consumes `count` bytes, and returns the position of the first. */
  private need(count: number, what: string): number {
    const at = this.at
    if (count > this.end - at) throw this.error(`${what} of ${count} bytes`, `${this.end - at} bytes left`)
    this.at = at + count
    return at
  }

  int(): number {
    return this.bytes.readInt32BE(this.need(4, 'an int'))
  }

  long(): bigint {
    const at = this.need(8, 'a long')
    return this.memory.getBigInt64(at)
  }

  /** All bytes of the buffer that is read. */
  get memory(): DataView {
    return (this.words ??= viewOf(this.bytes))
  }

  /** A long that counts milliseconds: exact up to 2^53. */
  time(): number {
    const at = this.need(8, 'a long')
    return this.bytes.readInt32BE(at) * 0x1_0000_0000 + this.bytes.readUInt32BE(at + 4)
  }

  /** Skips these bytes if they are next. @returns whether it did */
  skip(expected: Uint8Array): boolean {
    const { bytes, at } = this
    if (expected.length > this.end - at) return false
    for (let i = 0; i < expected.length; i++) if (bytes[at + i] !== expected[i]) return false
    this.at = at + expected.length
    return true
  }

  /** Any byte but 0 is true, as Java reads it. */
  bool(): boolean {
    return this.bytes[this.need(1, 'a boolean')] !== 0
  }

  /** A single byte, for framing that is not jute's. */
  byte(): number {
    return this.bytes[this.need(1, 'a byte')] as number
  }

  /** The length of a string or buffer: -1 for null. Other negative ones, and more than `max`, are errors. */
  private length(what: string, max: number): number {
    const length = this.int()
    if (length < -1 || length > max) {
      throw this.error(`the length of ${what}, -1 to ${max}`, String(length), this.at - 4)
    }
    return length
  }

  /** A string; null when its length is -1. Bytes that aren't UTF-8 become U+FFFD, as in Java. */
  nullableString(): string | null {
    const length = this.length('a string', this.end - this.at - 4)
    if (length < 0) return null
    const at = this.need(length, 'a string')
    return this.bytes.toString('utf8', at, at + length)
  }

  /** A string that may not be null. */
  string(): string {
    const value = this.nullableString()
    if (value === null) throw this.error('a string', 'null', this.at - 4)
    return value
  }

  /** A path. A null one reads as empty and is remembered until the record is complete. */
  path(): string {
    const value = this.nullableString()
    if (value === null && this.nullPathAt < 0) this.nullPathAt = this.at - 4 - this.start
    return value ?? ''
  }

  /** A copy of a buffer's bytes, which the caller may keep; null when its length is -1. */
  buffer(): Buffer | null {
    return this.copyOfBuffer(false)
  }

  /**
   * Like {@link buffer}, for a znode's data. The tree copies short data again, so that copy can come from Node's fast shared
   * pool.
   */
  data(): Buffer | null {
    return this.copyOfBuffer(true)
  }

  private copyOfBuffer(mayShare: boolean): Buffer | null {
    const length = this.length('a buffer', this.end - this.at - 4)
    if (length < 0) return null
    const at = this.need(length, 'a buffer')
    const isShared = mayShare && !isLong(length)
    // Applications pass the copy to Node's native functions.
    const copy = isShared ? Buffer.allocUnsafe(length) : outsideHeap(Buffer.allocUnsafeSlow(length))
    copyRange(this.bytes, at, length, copy, 0)
    return copy
  }

  /**
   * A vector; null for a count of -1, and empty for other negative ones. `min` is the minimal size of an element, so
   * that an impossible count is rejected before any allocation.
   */
  vector<T>(min: number, element: (reader: JuteReader) => T): T[] | null {
    const count = this.int()
    if (count === -1) return null
    const max = Math.floor((this.end - this.at) / min)
    if (count > max) throw this.error(`the count of a vector, at most ${max}`, String(count), this.at - 4)
    const elements: T[] = []
    for (let i = 0; i < count; i++) elements.push(element(this))
    return elements
  }
}

// Thrown for bytes that violate the protocol.

/** Says what was found, what was expected, and the offset in the record. */
export class MarshallingError extends Error {
  override readonly name: string = 'MarshallingError'
  readonly code = ErrorCode.MarshallingError

  constructor(
    readonly offset: number,
    readonly expected: string,
    readonly found: string,
  ) {
    super(`at byte ${offset}: expected ${expected}, found ${found}`)
  }
}

/** A valid request whose path is null. Its result depends on the operation (WIRE-45). */
export class NullPathError extends MarshallingError {
  override readonly name = 'NullPathError'

  constructor(offset: number) {
    super(offset, 'a path', 'null')
  }
}
