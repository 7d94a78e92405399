/** Message framing for `peer-proxies.ts`: splits the byte streams between servers into quorum packets and election notifications. */
import {
  readInitialMessage,
  initialMessageBytes,
  type HostPort,
} from '../../core/wire/peer/initial-message.js'
import { type Notification, readNotification } from '../../core/wire/peer/notification.js'
import { PacketType, type QuorumPacket, QuorumPacketStream } from '../../core/wire/peer/quorum-packet.js'

/** A message and its bytes. */
export interface Chunk<T> {
  readonly what: T
  readonly bytes: Buffer
}

/** The complete messages at the start of some bytes, and the rest. */
export type Cut<T> = (bytes: Buffer) => { readonly chunks: readonly Chunk<T>[]; readonly rest: Buffer }

/** The first message of some bytes; undefined while it is incomplete. */
type CutOne<T> = (bytes: Buffer) => Chunk<T> | undefined

function cutAll<T>(cut: CutOne<T>): Cut<T> {
  return (bytes) => {
    const chunks: Chunk<T>[] = []
    let rest = bytes
    for (let chunk = cut(rest); chunk !== undefined; chunk = cut(rest)) {
      chunks.push(chunk)
      rest = rest.subarray(chunk.bytes.length)
    }
    return { chunks, rest }
  }
}

const packetLimit = 1 << 28
/** The end of a snapshot's stream, with its length. */
const snapshotEnd = Buffer.from('\0\0\0\nBenWasHere')

/** Splits the traffic of the quorum port. SNAP includes its snapshot. */
export const cutPackets: () => Cut<QuorumPacket> = () =>
  cutAll((bytes) => {
    const length = packetLength(bytes)
    if (length === undefined) return undefined
    const stream = new QuorumPacketStream(packetLimit)
    stream.push(Buffer.from(bytes.subarray(0, length)))
    const what = stream.next()!
    if (what.type !== PacketType.SNAP) return { what, bytes: bytes.subarray(0, length) }
    const end = bytes.indexOf(snapshotEnd, length)
    return end === -1 ? undefined : { what, bytes: bytes.subarray(0, end + snapshotEnd.length) }
  })

/** Type, zxid, data, and the sender's identities as pairs of strings. */
function packetLength(bytes: Buffer): number | undefined {
  if (bytes.length < 20) return undefined
  let at = 16 + Math.max(0, bytes.readInt32BE(12))
  if (bytes.length < at + 4) return undefined
  let texts = 2 * Math.max(0, bytes.readInt32BE(at))
  for (at += 4; texts > 0; texts--) {
    if (bytes.length < at + 4) return undefined
    at += 4 + Math.max(0, bytes.readInt32BE(at))
  }
  return bytes.length < at ? undefined : at
}

/** A notification, or the initial message of a connection. */
export type ElectionChunk = Notification | 'hello'

/**
 * Notifications, each with its length before it.
 * @param address where the server that has opened the connection is to be called back; undefined for the other direction
 */
export function cutNotifications(address: HostPort | undefined): Cut<ElectionChunk> {
  const cut = cutAll<ElectionChunk>((bytes) => {
    if (bytes.length < 4) return undefined
    const end = 4 + bytes.readInt32BE(0)
    if (bytes.length < end) return undefined
    return { what: readNotification(bytes.subarray(4, end)), bytes: bytes.subarray(0, end) }
  })
  if (address === undefined) return cut
  let isFirst = true
  return (bytes) => {
    if (!isFirst) return cut(bytes)
    const read = readInitialMessage(bytes)
    if (read === undefined) return { chunks: [], rest: bytes }
    isFirst = false
    const first = initialMessageBytes({ sid: read.message.sid, addresses: [address] })
    const { chunks, rest } = cut(bytes.subarray(read.length))
    return { chunks: [{ what: 'hello', bytes: first }, ...chunks], rest }
  }
}
