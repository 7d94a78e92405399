/**
 * Formats requests as commands of scenario files, which `parseRequest` reads. Default values are omitted. Long or binary data are shortened
 * and can't be parsed again.
 */
import {
  AddWatchMode,
  type ArgumentKind,
  argumentsOf,
  type ArgumentValues,
  type Bytes,
  CreateMode,
  fieldOf,
  type Request,
  WatcherType,
} from '../../../spec/vocabulary/index.js'
import { formatAcl, formatBytes, nameOf } from './format-event.js'
import { optionName, usualMode } from '../scenario/scenario-command.js'

const usualAcl = 'world:anyone:cdrwa'

/** One line. */
export function formatRequest(request: Request): string {
  return [request.op, ...formatWords(request)].filter((word) => word !== '').join(' ')
}

function formatWords(request: Request): readonly string[] {
  const { op } = request
  if (op === 'auth') return [quoted(request.scheme), quoted(formatNullable(request.auth))]
  if (op === 'sasl') return [quoted(formatNullable(request.token))]
  if (op === 'reconfig') return [quoted(request.joiningServers ?? '')]
  return argumentsOf(op)
    .toSorted(([, one], [, other]) => lastKinds.indexOf(one) - lastKinds.indexOf(other))
    .map(([name, kind]) => formatters[kind](fieldOf<never>(request, name), optionName(name), op))
}

/** These arguments follow all others. */
const lastKinds: readonly ArgumentKind[] = ['acl', 'version', 'ttl']

const option = (name: string, value: string, usual: string): string =>
  value === usual ? '' : `${name}=${quoted(value)}`

const formatData = (data: Bytes | null, name: string) =>
  option(name, data === null ? 'null' : formatBytes(data), '')
const formatPaths = (list: readonly string[], name: string) => option(name, list.join(','), '')
const formatFlag = (isSet: boolean, name: string) => (isSet ? name : '')
const formatNumber = (usual: string) => (value: number | bigint, name: string) =>
  option(name, String(value), usual)
const formatParts = (parts: readonly Request[]) => parts.map(formatRequest).join('; ')

const formatters: {
  readonly [Kind in ArgumentKind]: (value: ArgumentValues[Kind], name: string, op: string) => string
} = {
  path: quoted,
  prefix: quoted,
  paths: formatPaths,
  nullablePaths: formatPaths,
  data: formatData,
  acl: (acl, name) => option(name, acl === null ? 'null' : acl.map(formatAcl).join(';'), usualAcl),
  version: formatNumber('-1'),
  createMode: (flags, _, op) => option('mode', nameOf(CreateMode, flags), usualMode(op)),
  ttl: formatNumber('1000'),
  watch: formatFlag,
  watchMode: (mode, name) => option(name, nameOf(AddWatchMode, mode), 'persistent'),
  watcherType: (type, name) => option(name, nameOf(WatcherType, type), 'any'),
  int: formatNumber('0'),
  long: formatNumber('0'),
  boolean: formatFlag,
  string: (text, name) => option(name, text, ''),
  nullableString: (text, name) => (text === null ? '' : `${name}=${quoted(text)}`),
  bytes: formatData,
  writes: formatParts,
  reads: formatParts,
}

const formatNullable = (bytes: Bytes | null): string => (bytes === null ? '' : formatBytes(bytes))

/** A word, in quotes if necessary. */
function quoted(text: string): string {
  const word = text.replace(
    /["\u0000-\u001f]/g,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
  return word === '' || /[\s;]/.test(word) ? `"${word}"` : word
}
