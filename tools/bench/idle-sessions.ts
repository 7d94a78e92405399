/** Opens idle sessions with watches, a few at a time, and keeps them. */
import { connectClient } from '../../src/client/io/client-socket.js'
import type { Client } from '../../src/client/recording-client.js'
import { root } from './loads.js'
import type { Order } from './messages.js'

/** Connections that are opened at the same time: fewer than a server's backlog. */
const atOnce = 32
const kept: Client[] = []

/** Resolves when every session is open and every watch is set. Each session watches its own paths. */
export async function idleSessions(order: Extract<Order, { type: 'idle' }>): Promise<void> {
  let next = 0
  await Promise.all(
    Array.from({ length: atOnce }, async () => {
      for (;;) {
        const index = next++
        if (index >= order.sessions) return
        const client = await connectClient({ port: order.port, timeOut: 300_000 })
        kept.push(client)
        await Promise.all(
          Array.from({ length: order.watchesEach }, (_, watch) => {
            const path = `${root}/watched-${(index * order.watchesEach + watch) % order.sessions}`
            return client.request({ op: 'exists', path, watch: true })
          }),
        )
        client.events.length = 0
      }
    }),
  )
}
