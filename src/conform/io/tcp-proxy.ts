/** The transparent TCP proxy of `zoospec proxy`: forwards bytes unchanged, and reports them to an observer. */
import { createConnection, createServer, type AddressInfo, type Socket } from 'node:net'
import { listen } from '../../base/io/listening.js'

export interface ProxyObserver {
  /** Bytes that were passed on. */
  passed(connection: number, from: 'client' | 'server', bytes: Buffer): void
  closed(connection: number): void
  /** The server can't be reached: the client is closed. */
  unreached(error: Error): void
}

interface TcpProxy {
  readonly port: number
  close(): Promise<void>
}

/** Rejects if it can't listen on the port. */
export async function startTcpProxy(
  at: { readonly host: string; readonly port: number },
  target: { readonly host: string; readonly port: number },
  observer: ProxyObserver,
): Promise<TcpProxy> {
  const sockets = new Set<Socket>()
  let connections = 0
  // A client may half-close after a four-letter word, and still read the answer.
  const server = createServer({ noDelay: true, allowHalfOpen: true }, (client) => {
    const connection = ++connections
    const behind = createConnection({ ...target, noDelay: true })
    const unreached = (error: Error) => observer.unreached(error)
    behind.once('error', unreached)
    behind.once('connect', () => behind.off('error', unreached))
    carry(client, behind, (bytes) => observer.passed(connection, 'client', bytes))
    carry(behind, client, (bytes) => observer.passed(connection, 'server', bytes))
    for (const socket of [client, behind]) {
      sockets.add(socket)
      socket.on('close', () => sockets.delete(socket))
    }
    client.on('close', () => observer.closed(connection))
  })
  await listen(server, at)
  return {
    port: (server.address() as AddressInfo).port,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        for (const socket of sockets) socket.destroy()
      }),
  }
}

/** Copies one direction. A slow reader only slows down its sender. */
function carry(from: Socket, to: Socket, passed: (bytes: Buffer) => void): void {
  from.on('data', (bytes: Buffer) => {
    if (!to.write(bytes)) {
      from.pause()
      to.once('drain', () => from.resume())
    }
    passed(bytes)
  })
  from.on('end', () => to.end())
  from.on('error', () => {}) // the other side only needs to know that it has ended
  from.on('close', () => to.destroySoon())
}
