/** Splits the stream of an election connection into its initial message and notifications (ELECTION-71, ELECTION-72). */
import { FrameSplitter } from '../frames.js'
import { MarshallingError } from '../jute-reader.js'
import { type InitialMessage, readInitialMessage } from './initial-message.js'

/** The longest message, in bytes. */
export const maxMessageLength = 524_288

/** The messages of the stream in order. */
interface ElectionStreamListener {
  initial(message: InitialMessage): void
  /** A message's bytes, valid during the call. */
  message(bytes: Buffer): void
}

/** Splits the bytes of a connection. */
export class ElectionStream {
  private readonly frames = new FrameSplitter(maxMessageLength)
  private head: Buffer | undefined

  /** @param isAccepted whether the other server has opened the connection, and so sends an initial message */
  constructor(
    isAccepted: boolean,
    private readonly listener: ElectionStreamListener,
  ) {
    this.head = isAccepted ? Buffer.alloc(0) : undefined
  }

  /** @throws MarshallingError, FrameError for invalid bytes: the connection must be closed */
  push(chunk: Buffer): void {
    const rest = this.head === undefined ? chunk : this.takeInitial(Buffer.concat([this.head, chunk]))
    const { frames } = this
    frames.push(rest)
    while (frames.next()) {
      if (frames.start === frames.end)
        throw new MarshallingError(0, `a message of 1 to ${maxMessageLength} bytes`, '0')
      this.listener.message(frames.bytes.subarray(frames.start, frames.end))
    }
  }

  private takeInitial(bytes: Buffer): Buffer {
    const read = readInitialMessage(bytes)
    this.head = read === undefined ? bytes : undefined
    if (read === undefined) return Buffer.alloc(0)
    this.listener.initial(read.message)
    return bytes.subarray(read.length)
  }
}
