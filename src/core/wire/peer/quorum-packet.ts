/**
 * The packet of the quorum port: type, zxid, data and identities (BROADCAST-90, BROADCAST-91). It has no length: its end shows
 * when it is read.
 */
import type { Id, Zxid } from '../../../../spec/vocabulary/index.js'
import { viewOf } from '../../../base/collections/copy-bytes.js'
import { JuteReader, MarshallingError } from '../jute-reader.js'
import { JuteWriter } from '../jute-writer.js'
import { readId, writeId } from '../records.js'

/** The packets' numbers on the wire. */
export const PacketType = {
  REQUEST: 1,
  PROPOSAL: 2,
  ACK: 3,
  COMMIT: 4,
  PING: 5,
  REVALIDATE: 6,
  SYNC: 7,
  INFORM: 8,
  COMMITANDACTIVATE: 9,
  NEWLEADER: 10,
  FOLLOWERINFO: 11,
  UPTODATE: 12,
  DIFF: 13,
  TRUNC: 14,
  SNAP: 15,
  OBSERVERINFO: 16,
  LEADERINFO: 17,
  ACKEPOCH: 18,
  INFORMANDACTIVATE: 19,
} as const

export interface QuorumPacket {
  /** A number of {@link PacketType}, or an unknown one. */
  readonly type: number
  readonly zxid: Zxid
  readonly data: Buffer | null
  /** The identities that a request's client has proved. */
  readonly identities: readonly Id[]
}

/** Bytes of the shortest identity: two lengths. */
export const minIdentity = 8
/** Bytes of type, zxid and the data's length. */
const headSize = 16

const noBytes = Buffer.alloc(0)
const noWords = viewOf(noBytes)
const noIdentities: readonly Id[] = []

const writer = new JuteWriter()

/** A packet's bytes. `write` appends its data; none is written where it is left out. */
export function packetBytes(
  type: number,
  zxid: Zxid,
  write?: (data: JuteWriter) => void,
  identities: readonly Id[] = [],
): Buffer {
  writer.clear()
  writer.int(type)
  writer.long(zxid)
  if (write === undefined) writer.int(-1)
  else {
    const start = writer.beginFrame()
    write(writer)
    writer.endFrame(start)
  }
  // Apache omits an empty list.
  writer.int(identities.length === 0 ? -1 : identities.length)
  for (const id of identities) writeId(writer, id)
  return writer.takeShared()
}

/** Splits a stream into packets. */
export class QuorumPacketStream {
  /** The buffer that is being parsed, from `at` on. `later` has the chunks that were pushed since, which `join` appends. */
  private bytes: Buffer = noBytes
  private words = noWords
  private at = 0
  private later: Buffer[] = []
  /** The unread bytes in `bytes` and `later` together. */
  private size = 0
  /** The `size` below which the next packet can't be complete. It saves joining and parsing a long packet at each chunk. */
  private needed = headSize

  /** @param limit bytes that a packet's data may have, and bytes that its identities may have together */
  constructor(
    private readonly limit: number,
    private readonly maxIdentities = 1024,
  ) {}

  /** Adds bytes, which the caller must not change afterwards. */
  push(bytes: Buffer): void {
    if (bytes.length === 0) return
    this.later.push(bytes)
    this.size += bytes.length
  }

  /**
   * The next packet; undefined while it is incomplete. Its data is a view of the pushed bytes. @throws MarshallingError
   * for invalid bytes: the connection must be closed
   */
  next(): QuorumPacket | undefined {
    if (this.size < this.needed) return undefined
    this.join()
    const { bytes, words, at, size } = this
    const length = words.getInt32(at + 12)
    if (length < -1 || length > this.limit)
      throw new MarshallingError(12, `data of -1 to ${this.limit} bytes`, String(length))
    const end = headSize + Math.max(length, 0)
    if (size < end + 4) return this.wait(end + 4)
    const count = words.getInt32(at + end)
    if (count > this.maxIdentities)
      throw new MarshallingError(end, `at most ${this.maxIdentities} identities`, String(count))
    const identitiesEnd = this.endOfIdentities(end + 4, count)
    if (size < identitiesEnd) return this.wait(identitiesEnd)
    const identities = count > 0 ? readIdentities(bytes, at + end + 4, count) : noIdentities
    this.skip(identitiesEnd)
    return {
      type: words.getInt32(at),
      zxid: words.getBigInt64(at + 4),
      data: length < 0 ? null : bytes.subarray(at + headSize, at + end),
      identities,
    }
  }

  /** Whether `next` may find a packet. */
  get mayHavePacket(): boolean {
    return this.size >= this.needed
  }

  /** Bytes of an incomplete packet. */
  get incomplete(): number {
    return this.size
  }

  /** The bytes after the last packet, where a snapshot's stream begins. */
  takeRest(): Buffer {
    this.join()
    const rest = this.bytes.subarray(this.at)
    this.skip(rest.length)
    return rest
  }

  /** The end of the identities, or the size needed to parse further. Offsets count from the packet's start. */
  private endOfIdentities(start: number, count: number): number {
    let at = start
    // A scheme and an id, each with its length.
    for (let left = 2 * count; left > 0; left--) {
      if (this.size < at + 4) return at + 4
      const length = this.words.getInt32(this.at + at)
      const max = this.limit - (at + 4 - start)
      // An id may be null; a scheme may not.
      const min = left % 2 === 0 ? 0 : -1
      if (length < min || length > max)
        throw new MarshallingError(at, `a string of ${min} to ${max} bytes in the identities`, String(length))
      at += 4 + Math.max(length, 0)
      if (this.size < at) return at
    }
    return at
  }

  private wait(needed: number): undefined {
    this.needed = needed
    return undefined
  }

  private join(): void {
    const { later } = this
    if (later.length === 0) return
    const isOne = this.bytes === noBytes && later.length === 1
    this.bytes = isOne ? later[0]! : Buffer.concat([this.bytes.subarray(this.at), ...later])
    this.words = viewOf(this.bytes)
    this.at = 0
    this.later = []
  }

  private skip(count: number): void {
    this.at += count
    this.size -= count
    this.needed = headSize
    if (this.size > 0) return
    this.bytes = noBytes
    this.words = noWords
    this.at = 0
  }
}

function readIdentities(bytes: Buffer, start: number, count: number): Id[] {
  const reader = new JuteReader(bytes, start)
  const identities: Id[] = []
  while (identities.length < count) identities.push(readId(reader))
  return identities
}
