/** The bytes of a load. Frames are created once and only get new numbers, so that the generator uses little time. */
import type { Request } from '../../spec/vocabulary/index.js'
import { JuteWriter, writeRequest } from '../../src/core/wire/index.js'
import { dataSize, type LoadRequest, root } from './loads.js'

const open = [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]
const digits = 10
const deletesPerMulti = 200

/** The path for getData, exists and setData; the bench creates it. */
export const target = `${root}/node`

/** A znode that only clients with these digest credentials may read. */
export const protectedTarget = `${root}/protected`
export const credentials = Buffer.from('bench:secret')

const createdPath = (name: string, xid: number): string =>
  `${root}/${name}-${String(xid).padStart(digits, '0')}`

/** The repeated request of a load. */
export function requestOf(kind: LoadRequest, name: string): Request {
  const data = Buffer.alloc(dataSize, 'x')
  switch (kind) {
    case 'getData':
    case 'mixed':
      return { op: 'getData', path: target, watch: false }
    case 'getProtected':
      return { op: 'getData', path: protectedTarget, watch: false }
    case 'exists':
      return { op: kind, path: target, watch: false }
    case 'setData':
      return { op: kind, path: target, data, version: -1 }
    case 'create':
      return { op: kind, path: createdPath(name, 0), data, acl: open, flags: 0 }
  }
}

/**
 * A connection's outgoing frames, in a ring with one slot for each outstanding request. A slot is reused only after its request
 * was answered, so its bytes have been sent.
 */
export class Traffic {
  private readonly ring: Buffer
  /** The start of each slot, and the end of the last one. */
  private readonly starts: number[] = [0]
  /** The position of the digits in a create's path within a frame; 0 for other requests. */
  private readonly counter: number
  /** Requests sent; the last one's xid. */
  sent = 0

  constructor(
    kind: LoadRequest,
    private readonly name: string,
    private readonly slots: number,
  ) {
    const request = requestOf(kind, name)
    const [frame, other] = [
      frameOf(request),
      kind === 'mixed' ? frameOf(requestOf('setData', name)) : undefined,
    ]
    const frames = Array.from({ length: slots }, (_, slot) =>
      other !== undefined && slot % 10 === 0 && slot < 30 ? other : frame,
    )
    for (const { length } of frames) this.starts.push(this.starts.at(-1)! + length)
    this.ring = Buffer.concat(frames)
    this.counter = request.op === 'create' ? 16 + request.path.length - digits : 0
  }

  /** The slot of the request with an xid. */
  slotOf(xid: number): number {
    return (xid - 1) % this.slots
  }

  /** Creates the next `count` requests (at most the number of free slots) and passes on their bytes. */
  next(count: number, write: (bytes: Buffer) => void): void {
    const first = this.slotOf(this.sent + 1)
    for (let i = 0; i < count; i++) this.number(++this.sent)
    const before = Math.min(count, this.slots - first)
    write(this.ring.subarray(this.starts[first], this.starts[first + before]))
    if (count > before) write(this.ring.subarray(0, this.starts[count - before]))
  }

  /** The requests that delete all znodes that this traffic has created. */
  *deletions(): Generator<Request> {
    if (this.counter === 0) return
    for (let done = 0; done < this.sent; done += deletesPerMulti) {
      const length = Math.min(deletesPerMulti, this.sent - done)
      const paths = Array.from({ length }, (_, at) => createdPath(this.name, done + at + 1))
      yield { op: 'multi', ops: paths.map((path) => ({ op: 'delete', path, version: -1 })) }
    }
  }

  private number(xid: number): void {
    const at = this.starts[this.slotOf(xid)]!
    const { ring } = this
    ring.writeInt32BE(xid, at + 4)
    if (this.counter === 0) return
    let rest = xid
    for (let digit = digits - 1; digit >= 0; digit--) {
      const next = (rest / 10) | 0
      ring[at + this.counter + digit] = 48 + rest - next * 10
      rest = next
    }
  }
}

function frameOf(request: Request): Buffer {
  const writer = new JuteWriter()
  writeRequest(writer, 0, request)
  return Buffer.from(writer.take())
}
