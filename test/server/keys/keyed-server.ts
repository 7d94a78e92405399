/** A server with given lines of `zoo.cfg`, for tests of keys. */
import { readdirSync } from 'node:fs'
import { createConnection } from 'node:net'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { openAcl, type Acl, type Request } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { startServer } from '../../../src/server/io/server.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import type { RunningServer } from '../../../src/server/server.js'
import { temporaryFolder } from '../../support/folders.js'
import { type LogLine, logLinesTo } from '../../support/loggers.js'
import { withSlashes } from '../../support/with-slashes.js'

export interface StartedServer {
  readonly server: RunningServer
  readonly dataDir: string
  readonly version: string
  readonly lines: readonly LogLine[]
  readonly client: Client
}

export const configOf = (lines: readonly string[]) =>
  readConfig(withSlashes(lines.join('\n')), 'zoo.cfg').config

/** A server that read these lines, on a free port of 127.0.0.1, and a client of it. */
export async function run(
  t: ExecutionContext,
  lines: readonly string[],
  dataDir = temporaryFolder(t),
): Promise<StartedServer> {
  const logged: LogLine[] = []
  const logger = logLinesTo(logged)
  const config = configOf([`dataDir=${dataDir}`, 'preAllocSize=64', ...lines])
  const server = await startServer({ config, dataDir, port: 0, host: '127.0.0.1', logger })
  t.teardown(() => server.kill())
  const client = await connectClient({ port: server.port, timeOut: 30_000 })
  return { server, dataDir, version: join(dataDir, 'version-2'), lines: logged, client }
}

export const create = (
  path: string,
  flags = 0,
  acl: readonly Acl[] = openAcl,
  data = Buffer.alloc(1000),
): Request => ({
  op: 'create',
  path,
  data,
  acl,
  flags,
})

export async function errOf(client: Client, request: Request, xid?: number): Promise<number> {
  return (await client.request(request, xid)).err
}

export async function fill({ client }: StartedServer, count: number): Promise<void> {
  for (let at = 0; at < count; at++) await client.request(create(`/fill-${at}-${client.sessionId}`))
}

export const named = (dir: string, start: string): string[] =>
  readdirSync(dir).filter((name) => name.startsWith(start))

/** The answer to some bytes, once the server has closed the connection. */
export function say(port: number, bytes: string | Buffer): Promise<string> {
  return new Promise((resolve) => {
    const socket = createConnection({ port, host: '127.0.0.1' })
    let heard = ''
    socket.write(bytes)
    socket.on('data', (chunk) => (heard += chunk.toString('latin1')))
    socket.on('error', () => {})
    socket.on('close', () => resolve(heard))
  })
}

/** Shows the effect of a key. */
type Effect = (t: ExecutionContext) => Promise<void>

/** By key. */
export type Effects = Readonly<Record<string, Effect>>
