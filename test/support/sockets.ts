/** Ports of a test's own servers. */
import { once } from 'node:events'
import { type AddressInfo, createConnection, type Server, type Socket } from 'node:net'
import type { ExecutionContext } from 'ava'

/** Listens on a free port of 127.0.0.1, and returns that port. */
export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return (server.address() as AddressInfo).port
}

/** Like {@link listen}, and closes the server after the test. */
export function listenFor(t: ExecutionContext, server: Server): Promise<number> {
  t.teardown(() => server.close())
  return listen(server)
}

/** Rejects if the port refuses. */
export async function connectTo(port: number, host = '127.0.0.1'): Promise<Socket> {
  const socket = createConnection({ port, host })
  await once(socket, 'connect')
  return socket
}

/** Whether a port accepts a connection. */
export async function isReached(port: number, host?: string): Promise<boolean> {
  const socket = await connectTo(port, host).catch(() => undefined)
  socket?.destroy()
  return socket !== undefined
}
