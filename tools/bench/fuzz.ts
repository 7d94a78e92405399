/**
 * Feeds mutated records and noise to the decoders. A decoder must return a value or throw a MarshallingError, within the
 * record's bounds (WIRE-11, WIRE-12, WIRE-16, WIRE-40 to WIRE-42).
 */
import { FrameError, FrameSplitter } from '../../src/core/wire/frames.js'
import { readConnectRequest, writeConnectRequest } from '../../src/core/wire/handshake.js'
import { JuteReader, MarshallingError } from '../../src/core/wire/jute-reader.js'
import { JuteWriter } from '../../src/core/wire/jute-writer.js'
import { readRequest, requestNames, writeRequest } from '../../src/core/wire/requests.js'
import { readTransaction, writeTransaction } from '../../src/core/wire/transactions.js'
import { Random } from '../../src/base/random/random.js'
import { seedRequests, seedTransactions } from './fuzz-seeds.js'

/** The counts of a run. */
export interface FuzzResult {
  /** Frames that were some value. */
  readonly decoded: number
  /** Frames that were refused by a MarshallingError or FrameError. */
  readonly refused: number
}

/** A decoder violated the contract. The message has the seed and the bytes to reproduce it. */
export class FuzzFailure extends Error {
  override readonly name = 'FuzzFailure'

  constructor(
    seed: number,
    index: number,
    decoder: string,
    bytes: Uint8Array,
    what: string,
    cause?: unknown,
  ) {
    super(
      `seed ${seed}, frame ${index}: ${decoder} of ${Buffer.from(bytes).toString('hex') || 'nothing'}: ${what}`,
      { cause },
    )
  }
}

/** A decoder with its encoder: two results are equal if their bytes are. */
interface Decoder {
  readonly name: string
  /** Decodes a record and encodes it again. */
  readonly echo: (reader: JuteReader) => Buffer
  readonly seeds: readonly Buffer[]
}

const writer = new JuteWriter()

function requestDecoders(): Decoder[] {
  return [...requestNames.values()].map((op) => ({
    name: op,
    seeds: seedRequests.filter((request) => request.op === op).map((request) => recordOf(request)),
    echo: (reader) => recordOf(readRequest(op, reader)),
  }))
}

/** A request's record, without length and header. */
function recordOf(request: (typeof seedRequests)[number]): Buffer {
  writeRequest(writer, 0, request)
  return writer.take().subarray(12)
}

function transactionBytes(transaction: (typeof seedTransactions)[number]): Buffer {
  writeTransaction(writer, transaction)
  return writer.take()
}

function handshakeBytes(request: ReturnType<typeof readConnectRequest>): Buffer {
  writeConnectRequest(writer, request)
  return writer.take().subarray(4)
}

const hello = {
  protocolVersion: 0,
  lastZxidSeen: 3n,
  timeOut: 4000,
  sessionId: 5n,
  passwd: Buffer.alloc(16, 7),
}

const decoders: readonly Decoder[] = [
  ...requestDecoders(),
  {
    name: 'transaction',
    seeds: seedTransactions.map(transactionBytes),
    echo: (reader) => transactionBytes(readTransaction(reader)),
  },
  {
    name: 'handshake',
    seeds: [handshakeBytes(hello), handshakeBytes({ ...hello, readOnly: true })],
    echo: (reader) => handshakeBytes(readConnectRequest(reader)),
  },
]

/** Foreign bytes around a record, to detect reads outside of it. */
const margin = 16

/** Decodes frames from a seed. `progress` is called every 50,000. @throws FuzzFailure at the first violation */
export function fuzz(seed: number, frames: number, progress?: (done: number) => void): FuzzResult {
  const random = new Random(seed)
  let decoded = 0
  let refused = 0
  for (let index = 0; index < frames; index++) {
    if (progress !== undefined && index > 0 && index % 50_000 === 0) progress(index)
    const decoder = decoders[random.below(decoders.length)]!
    // A record read as another operation's is a fine chunk of noise.
    const source = random.below(4) === 0 ? decoders[random.below(decoders.length)]! : decoder
    const bytes = mutate(source.seeds[random.below(source.seeds.length)]!, random)
    const fail = (what: string, cause?: unknown) =>
      new FuzzFailure(seed, index, decoder.name, bytes, what, cause)
    const among0 = read(decoder, bytes, 0x00, fail)
    const among1 = read(decoder, bytes, 0xff, fail)
    if (among0.found !== among1.found) throw fail(`read beyond the frame: ${among0.found}, ${among1.found}`)
    if (among0.isValue) decoded++
    else refused++
    if (index % 8 === 0) stream(bytes, random, fail)
  }
  return { decoded, refused }
}

