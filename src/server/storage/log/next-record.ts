/** Finds the next valid record in a log. It proves that a damaged one before it is not the end of the log. */
import { adler32 } from '../adler32.js'
import type { ReadFile } from '../disk.js'
import { endMark, frameSize } from './log-format.js'

/** Bytes that are looked at at a time. */
const windowSize = 1 << 20
const zeros = Buffer.alloc(windowSize)

/** Where the next whole record from an offset on starts, if there is one. */
export function nextRecord(file: ReadFile, size: number, from: number): number | undefined {
  const window = Buffer.allocUnsafeSlow(windowSize)
  for (let start = from; start + frameSize < size;) {
    const got = file.read(window, 0, windowSize, start)
    if (got < frameSize) return undefined
    // The zeros after the end of a log.
    const isEmpty = window.compare(zeros, 0, got, 0, got) === 0
    for (let at = 0; !isEmpty && at + 12 <= got; at++) {
      // Cheap signs first: the checksum's high half is zero, the length fits, the end mark is where it should be.
      if (window[at] !== 0 || window[at + 1] !== 0 || window[at + 2] !== 0 || window[at + 3] !== 0) continue
      const length = window.readInt32BE(at + 8)
      if (length < 32 || start + at + 12 + length >= size) continue
      if (isRecord(file, start + at, length, window.readUInt32BE(at + 4))) return start + at
    }
    // The first bytes of a record may be the last of this window.
    start += got - 11
  }
  return undefined
}

function isRecord(file: ReadFile, at: number, length: number, checksum: number): boolean {
  const mark = Buffer.alloc(1)
  if (file.read(mark, 0, 1, at + 12 + length) !== 1 || mark[0] !== endMark) return false
  const piece = Buffer.allocUnsafeSlow(Math.min(length, windowSize))
  let sum = 1
  for (let done = 0; done < length;) {
    const got = file.read(piece, 0, Math.min(piece.length, length - done), at + 12 + done)
    if (got === 0) return false
    sum = adler32(piece, 0, got, sum)
    done += got
  }
  return sum === checksum
}
