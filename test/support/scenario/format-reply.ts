/**
 * Formats a client's output as a line of a scenario. Times are left out and session ids are replaced by client names, because they differ
 * from run to run. Zxids count from 1.
 */
import {
  type ConnectResponse,
  errorName,
  EventType,
  fieldOf,
  type MultiResult,
  type Notification,
  type Reply,
  type Result,
  resultFieldsOf,
  type ResultKind,
  type ResultValues,
  type Stat,
} from '../../../spec/vocabulary/index.js'
import { formatAcl, formatBytes, nameOf } from '../../../src/compare/traces/format-event.js'

/** A session's name, by its id. */
export type SessionNames = ReadonlyMap<bigint, string>

/** Formats a client's output. */
export type ClientOutput =
  | { readonly type: 'connected'; readonly response: ConnectResponse }
  | { readonly type: 'reply'; readonly op: string; readonly reply: Reply }
  | { readonly type: 'notification'; readonly notification: Notification }
  | { readonly type: 'closed' }

/** Replacements for values that differ from run to run. */
interface Replacements {
  readonly names: SessionNames
  /** Milliseconds since 1970 that times count from; absent to leave them out. */
  readonly start?: number
}

/** One line, without the client's name. */
export function formatSeen(output: ClientOutput, names: Replacements): string {
  switch (output.type) {
    case 'connected': {
      const { timeOut, sessionId, readOnly } = output.response
      if (timeOut <= 0) return 'refused'
      return `connected session=${names.names.get(BigInt.asIntN(64, sessionId)) ?? '?'} timeout=${timeOut}${readOnly === true ? ' read-only' : ''}`
    }
    case 'notification': {
      const { type, path } = output.notification.event
      return `watch ${nameOf(EventType, type)} ${path}`
    }
    case 'reply': {
      const { zxid, err, result } = output.reply
      const outcome = err === 0 ? formatResult(result, names) : (errorName(err) ?? `error ${err}`)
      return `${output.op}:${outcome === '' ? ' ok' : ` ${outcome}`} zxid=${zxid}`
    }
    case 'closed':
      return 'closed'
  }
}

function formatResult(result: Result | undefined, names: Replacements): string {
  if (result === undefined) return ''
  const formatters: { [Kind in ResultKind]: (value: ResultValues[Kind]) => string } = {
    string: String,
    requestedPath: String,
    orderedStrings: formatList,
    unorderedStrings: (strings) => formatList(strings.toSorted()),
    data: formatData,
    stat: (stat) => formatStat(stat, names),
    acl: (acl) => acl.map(formatAcl).join(';'),
    int: String,
    long: String,
    boolean: String,
    unorderedIdentities: (all) => formatList(all.map(({ authScheme, user }) => `${authScheme}:${user}`)),
    parts: (parts) => `[${parts.map((part) => formatPart(part, names)).join('; ')}]`,
  }
  return resultFieldsOf(result.op)
    .map(([name, kind]) => formatters[kind](fieldOf<never>(result, name)))
    .join(' ')
}

function formatPart(part: MultiResult, names: Replacements): string {
  if (part.op !== 'error') return formatResult(part, names) || 'ok'
  return part.err === 0 ? 'undone' : (errorName(part.err) ?? `error ${part.err}`)
}

/** A Stat; its times only if there is a reference time. */
function formatStat(stat: Stat, names: Replacements): string {
  const { czxid, mzxid, pzxid, version, cversion, aversion, ephemeralOwner, numChildren, dataLength } = stat
  const owner =
    ephemeralOwner === 0n
      ? ''
      : ` owner=${names.names.get(BigInt.asIntN(64, ephemeralOwner)) ?? `0x${BigInt.asUintN(64, ephemeralOwner).toString(16)}`}`
  const times =
    names.start === undefined
      ? ''
      : ` times=${timeOf(stat.ctime, names.start)},${timeOf(stat.mtime, names.start)}`
  return `(version=${version},${cversion},${aversion} zxid=${czxid},${mzxid},${pzxid} length=${dataLength} children=${numChildren}${owner}${times})`
}

const timeOf = (time: number, start: number): string => (time === 0 ? '0' : `+${time - start}`)

const formatData = (data: Uint8Array | null): string => (data === null ? 'null' : `"${formatBytes(data)}"`)
const formatList = (list: readonly string[]): string => `[${list.join(' ')}]`