type FailureFactory = (what: string, cause?: unknown) => FuzzFailure

function read(
  decoder: Decoder,
  bytes: Buffer,
  around: number,
  fail: FailureFactory,
): { isValue: boolean; found: string } {
  const memory = Buffer.alloc(bytes.length + 2 * margin, around)
  memory.set(bytes, margin)
  const reader = new JuteReader(memory, margin, margin + bytes.length)
  writer.clear()
  try {
    const echo = decoder.echo(reader)
    if (reader.offset > bytes.length) throw fail(`read ${reader.offset} of ${bytes.length} bytes`)
    // Replaced UTF-8 takes three bytes instead of one. Otherwise only vectors and null strings grow.
    if (echo.length > bytes.length * 3 + 64) throw fail(`became ${echo.length} bytes`)
    return { isValue: true, found: echo.toString('latin1') }
  } catch (error) {
    if (error instanceof FuzzFailure) throw error
    if (!(error instanceof MarshallingError)) throw fail(`threw ${String(error)}`, error)
    if (error.offset < 0 || error.offset > bytes.length) throw fail(`an error at byte ${error.offset}`)
    return { isValue: false, found: error.message }
  }
}

/** Sends the bytes as a stream of frames in chunks: complete frames come out, or the stream is rejected. */
function stream(bytes: Buffer, random: Random, fail: FailureFactory): void {
  const max = 200
  const splitter = new FrameSplitter(max)
  try {
    for (let at = 0; at < bytes.length;) {
      const size = 1 + random.below(40)
      const chunk = Buffer.from(bytes.subarray(at, at + size))
      at += size
      splitter.push(chunk)
      while (splitter.next()) {
        const { bytes: memory, start, end } = splitter
        if (start < 4 || end < start || end > memory.length || end - start > max)
          throw fail(`a frame from ${start} to ${end} of ${memory.length} bytes`)
      }
      if (splitter.buffered > bytes.length) throw fail(`kept ${splitter.buffered} bytes`)
    }
  } catch (error) {
    if (!(error instanceof FrameError)) throw error
  }
}

const lengths = [
  -1, -2, 0, 1, 0x7fff_ffff, -0x8000_0000, 0x7fff_fff0, 0x10_0000, 0x00ff_ffff, 0x4000_0000, 0x2000_0000,
]

/** A copy with a few things wrong; sometimes all, seldom none. */
function mutate(seed: Buffer, random: Random): Buffer {
  if (random.below(16) === 0) return noise(random.below(64), random)
  let bytes = Buffer.from(seed)
  for (let changes = random.below(4); changes > 0; changes--) bytes = change(bytes, random)
  return bytes
}

function noise(length: number, random: Random): Buffer<ArrayBuffer> {
  const bytes = Buffer.alloc(length)
  for (let i = 0; i < length; i++) bytes[i] = random.below(256)
  return bytes
}

function change(bytes: Buffer<ArrayBuffer>, random: Random): Buffer<ArrayBuffer> {
  const at = random.below(bytes.length + 1)
  switch (random.below(6)) {
    // Cut.
    case 0:
      return bytes.subarray(0, at)
    // Another byte.
    case 1:
      if (at < bytes.length) bytes[at] = random.below(256)
      return bytes
    // A bit.
    case 2:
      if (at < bytes.length) bytes[at] = (bytes[at] as number) ^ (1 << random.below(8))
      return bytes
    // A length, or another int, that is none.
    case 3:
      if (at + 4 <= bytes.length) bytes.writeInt32BE(lengths[random.below(lengths.length)]!, at)
      return bytes
    // Inserted bytes.
    case 4:
      return Buffer.concat([bytes.subarray(0, at), noise(1 + random.below(6), random), bytes.subarray(at)])
    // A chunk twice.
    default: {
      const end = Math.min(bytes.length, at + random.below(24))
      return Buffer.concat([bytes.subarray(0, end), bytes.subarray(at)])
    }
  }
}
