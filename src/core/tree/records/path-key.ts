/** A path as bytes of UTF-8, with its hash. One key is used for path after path. */
import { viewOf } from '../../../base/collections/copy-bytes.js'

/** Characters up to which a loop is quicker than the system's encoder. */
const short = 128

export class PathKey {
  private bytes = Buffer.alloc(3 * short + 4)
  words = viewOf(this.bytes)
  length = 0
  hash = 0
  /** A path is often looked up, and then added or deleted. */
  private path: string | undefined

  /** @param seed keeps clients from choosing paths with equal hashes */
  constructor(private readonly seed: number) {}

  set(path: string): this {
    if (path === this.path) return this
    this.path = path
    this.length = path.length <= short && this.writeAscii(path) ? path.length : this.write(path)
    const { words, length } = this
    words.setInt32(length, 0)
    let hash = this.seed ^ length
    for (let at = 0; at < length; at += 4) {
      hash = Math.imul(hash ^ words.getInt32(at, true), 0x9e37_79b1)
      hash = Math.imul(hash ^ (hash >>> 15), this.seed | 1) ^ (hash >>> 13)
    }
    hash = Math.imul(hash, 0x85eb_ca6b)
    this.hash = hash ^ (hash >>> 16)
    return this
  }

  /** Whether its bytes are at an offset. */
  isAt(other: DataView, start: number): boolean {
    const { words, length } = this
    let at = 0
    for (; at + 4 <= length; at += 4)
      if (words.getInt32(at, true) !== other.getInt32(start + at, true)) return false
    for (; at < length; at++) if (words.getUint8(at) !== other.getUint8(start + at)) return false
    return true
  }

  private writeAscii(path: string): boolean {
    const { bytes } = this
    for (let at = 0; at < path.length; at++) {
      const unit = path.charCodeAt(at)
      if (unit > 0x7f) return false
      bytes[at] = unit
    }
    return true
  }

  private write(path: string): number {
    if (3 * path.length + 4 > this.bytes.length) {
      this.bytes = Buffer.alloc(3 * path.length + 4)
      this.words = viewOf(this.bytes)
    }
    return this.bytes.write(path)
  }
}
