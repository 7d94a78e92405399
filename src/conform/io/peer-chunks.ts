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
type MessageSplitter<T> = (bytes: Buffer) => Chunk<T> | undefined

function cutAll<T>(cut: MessageSplitter<T>): Cut<T> {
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
/** A snapshot has no length, but ends with this signature: a string with its 4-byte length (10, written as `\n`). */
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

/**
 * The size of the first packet; undefined while it is incomplete. A packet has a type (4 bytes), a zxid (8), data with its length
 * (4), and a count (4) of identities, each of two strings. A length or count of -1 means null.
 */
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
 * @param address replaces the sender's address in the initial message; undefined for the direction without that message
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
