/** Copies bytes without making an object: a `subarray` costs more than the copy of a few dozen bytes. */

/** Bytes from which the system's copy is quicker. */
const many = 192

export function copyBytes(from: DataView, start: number, length: number, to: DataView, at: number): void {
  if (length >= many) {
    const bytes = new Uint8Array(from.buffer, from.byteOffset + start, length)
    new Uint8Array(to.buffer, to.byteOffset + at, length).set(bytes)
    return
  }
  let done = 0
  for (; done + 4 <= length; done += 4) to.setInt32(at + done, from.getInt32(start + done, true), true)
  for (; done < length; done++) to.setUint8(at + done, from.getUint8(start + done))
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}
