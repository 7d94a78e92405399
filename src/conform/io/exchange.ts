/** Sends raw bytes to a server and splits its answer into frames, for tests of the wire protocol. */
import { createConnection } from 'node:net'

/** The answer of a server. */
export interface ReceivedFrames {
  /** Without their lengths. */
  readonly frames: readonly Buffer[]
  /** The bytes after the last complete frame. */
  readonly rest: Buffer
  /** Whether the server closed the connection. */
  readonly closed: boolean
}

interface ExchangeOptions {
  readonly then?: readonly Uint8Array[]
  readonly last?: Uint8Array | undefined
  readonly replyTimeout?: number
}

/**
 * Sends bytes, and waits for `wanted` frames, the end of the connection, or the timeout.
 * The bytes of `then` are sent when the server's first frame has arrived, and those of `last` when only one frame is missing.
 */
export async function exchange(
  { host = '127.0.0.1', port }: { readonly host?: string; readonly port: number },
  bytes: readonly Uint8Array[],
  wanted: number,
  { then = [], last, replyTimeout = 60_000 }: ExchangeOptions = {},
): Promise<ReceivedFrames> {
  const socket = createConnection({ port, host, noDelay: true })
  socket.on('error', () => {}) // only its end matters
  socket.write(Buffer.concat(bytes))
  let isLate = false
  let unsent = last
  const timer = setTimeout(() => {
    isLate = true
    socket.destroy()
  }, replyTimeout)
  let rest = Buffer.alloc(0)
  const frames: Buffer[] = []
  try {
    for await (const chunk of socket as AsyncIterable<Buffer>) {
      rest = Buffer.concat([rest, chunk])
      const isFirst = frames.length === 0
      // A negative length is read as a huge one, so its bytes stay in `rest`.
      while (rest.length >= 4 && rest.length >= 4 + rest.readUInt32BE(0)) {
        frames.push(rest.subarray(4, 4 + rest.readUInt32BE(0)))
        rest = rest.subarray(4 + rest.readUInt32BE(0))
      }
      if (isFirst && frames.length > 0 && then.length > 0) socket.write(Buffer.concat(then))
      if (frames.length >= wanted) return { frames, rest, closed: false }
      if (frames.length < wanted - 1 || unsent === undefined) continue
      socket.write(unsent)
      unsent = undefined
    }
  } catch {
    // Reset by the server: closed too.
  } finally {
    clearTimeout(timer)
    socket.destroy()
  }
  return { frames, rest, closed: !isLate }
}
