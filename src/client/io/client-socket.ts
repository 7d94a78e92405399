/** Connects a `Client` by TCP. */
import { createConnection } from 'node:net'
import { Client, type Hello } from '../recording-client.js'

/** The server's address, and the fields of the handshake. */
interface ConnectOptions extends Hello {
  readonly port: number
  readonly host?: string
  /** Sends the requests of one iteration of the event loop together. */
  readonly isBatching?: boolean
  /** @internal Sees all bytes after the handshake. If it refuses some, the connection is dropped instead. */
  readonly admits?: ((bytes: Uint8Array) => boolean) | undefined
}

/** Connects without a handshake. Rejects when nobody listens. */
export function openClient({
  port,
  host = '127.0.0.1',
  isBatching = false,
  admits,
}: ConnectOptions): Promise<Client> {
  return new Promise((resolve, reject) => {
    const socket = createConnection({ port, host, noDelay: true, allowHalfOpen: false })
    let failure: Error | undefined
    let hasGreeted = false
    const client = new Client({
      send: (bytes) => {
        if (hasGreeted && admits?.(bytes) === false) return void socket.destroy()
        hasGreeted = true
        if (isBatching && socket.writableCorked === 0) {
          socket.cork()
          process.nextTick(() => socket.uncork())
        }
        socket.write(bytes)
      },
      end: () => void socket.end(),
      close: () => {
        socket.uncork()
        socket.destroy()
      },
      pause: () => void socket.pause(),
      resume: () => void socket.resume(),
    })
    socket.on('connect', () => resolve(client))
    socket.on('data', (bytes: Buffer) => client.received(bytes))
    socket.on('error', (error) => {
      failure = error
      reject(error)
    })
    socket.on('close', () => client.ended(failure))
  })
}

/**
 * Opens a connection and shakes hands. The answer is `client.response`, a refusal (`timeOut` 0) too; rejects with
 * `ConnectionClosedError` when the server ends the connection without one.
 */
export async function connectClient(options: ConnectOptions): Promise<Client> {
  const client = await openClient(options)
  await client.greet(options)
  return client
}
