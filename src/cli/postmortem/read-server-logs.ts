/** Reads text logs of any size for `zoospec postmortem`, and assigns each to its server. */
import { createReadStream, statSync } from 'node:fs'
import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { decodeChunks } from '../../base/text/decode-text.js'
import { InputError } from '../../check/model/input-error.js'
import type { ReadOptions, ServerFiles } from '../../postmortem/files/server-files.js'
import { joinLogs } from '../../postmortem/server-logs/line-times.js'
import { readLine } from '../../postmortem/server-logs/read-line.js'
import { emptyLog, type ServerLog } from '../../postmortem/server-logs/server-log.js'
import { reasonOf } from '../../server/storage/errors.js'
import type { FoundServer } from './find-servers.js'

/** @param given values of `--log` @param warn called for a log beside the data that can't be read */
export async function withServerLogs(
  servers: readonly FoundServer[],
  given: readonly string[],
  { progress }: ReadOptions,
  warn: (problem: string) => void,
): Promise<ServerFiles[]> {
  const logs = new Map(servers.map(({ name }) => [name, [] as ServerLog[]]))
  // Only the first of several files without dates is read, so rotated ones come last.
  const isRotated = (file: string) => Number(!/\.(log|out)$/.test(file))
  for (const { name, logFiles } of servers)
    for (const file of logFiles.toSorted((a, b) => isRotated(a) - isRotated(b))) {
      const log = emptyLog()
      logs.get(name)!.push(log)
      await readInto(log, file, progress).catch((error: unknown) =>
        warn(`${file}: can't be read: ${reasonOf(error)}`),
      )
    }
  for (const value of given) {
    const [, id, file = value] =
      (statSync(value, { throwIfNoEntry: false }) === undefined && /^([^=]+)=(.+)$/.exec(value)) || []
    const log = emptyLog()
    await readInto(log, file, progress).catch((error: unknown) => {
      throw new InputError(`--log ${file}: can't be read: ${reasonOf(error)}`)
    })
    if (log.lines.length + log.addresses.size === 0)
      throw new InputError(
        `--log ${file}: no line about a start, a role or a session; expected a log of Apache ZooKeeper or zoospec at level INFO`,
      )
    // Addresses of sessions are the same for all servers.
    const own = logs.get(
      id ?? log.sid ?? (log.lines.length === 0 || servers.length === 1 ? servers[0]!.name : ''),
    )
    if (own === undefined)
      throw new InputError(
        `--log ${file}: can't identify its server; expected --log ID=${file}, with one of ${[...logs.keys()].join(', ')}`,
      )
    own.unshift(log)
  }
  return servers.map((server) => ({ ...server, log: joinLogs(logs.get(server.name)!) }))
}

async function readInto(log: ServerLog, file: string, progress: ReadOptions['progress']): Promise<void> {
  const stored = createReadStream(file, { highWaterMark: 1 << 20 })
  const chunks: AsyncIterable<Buffer> = file.endsWith('.gz')
    ? pipeline(stored, createGunzip(), () => {})
    : stored
  let rest = ''
  for await (const text of decodeChunks(chunks)) {
    const lines = (rest + text).split(/\r\n?|\n/)
    rest = lines.pop()!.slice(0, 10_000)
    for (const line of lines) readLine(log, line)
    progress(file, text.length)
  }
  readLine(log, rest)
}
