/**
 * Sends frames in TLS records of their own (TLS-15). Some clients wait for their socket before each frame. They miss a frame that came
 * in one record with another, until further bytes arrive.
 */
import type { Socket } from 'node:net'

/** Above this number, all frames but the last share records, because each record costs a system call. The last one keeps the socket readable. */
const maxAlone = 4

/** Makes each write a record. Node would join those that wait. */
export function separateWrites(socket: Socket): void {
  Object.assign(socket, { _writev: undefined })
}

/** @param bytes whole frames, or the answer to a four-letter word, whose letters would be a length beyond its end */
export function writeFrames(socket: Socket, bytes: Uint8Array): void {
  const ends = endsOf(bytes)
  const separate = ends.length > maxAlone ? ends.slice(-2) : ends
  let start = 0
  for (const end of separate) {
    socket.write(bytes.subarray(start, end))
    start = end
  }
}

/** Where the frames end. */
function endsOf(bytes: Uint8Array): readonly number[] {
  const { buffer, byteOffset, length } = bytes
  const view = new DataView(buffer, byteOffset, length)
  const ends: number[] = []
  let end = 0
  while (end + 4 <= length) {
    end += 4 + view.getUint32(end)
    if (end < length) ends.push(end)
  }
  ends.push(length)
  return ends
}
