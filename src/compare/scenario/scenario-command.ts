/**
 * Parses the commands of scenario files, one on each line.
 *
 *     a: connect [timeout=MS] [session=NAME] [passwd=wrong] [seen=ZXID]     a new connection; NAME: the client whose session it continues
 *     a: connect read-only ...                      from a client that accepts a read-only server
 *     a: disconnect
 *     a: create PATH [data=TEXT] [mode=ephemeral|...] [acl=ACL] [ttl=MS]    also create2, createContainer, createTTL
 *     a: delete|setData|setACL|check PATH [data=TEXT] [version=N] [acl=ACL]
 *     a: exists|getData|getChildren|getChildren2 PATH [watch]
 *     a: getACL|sync|getAllChildrenNumber PATH      a: getEphemerals [PATH]
 *     a: addWatch PATH [mode=persistentRecursive]   a: removeWatches|checkWatches PATH [type=children|data|any]
 *     a: setWatches [since=ZXID] [data=PATH,...] [exist=PATH,...] [child=PATH,...] [persistent=...] [recursive=...]
 *     a: auth SCHEME TEXT                           a: whoAmI   a: ping   a: closeSession
 *     a: malformed OPCODE                           a request without its record
 *     a: malformed OPCODE null-path                 one with a null path and zeros
 *     a: multi create /x data=1; delete /y          a: multiRead getData /x; getChildren /y
 *     wait MS        time passes, and sessions may expire
 *     reap           deletes empty containers and expired TTL nodes
 *     restart        restarts the server on its data
 *     lose-quorum    the server becomes read-only; `find-quorum` ends that
 *     set KEY=VALUE  configures the server, before the first connect
 *
 * Any other operation takes its paths in order, `NAME` for a boolean that is true, and `NAME=VALUE` for other arguments.
 * `length=N` fills the data up with dots. `\u0001` is that character. A word in double quotes may contain spaces or be empty.
 * ACL: `SCHEME:ID:PERMS`, joined by `;`, PERMS of `cdrwa`: `world:anyone:r;auth::cdrwa`. Default: `world:anyone:cdrwa`.
 */
import {
  type Acl,
  AddWatchMode,
  type ArgumentKind,
  argumentsOf,
  type ArgumentValues,
  type Bytes,
  CreateMode,
  type CreateModeName,
  type MultiOp,
  type MultiReadOp,
  operationOf,
  type Request,
  WatcherType,
} from '../../../spec/vocabulary/index.js'
import type { Malformed } from '../../../spec/service/service-events.js'

/** A parsed line. `client` names a connection. */
export type Command =
  | {
      readonly type: 'connect'
      readonly client: string
      readonly timeOut: number
      /** The client whose session it continues. */
      readonly session?: string
      readonly wrongPassword: boolean
      readonly readOnly: boolean
      readonly seen: bigint
    }
  | { readonly type: 'disconnect'; readonly client: string }
  | { readonly type: 'request'; readonly client: string; readonly request: Request | Malformed }
  | { readonly type: 'wait'; readonly ms: number }
  | { readonly type: 'reap' }
  | { readonly type: 'restart' }
  | { readonly type: 'lose-quorum' }
  | { readonly type: 'find-quorum' }
  | { readonly type: 'set'; readonly key: string; readonly value: string }

/** A line that isn't a command. */
export class CommandError extends Error {
  override readonly name = 'CommandError'
}

/** Reads a line. Throws {@link CommandError}. */
export function parseCommand(line: string): Command {
  const [, client, text = ''] = /^([A-Za-z]\w*):\s*(.*)$/.exec(line) ?? []
  if (client !== undefined) return clientCommand(client, text)
  const [verb, ...rest] = words(line)
  switch (verb) {
    case 'wait':
      return { type: 'wait', ms: number(rest[0], 'wait') }
    case 'reap':
    case 'restart':
    case 'lose-quorum':
    case 'find-quorum':
      return { type: verb }
    case 'set': {
      const [key, value] = split(rest[0] ?? '', '=')
      if (value === undefined) throw new CommandError('set needs KEY=VALUE')
      return { type: 'set', key, value }
    }
    default:
      throw new CommandError(
        `unknown command "${line}"; expected "CLIENT: ...", wait, reap, restart, lose-quorum, find-quorum or set`,
      )
  }
}

function clientCommand(client: string, text: string): Command {
  const [op = '', ...rest] = words(text)
  if (op === 'disconnect') return { type: 'disconnect', client }
  if (op === 'malformed') {
    const isPathNull = rest[1] === 'null-path'
    return { type: 'request', client, request: { op, opcode: number(rest[0], 'malformed'), isPathNull } }
  }
  if (op !== 'connect') return { type: 'request', client, request: parseRequest(text) }
  const { plain, options } = args(rest)
  const session = options.get('session')
  return {
    type: 'connect',
    client,
    timeOut: number(options.get('timeout') ?? '10000', 'timeout'),
    ...(session === undefined ? {} : { session }),
    wrongPassword: options.get('passwd') === 'wrong',
    readOnly: plain.includes('read-only'),
    seen: BigInt(options.get('seen') ?? 0),
  }
}

