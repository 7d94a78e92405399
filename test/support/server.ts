/** A server for one test: on a free port, in its own folder, with its log lines. It ends with the test. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { startServer, type StartOptions } from '../../src/server/io/server.js'
import type { RunningServer } from '../../src/server/server.js'

/** One line of the server's log. */
export interface LogLine {
  readonly level: 'debug' | 'info' | 'warn' | 'error'
  readonly fields: Readonly<Record<string, unknown>>
  readonly message: string
}

/** Starts a server for a test. Its log is appended to `lines`. */
export async function serveFor(
  t: ExecutionContext,
  options: Partial<StartOptions> = {},
): Promise<{ server: RunningServer; port: number; lines: LogLine[] }> {
  const dataDir = mkdtempSync(join(tmpdir(), 'zoospec-'))
  const lines: LogLine[] = []
  const log = (level: LogLine['level']) => (fields: LogLine['fields'], message: string) => {
    lines.push({ level, fields, message })
  }
  const logger = { debug: log('debug'), info: log('info'), warn: log('warn'), error: log('error') }
  const server = await startServer({ dataDir, port: 0, logger, ...options })
  t.teardown(async () => {
    await server.kill()
    rmSync(dataDir, { recursive: true, force: true })
  })
  return { server, port: server.port, lines }
}
