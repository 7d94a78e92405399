/** The four-letter words. The output has the fields and the format of Apache 3.8, for tools that parse it. */
import type { Inspection } from './inspection.js'
import type { ServerConfig } from '../config/config.js'
import { formatHex } from '../../core/tree/zxid.js'
import { describeConnection, describeServer, javaDate, readOnlyMode } from './format-answer.js'

/** How a word is answered; `argument` is the 8 bytes that follow `stmk`. */
type Answer = (server: Inspection) => string

const line = (...parts: readonly (string | number | bigint)[]) => parts.join('') + '\n'

/** The settings that allow words. */
type AllowedWords = Pick<ServerConfig, 'fourLetterWords' | 'readOnlyMode'>

/** Every word except `stmk`, which has an argument. */
export const words: Readonly<Record<string, Answer>> = {
  ruok: () => 'imok',
  isro: (server) => (server.mode() === readOnlyMode ? 'ro' : 'rw'),
  srvr: (server) => describeServer(server, false),
  stat: (server) => describeServer(server, true),
  conf: (server) =>
    server
      .configuration()
      .map(([key, value]) => line(key, '=', value))
      .join('') + membershipOf(server),
  envi: (server) =>
    line('Environment:') +
    server
      .environment()
      .map(([key, value]) => line(key, '=', value))
      .join(''),
  dirs: (server) => {
    const { snapshots, logs } = server.directorySizes()
    return line('datadir_size: ', snapshots) + line('logdir_size: ', logs)
  },
  cons: (server) =>
    server
      .connections()
      .map((connection) => line(describeConnection(connection, false)))
      .join('') + '\n',
  crst: (server) => {
    server.resetConnectionStats()
    return line('Connection stats reset.')
  },
  srst: (server) => {
    server.resetServerStats()
    return line('Server stats reset.')
  },
  wchs: (server) => {
    const { connections, paths, total } = server.watchSummary()
    return line(connections, ' connections watching ', paths, ' paths') + line('Total watches:', total)
  },
  wchc: (server) => listing(server.watchesBySession().map(([session, paths]) => [formatHex(session), paths])),
  wchp: (server) =>
    listing(server.watchesByPath().map(([path, sessions]) => [path, sessions.map(formatHex)])),
  dump: (server) => dump(server),
  mntr: (server) =>
    server
      .metrics()
      .map(([key, value]) => line('zk_', key, '\t', value))
      .join(''),
  hash: (server) =>
    server
      .digests()
      .map(({ zxid, digest }) => line(zxid.toString(16), ': ', digest))
      .join(''),
  gtmk: (server) => String(server.traceMask),
}

/** The end of `conf` at a member of an ensemble: Apache's text, without an end of line. */
function membershipOf(server: Inspection): string {
  const members = server.membership()
  return members === undefined ? '' : line('membership: ') + members
}

/** Sets the mask, and answers `stmk` with it. */
export function setTraceMask(server: Inspection, mask: bigint): string {
  server.traceMask = mask
  return String(mask)
}

/** Whether four bytes are a word, and which. */
export function wordOf(first: number): string | undefined {
  const letters = String.fromCharCode(first >>> 24, (first >>> 16) & 255, (first >>> 8) & 255, first & 255)
  return Object.hasOwn(words, letters) || letters === 'stmk' ? letters : undefined
}

/**
 * Whether a word is allowed. `srvr` always is, because Apache's scripts need it. `isro` is allowed in read-only mode,
 * because clients look for a writable server with it.
 */
export function isAllowed(
  word: string,
  { fourLetterWords: allowed, readOnlyMode: mayBeReadOnly }: AllowedWords,
): boolean {
  if (word === 'srvr' || (word === 'isro' && mayBeReadOnly)) return true
  return allowed.includes('*') || allowed.includes(word)
}

/** The answer to a word that isn't allowed. */
export function notAllowed(word: string): string {
  return line(`${word} is not executed because it is not in the whitelist.`)
}

function listing(entries: readonly (readonly [string, readonly string[]])[]): string {
  return (
    entries.map(([key, values]) => line(key) + values.map((value) => line('\t', value)).join('')).join('') +
    '\n'
  )
}

function dump(server: Inspection): string {
  const connections = server.connectionsByExpiry()
  const ephemerals = server.ephemerals()
  return [
    line('SessionTracker dump:'),
    sessions(server),
    line('ephemeral nodes dump:'),
    line('Sessions with Ephemerals (', ephemerals.length, '):'),
    ...ephemerals.map(
      ([id, paths]) => line(formatHex(id), ':') + paths.map((path) => line('\t', path)).join(''),
    ),
    line('Connections dump:'),
    'Connections ',
    expirySets(
      connections.map(([time, list]) => [
        time,
        list.map(({ address, sessionId }) => `ip: ${address} sessionId: ${formatHex(sessionId)}`),
      ]),
    ),
  ].join('')
}

/** Apache's learners list the sessions that their leader expires by id. */
function sessions(server: Inspection): string {
  const local = server.localSessionsByExpiry()
  const global = server.sessionsByExpiry()
  const timeouts = server.sessionTimeouts()
  const sets = (of: readonly (readonly [number, readonly bigint[]])[]) =>
    `Session ${expirySets(of.map(([time, ids]) => [time, ids.map(formatHex)]))}`
  return [
    local === undefined ? '' : `Local ${sets(local)}`,
    global === undefined
      ? line('Global Sessions(', timeouts.length, '):') +
        timeouts.map(([id, timeout]) => line(formatHex(id), '\t', timeout, 'ms')).join('')
      : `${local === undefined ? '' : 'Global '}${sets(global)}`,
  ].join('')
}

function expirySets(sets: readonly (readonly [number, readonly string[]])[]): string {
  const elements = sets.reduce((sum, [, list]) => sum + list.length, 0)
  return (
    line('Sets (', sets.length, ')/(', elements, '):') +
    sets
      .map(
        ([time, list]) =>
          line(list.length, ' expire at ', javaDate(time), ':') +
          list.map((item) => line('\t', item)).join(''),
      )
      .join('')
  )
}
