/** Random concurrent load on a real server, which records a trace. */
import { setTimeout as sleep } from 'node:timers/promises'
import * as fc from 'fast-check'
import type { Client } from '../../../src/client/recording-client.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { startServer } from '../../../src/server/io/server.js'
import { lineTracer } from '../../../src/server/trace/trace-codec.js'
import { parseRequest } from '../../../src/compare/scenario/scenario-command.js'
import { newFolder, removeFolder } from '../../support/folders.js'
import { request } from './commands.js'

/** Runs clients that send bursts of requests, and some of which reconnect. Returns the trace's lines. */
export async function traceOfLoad(seed: number, clients = 4, bursts = 8, burst = 20): Promise<string[]> {
  const dataDir = newFolder()
  const trace: string[] = []
  const server = await startServer({
    port: 0,
    dataDir,
    // With 3.9, a check outside a multi ends its connection.
    config: { extendedTypes: true, release: seed % 2 === 0 ? '3.8' : '3.9' },
    tracer: lineTracer('server', (line) => trace.push(line)),
  })
  try {
    await Promise.all(
      Array.from({ length: clients }, (_, at) => oneClient(server.port, seed * 100 + at, bursts, burst)),
    )
  } finally {
    await server.stop()
    removeFolder(dataDir)
  }
  return trace
}

async function oneClient(port: number, seed: number, bursts: number, burst: number): Promise<void> {
  const requests = await fc.sample(request, { numRuns: bursts * burst, seed })
  const chances = await fc.sample(fc.nat(9), { numRuns: bursts, seed })
  let client: Client | undefined
  for (const chance of chances) {
    if (client === undefined || client.isClosed) client = await connectClient({ port, timeOut: 8000 })
    const replies = requests
      .splice(0, burst)
      .map((text) => client!.request(parseRequest(text)).catch(() => undefined))
    if (chance < 2) {
      if (chance === 0) await replies[0]
      client.destroy() // in the middle of it all
      await client.closed
      client = await connectClient({ port, sessionId: client.sessionId, passwd: client.passwd })
    } else if (chance === 2) {
      void client.request({ op: 'closeSession' }).catch(() => undefined)
      void client
        .request({ op: 'create', path: '/late', data: null, acl: [], flags: 0 })
        .catch(() => undefined)
      await client.closed
    } else if (chance === 3) {
      // A session that moves while its requests are under way.
      client = await connectClient({ port, sessionId: client.sessionId, passwd: client.passwd })
    } else if (chance < 7) {
      await Promise.all(replies)
    } else {
      await sleep(1)
    }
  }
  await client?.request({ op: 'ping' }).catch(() => undefined)
}
