/** The four-letter words. The output has the fields and the format of Apache 3.8, for tools that parse it. */
import type { Inspection } from './inspection.js'
import type { ServerConfig } from '../config/config.js'
import { joinToChunks } from '../../base/collections/lazily.js'
import { describeServer, readOnlyMode } from './format-answer.js'
import { listings } from './listings.js'

/** Computes the answer to a word. */
type Answer = (server: Inspection) => string

const line = (...parts: readonly (string | number | bigint)[]) => parts.join('') + '\n'

/** The settings that allow words. */
type AllowedWords = Pick<ServerConfig, 'fourLetterWords' | 'readOnlyMode'>

const whole =
  (word: string): Answer =>
  (server) =>
    [...answerInChunks(word, server)].join('')

/** Every word except `stmk`, which has an argument. */
export const words: Readonly<Record<string, Answer>> = {
  ruok: () => 'imok',
  isro: (server) => (server.mode() === readOnlyMode ? 'ro' : 'rw'),
  srvr: (server) => [...describeServer(server, false)].join(''),
  stat: whole('stat'),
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
  cons: whole('cons'),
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
  wchc: whole('wchc'),
  wchp: whole('wchp'),
  dump: whole('dump'),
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

/** WIRE-85: the answer to one of {@link words}. Other work may happen between two chunks. */
export function answerInChunks(word: string, server: Inspection): Generator<string> {
  return joinToChunks(listings[word]?.(server) ?? [words[word]!(server)])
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