/** Reads a request. Throws {@link CommandError}. */
export function parseRequest(text: string): Request {
  const [op = '', ...rest] = words(text)
  const { plain, options } = args(rest)
  const [first = '', second = ''] = plain
  if (op === 'auth') return { op, authType: 0, scheme: first, auth: bytes(second) }
  if (op === 'sasl') return { op, token: bytes(first) }
  if (op === 'reconfig')
    return { op, joiningServers: first, leavingServers: null, newMembers: null, curConfigId: -1n }
  if (operationOf(op) === undefined) throw new CommandError(`unknown operation "${op}"`)
  const unread = [...plain]
  const paths = (name: string) => (options.get(name) ?? '').split(',').filter((each) => each !== '')
  const parsers: { [Kind in ArgumentKind]: (name: string) => ArgumentValues[Kind] } = {
    path: () => unread.shift() ?? '',
    prefix: () => unread.shift() || '/',
    paths,
    nullablePaths: paths,
    data: (name) => data(options, name),
    acl: (name) => acl(options.get(name)),
    version: (name) => number(options.get(name) ?? '-1', name),
    createMode: () => pick(CreateMode, options.get('mode') ?? usualMode(op)),
    ttl: (name) => BigInt(options.get(name) ?? 1000),
    watch: (name) => plain.includes(name),
    watchMode: (name) => pick(AddWatchMode, options.get(name) ?? 'persistent'),
    watcherType: (name) => pick(WatcherType, options.get(name) ?? 'any'),
    int: (name) => number(options.get(name) ?? '0', name),
    long: (name) => BigInt(options.get(name) ?? 0),
    boolean: (name) => plain.includes(name),
    string: (name) => options.get(name) ?? '',
    nullableString: (name) => options.get(name) ?? null,
    bytes: (name) => data(options, name),
    writes: () => parts(text, op).map((part) => parseRequest(part) as MultiOp),
    reads: () => parts(text, op).map((part) => parseRequest(part) as MultiReadOp),
  }
  const fields = argumentsOf(op).map(([name, kind]) => [name, parsers[kind](optionName(name))])
  return { op, ...Object.fromEntries(fields) } as Request
}

const shortNames: Readonly<Record<string, string>> = {
  relativeZxid: 'since',
  dataWatches: 'data',
  existWatches: 'exist',
  childWatches: 'child',
  persistentWatches: 'persistent',
  persistentRecursiveWatches: 'recursive',
}

/** The name of a request's field in a command. */
export const optionName = (field: string): string => shortNames[field] ?? field

/** The mode of a creation whose command names none. */
export const usualMode = (op: string): CreateModeName =>
  op === 'createContainer' ? 'container' : op === 'createTTL' ? 'persistentWithTTL' : 'persistent'

/** Words; a part in double quotes is one. */
function words(text: string): string[] {
  return [...text.matchAll(/(?:[^\s"]|"[^"]*")+/g)].map(([word]) =>
    word
      .replaceAll('"', '')
      .replace(/\\u([\da-f]{4})/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16))),
  )
}

function args(given: readonly string[]): { plain: readonly string[]; options: ReadonlyMap<string, string> } {
  const plain: string[] = []
  const options = new Map<string, string>()
  for (const word of given) {
    const [key, value] = split(word, '=')
    if (value === undefined || word.startsWith('/')) plain.push(word)
    else options.set(key, value)
  }
  return { plain, options }
}

function split(word: string, at: string): [string, string | undefined] {
  const found = word.indexOf(at)
  return found === -1 ? [word, undefined] : [word.slice(0, found), word.slice(found + 1)]
}

function parts(text: string, op: string): readonly string[] {
  return text
    .slice(text.indexOf(op) + op.length)
    .split(/;(?!\w+:)/) // the other semicolons join the entries of an ACL
    .map((part) => part.trim())
    .filter((part) => part !== '')
}

function data(options: ReadonlyMap<string, string>, name: string): Bytes | null {
  const text = options.get(name)
  const length = options.has('length') ? number(options.get('length'), 'length') : 0
  return text === 'null' ? null : bytes((text ?? '').padEnd(length, '.'))
}

const bytes = (text: string): Bytes => new TextEncoder().encode(text)

function number(text: string | undefined, what: string): number {
  const value = Number(text)
  if (text === undefined || !Number.isInteger(value))
    throw new CommandError(`${what} is "${text ?? ''}"; expected a whole number`)
  return value
}

function pick(table: Readonly<Record<string, number>>, name: string): number {
  const value = table[name] ?? Number(name)
  if (!Number.isInteger(value))
    throw new CommandError(`unknown value "${name}"; expected one of ${Object.keys(table).join(', ')}`)
  return value
}

const permissions: Readonly<Record<string, number>> = { r: 1, w: 2, c: 4, d: 8, a: 16 }

function acl(text = 'world:anyone:cdrwa'): readonly Acl[] | null {
  if (text === 'null') return null
  return text
    .split(';')
    .filter((entry) => entry !== '')
    .map((entry) => {
      const first = entry.indexOf(':')
      const last = entry.lastIndexOf(':')
      if (first === last) throw new CommandError(`"${entry}" is not SCHEME:ID:PERMS`)
      const perms = [...entry.slice(last + 1)].reduce((bits, letter) => bits | (permissions[letter] ?? 0), 0)
      return { perms, id: { scheme: entry.slice(0, first), id: entry.slice(first + 1, last) } }
    })
}
