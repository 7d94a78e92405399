/** A data directory for one test: servers that fill it, and its content. */
import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { DataDirectory } from '../../src/server/data-directory.js'
import { startServer, type StartOptions } from '../../src/server/io/server.js'
import type { RunningServer } from '../../src/server/server.js'
import { StorageError } from '../../src/server/storage/errors.js'
import { type FileKind, sorted } from '../../src/server/storage/names.js'
import { temporaryFolder } from './folders.js'

/** Starts a server on a folder, with small files for fast tests. */
export function start(
  dataDir: string,
  config: StartOptions['config'] = {},
  options: Partial<StartOptions> = {},
): Promise<RunningServer> {
  return startServer({ dataDir, port: 0, config: { preAllocSizeInKb: 64, ...config }, ...options })
}

/** Asserts that a server refuses to start on a folder, and returns the message. */
export async function refused(
  t: ExecutionContext,
  dataDir: string,
  config: StartOptions['config'] = {},
): Promise<string> {
  const outcome = await start(dataDir, config).catch((error: unknown) => error)
  if (outcome instanceof StorageError) return outcome.message
  if (outcome instanceof Error) throw outcome
  await (outcome as RunningServer).kill()
  throw t.fail('the server started')
}

/** Waits for a snapshot that is being written: a stop would cancel it, and no other begins meanwhile. */
export const snapshotWritten = (server: RunningServer): Promise<void> =>
  (Reflect.get(server, 'directory') as DataDirectory).housekeeping.idle()

/** Creates znodes, one after the other. */
export async function create(server: RunningServer, names: readonly string[]): Promise<void> {
  const client = await connectClient({ port: server.port })
  for (const name of names) {
    const data = Buffer.from(name)
    const reply = await client.request({ op: 'create', path: `/${name}`, data, acl: openAcl, flags: 0 })
    if (reply.err !== 0) throw new Error(`create /${name}: ${reply.err}`)
    await snapshotWritten(server)
  }
  client.destroy()
}

/** Fills a folder with logs, each from its own server: a session, then these znodes, without a snapshot in between. */
export async function fill(
  dataDir: string,
  runs: readonly (readonly string[])[],
  config: StartOptions['config'] = {},
): Promise<void> {
  for (const names of runs) {
    const server = await start(dataDir, config)
    await create(server, names)
    await server.stop()
  }
}

/** The paths of a folder's files of one kind, as the server writes them, oldest first. */
export function filesOf(kind: FileKind, dataDir: string): string[] {
  const version = join(dataDir, 'version-2')
  return sorted(kind, readdirSync(version)).map(({ name }) => join(version, name))
}

/** Crashes and leaders take away only transactions that aren't committed, so a test that removes others removes the mark too. */
export const removeMark = (dataDir: string): void => rmSync(join(dataDir, 'version-2', 'committed'))

/** The paths of clients' znodes. */
export function pathsOf(server: RunningServer): string[] {
  const paths = [...server.core.state.tree.entries()].map(([path]) => path)
  return paths.filter((path) => path !== '' && !path.startsWith('/zookeeper')).sort()
}

/** Logs of the zxids 1 to 3, 4 to 6 and 7 to 9: a session and two znodes each. */
export async function threeLogs(t: ExecutionContext): Promise<{ dataDir: string; logs: string[] }> {
  const dataDir = temporaryFolder(t)
  await fill(dataDir, [
    ['a', 'b'],
    ['c', 'd'],
    ['e', 'f'],
  ])
  return { dataDir, logs: filesOf('log', dataDir) }
}
