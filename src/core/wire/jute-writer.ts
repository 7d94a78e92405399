/** Writes jute records into one growing buffer (WIRE-10). */
import { copyBytes, copyRange, viewOf } from '../../base/collections/copy-bytes.js'

/** A buffer with a position. `take` or `view` returns its content, and `clear` starts over in the same memory. */
export class JuteWriter {
  private bytes: Buffer
  /** The same memory: a DataView writes 64-bit numbers without making small ones of them first. */
  private words: DataView
  /** The offset of the next byte. */
  position = 0

  /** @param size bytes to begin with; it doubles as needed */
  constructor(size = 1024) {
    this.bytes = Buffer.allocUnsafeSlow(size)
    this.words = viewOf(this.bytes)
  }

  /** Makes room for `count` more bytes and returns where they start. */
  private reserve(count: number): number {
    const at = this.position
    const end = at + count
    if (end > this.bytes.length) {
      const larger = Buffer.allocUnsafeSlow(Math.max(end, this.bytes.length * 2))
      copyRange(this.bytes, 0, at, larger, 0)
      this.bytes = larger
      this.words = viewOf(larger)
    }
    this.position = end
    return at
  }

  int(value: number): void {
    const at = this.reserve(4)
    this.words.setInt32(at, value)
  }

  long(value: bigint): void {
    const at = this.reserve(8)
    this.words.setBigInt64(at, value)
  }

  /** A long from a number that it holds exactly, such as a time in milliseconds. */
  longFromNumber(value: number): void {
    const at = this.reserve(8)
    const high = Math.floor(value / 0x1_0000_0000)
    this.words.setInt32(at, high)
    this.words.setUint32(at + 4, value - high * 0x1_0000_0000)
  }

  bool(value: boolean): void {
    const at = this.reserve(1)
    this.bytes[at] = value ? 1 : 0
  }

  byte(value: number): void {
    const at = this.reserve(1)
    this.bytes[at] = value
  }

  /**
   * A string, or null as length -1. Lone surrogates become `?` in UTF-8. Apache writes each surrogate in three bytes,
   * which it can't read back; it can read these.
   */
  string(value: string | null): void {
    if (value === null) {
      this.int(-1)
      return
    }
    // At most three bytes a UTF-16 unit.
    const max = value.length * 3
    const at = this.reserve(4 + max)
    if (value.length <= shortString && this.ascii(value, at + 4)) {
      this.words.setInt32(at, value.length)
      this.position = at + 4 + value.length
      return
    }
    const written = this.bytes.write(value, at + 4, max, 'utf8')
    if (written !== value.length && !value.isWellFormed()) {
      this.position = at
      this.string(value.replace(loneSurrogate, '?'))
      return
    }
    this.words.setInt32(at, written)
    this.position = at + 4 + written
  }

  /** Writes a string of ASCII; false at the first character that isn't. Of a short one, quicker than a call of the system's. */
  private ascii(value: string, at: number): boolean {
    const { bytes } = this
    for (let i = 0; i < value.length; i++) {
      const unit = value.charCodeAt(i)
      if (unit > 0x7f) return false
      bytes[at + i] = unit
    }
    return true
  }

  /** Bytes, or null as length -1. */
  buffer(value: Uint8Array | null): void {
    if (value === null) {
      this.int(-1)
      return
    }
    const at = this.reserve(4 + value.length)
    this.words.setInt32(at, value.length)
    this.bytes.set(value, at + 4)
  }

  /** A part of other bytes, without a length before it. */
  copy(from: DataView, start: number, length: number): void {
    const at = this.reserve(length)
    copyBytes(from, start, length, this.words, at)
  }

  /** Bytes without a length before them. */
  raw(value: Uint8Array): void {
    const at = this.reserve(value.length)
    this.bytes.set(value, at)
  }

  /** A vector, or null as length -1. */
  vector<T>(elements: readonly T[] | null, element: (writer: JuteWriter, value: T) => void): void {
    if (elements === null) {
      this.int(-1)
      return
    }
    this.int(elements.length)
    for (const value of elements) element(this, value)
  }

  /** Starts a frame with room for its length. @returns the argument for {@link endFrame} */
  beginFrame(): number {
    return this.reserve(4)
  }

  /** Ends a frame: fills in its length. */
  endFrame(start: number): void {
    this.words.setInt32(start, this.position - start - 4)
  }

  /** The writer's memory, with the content at its beginning. The next write may replace it. */
  get memory(): DataView {
    return this.words
  }

  /** The content as a view, which the next write or `clear` may change. */
  view(): Buffer {
    return this.bytes.subarray(0, this.position)
  }

  /** A copy of the content. Clears the writer. */
  take(): Buffer {
    const copy = Buffer.allocUnsafeSlow(this.position)
    copyRange(this.bytes, 0, this.position, copy, 0)
    this.position = 0
    return copy
  }

  /** The same for bytes that are soon dropped: short ones share their memory, which is far quicker. */
  takeShared(): Buffer {
    const { bytes, position } = this
    const copy = Buffer.allocUnsafe(position)
    copyRange(bytes, 0, position, copy, 0)
    this.position = 0
    return copy
  }

  clear(): void {
    this.position = 0
  }
}

/** Characters up to which a string counts as short. */
const shortString = 64
const loneSurrogate = /[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g
