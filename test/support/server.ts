/** A server for one test: on a free port, in its own folder, with its log lines. It ends with the test. */
import type { ExecutionContext } from 'ava'
import { startServer, type StartOptions } from '../../src/server/io/server.js'
import type { RunningServer } from '../../src/server/server.js'
import { newFolder, removeFolder, temporaryFolder } from './folders.js'
import { type LogLine, logLinesTo } from './loggers.js'

/** Starts a server for a test. Its log is appended to `lines`. */
export async function serveFor(
  t: ExecutionContext,
  options: Partial<StartOptions> = {},
): Promise<{ server: RunningServer; port: number; lines: LogLine[] }> {
  const dataDir = temporaryFolder(t)
  const lines: LogLine[] = []
  const logger = logLinesTo(lines)
  const server = await startServer({ dataDir, port: 0, logger, ...options })
  t.teardown(() => server.kill())
  return { server, port: server.port, lines }
}

/** A server of either implementation, which removes its files when it stops. */
export interface TemporaryServer {
  readonly port: number
  stop(): Promise<void>
}

/** Starts a server on a free port that may outlive a test. */
export async function startTemporary(
  options: Partial<StartOptions>,
  dataDir = newFolder(),
): Promise<TemporaryServer> {
  const server = await startServer({ port: 0, dataDir, ...options })
  return {
    port: server.port,
    stop: async () => {
      await server.stop()
      removeFolder(dataDir)
    },
  }
}
