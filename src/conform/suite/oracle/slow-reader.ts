/** WIRE-86: a back pressure test for `run-steps.ts`. A client reads its replies slowly for longer than its timeout, and must keep its session. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import type { CaseClient } from '../case-client.js'
import type { CaseClientsOptions } from '../case-clients.js'
import { SkippedCase } from '../scripted-cases.js'
import { DeviationError } from './deviation.js'
import { isExpired } from './ended-sessions.js'

/** The replies have 16 MB in all. That is more than the buffers of two sockets hold, and little for a server. */
export const slowDataLength = 64_000
const data = Buffer.alloc(slowDataLength)
const replies = 250
/** How often the client reads while it is slow. Each time it takes about one reply. */
const slowReads = 40

/** Reads slowly for `ms`, and then the rest at full speed. The client pings meanwhile, like every client of a case. */
export async function readSlowly(
  path: string,
  reader: CaseClient,
  ms: number,
  options: CaseClientsOptions,
): Promise<void> {
  const filled = await reader.askAside({ op: 'setData', path, data, version: -1 })
  if (filled?.err !== ErrorCode.Ok)
    throw new SkippedCase(`the server does not accept ${data.length} bytes of data`)
  const request = { op: 'getData', path, watch: false } as const
  const pending = Array.from({ length: replies }, () => reader.requestAside(request))
  await throttle(reader, ms)
  for (const reply of pending) await reader.answer({ xid: 0, request, reply })
  await reader.receiveAll()
  if (!reader.client.isClosed) return
  // SERVICE-16: a server may close the connection, as long as the session lives.
  reader.isIgnored = true
  if (!(await isExpired(reader, options))) return
  throw new DeviationError(
    'WIRE-86',
    'slow-reader-expired',
    `the session of ${reader.name} expired while it was reading ${replies} replies slowly, though it pings several times a second`,
    ['the session lives as long as its client pings and reads'],
    'a client that reads slowly loses its session',
  )
}

async function throttle({ client }: CaseClient, ms: number): Promise<void> {
  const { onFrame } = client
  client.onFrame = (frame, event) => {
    onFrame?.(frame, event)
    client.stopReading()
  }
  for (let read = 0; read < slowReads && !client.isClosed; read++) {
    await sleep(ms / slowReads)
    client.startReading()
  }
  client.onFrame = onFrame
}
