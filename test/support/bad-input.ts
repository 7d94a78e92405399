/** Helpers for tests of bad input: a server with a second client that must still be served, and hand-made frames. */
import type { ExecutionContext } from 'ava'
import type { StartOptions } from '../../src/server/io/server.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { JuteWriter } from '../../src/core/wire/index.js'
import type { LogLine } from './loggers.js'
import { create } from './requests.js'
import { serveFor } from './server.js'

export const moment = () => new Promise((resolve) => setTimeout(resolve, 1))

/** A test's server, and its log lines about clients. */
interface Scene {
  readonly port: number
  readonly core: Awaited<ReturnType<typeof serveFor>>['server']['core']
  readonly complaints: () => LogLine[]
}

/** Runs a test while a second client reads and writes all the time, and checks its answers. */
export async function withAnotherClient(
  t: ExecutionContext,
  action: (scene: Scene) => Promise<void>,
  options: Partial<StartOptions> = {},
): Promise<void> {
  const { server, port, lines } = await serveFor(t, options)
  const other = await connectClient({ port })
  await other.request(create('/other'))
  let isDone = false
  let versions = 0
  const serving = (async () => {
    while (!isDone) {
      const [written, read] = await Promise.all([
        other.request({
          op: 'setData',
          path: '/other',
          data: Buffer.from(String(versions)),
          version: versions,
        }),
        other.request({ op: 'getData', path: '/other', watch: false }),
      ])
      if (written.err !== 0 || read.err !== 0) throw new Error(`served ${written.err}, ${read.err}`)
      versions++
      await moment()
    }
  })()
  try {
    const complaints = () => lines.filter(({ level }) => level === 'warn' || level === 'error')
    await Promise.race([action({ port, core: server.core, complaints }), serving])
    const before = versions
    while (versions < before + 3) await Promise.race([moment(), serving])
  } finally {
    isDone = true
    await serving.catch(() => {})
  }
  t.false(other.isClosed, 'the other client is still connected')
}

/** A frame around bytes. */
export function framed(bytes: Uint8Array): Buffer {
  const writer = new JuteWriter()
  writer.buffer(bytes)
  return writer.take()
}

/** A frame of a request's header and the bytes of a record. */
export function asked(xid: number, type: number, record: Buffer = Buffer.alloc(0)): Buffer {
  const header = Buffer.alloc(8)
  header.writeInt32BE(xid, 0)
  header.writeInt32BE(type, 4)
  return framed(Buffer.concat([header, record]))
}

export const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex')

/** The only log line about clients. */
export function onlyLogLine(t: ExecutionContext, { complaints }: Scene, said: RegExp): void {
  const lines = complaints()
  t.is(lines.length, 1, JSON.stringify(lines))
  t.regex(lines[0]!.message, said)
  t.regex(String(lines[0]!.fields['peer']), /^127\.0\.0\.1:\d+$/)
}
