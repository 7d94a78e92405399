/** A proxy that alters a server's replies, which simulates a faulty server. */
import { createConnection, createServer, type AddressInfo } from 'node:net'

import { resetSocket } from '../../../src/base/io/reset-socket.js'
/**
 * A reply's frame without its length: xid, zxid, err, record. It is altered in place; `false` drops it, and `reset` resets the connection
 * instead.
 */
export type Alter = (reply: Buffer) => false | 'reset' | void

export interface AlteringProxy {
  readonly port: number
  close(): void
}

/** @param closes whether its clients' connections end when the server ends them */
export async function startAlteringProxy(
  target: number,
  alter: Alter,
  closes = true,
): Promise<AlteringProxy> {
  const server = createServer((client) => {
    const behind = createConnection({ port: target, host: '127.0.0.1' })
    client.pipe(behind)
    let rest = Buffer.alloc(0)
    let isGreeted = false
    behind.on('data', (bytes) => {
      rest = Buffer.concat([rest, bytes])
      while (rest.length >= 4 && rest.length >= 4 + rest.readInt32BE(0)) {
        const frame = Buffer.from(rest.subarray(0, 4 + rest.readInt32BE(0)))
        rest = rest.subarray(frame.length)
        const told = isGreeted ? alter(frame.subarray(4)) : undefined
        isGreeted = true
        if (told === undefined) client.write(frame)
        if (told === 'reset') resetSocket(client)
      }
    })
    if (closes) behind.on('close', () => client.end())
    client.on('close', () => behind.destroy())
    for (const socket of [client, behind]) socket.on('error', () => socket.destroy())
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return { port: (server.address() as AddressInfo).port, close: () => void server.close() }
}
