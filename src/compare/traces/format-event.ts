/** Formats the service's events, outputs and values as short lines, for the error messages of trace validation and conformance tests. */
import { formatHex } from '../../core/tree/zxid.js'
import { type AskedAcl, errorName, EventType, Perms } from '../../../spec/vocabulary/index.js'
import type { ServiceEvent, ServiceOutput } from '../../../spec/service/service-events.js'

/** Any plain value, short. */
export function formatValue(value: unknown): string {
  return JSON.stringify(value, function (this: Readonly<Record<string, unknown>>, key, given: unknown) {
    // JSON.stringify has already converted a Buffer to its JSON form.
    const inner = this[key]
    if (typeof inner === 'bigint') return formatHex(inner)
    return inner instanceof Uint8Array ? formatBytes(inner) : given
  })
}

/** Bytes as text, cut when long. */
export function formatBytes(bytes: Uint8Array): string {
  const shown = Buffer.from(bytes.subarray(0, 64))
    .toString('latin1')
    .replace(/[^ -~]/g, '.')
  return bytes.length > 64 ? `${shown}... (${bytes.length} bytes)` : shown
}

const letters: readonly (readonly [string, number])[] = [
  ['c', Perms.CREATE],
  ['d', Perms.DELETE],
  ['r', Perms.READ],
  ['w', Perms.WRITE],
  ['a', Perms.ADMIN],
]

/** `SCHEME:ID:PERMS`, as ZooKeeper's own command line writes it. */
export function formatAcl({ perms, id }: AskedAcl): string {
  const set = letters.filter(([, bit]) => (perms & bit) !== 0).map(([letter]) => letter)
  return `${id.scheme}:${id.id ?? ''}:${set.join('')}`
}

/** The name of a number in a table of them, or the number. */
export function nameOf(table: Readonly<Record<string, number>>, value: number): string {
  return Object.entries(table).find(([, each]) => each === value)?.[0] ?? String(value)
}

export const formatError = (err: number): string => (err === 0 ? 'Ok' : (errorName(err) ?? `error ${err}`))

export function formatOutput(output: ServiceOutput): string {
  const to = `connection ${output.connection}`
  switch (output.type) {
    case 'connected': {
      const { sessionId, timeOut } = output.response
      return timeOut <= 0
        ? `${to}: session refused`
        : `${to}: connected, session ${formatHex(sessionId)}, timeout ${timeOut}`
    }
    case 'reply': {
      const { xid, zxid, err, result } = output.reply
      return `${to}: reply to xid ${xid}, zxid ${formatHex(zxid)}, ${formatError(err)}${result === undefined ? '' : ` ${formatValue(result)}`}`
    }
    case 'notification': {
      const { event } = output.notification
      return `${to}: notification ${nameOf(EventType, event.type)} ${event.path}`
    }
    case 'closed':
      return `${to}: closed`
  }
}

/** A step of the service, or of a client. */
export function formatEvent(event: ServiceEvent): string {
  switch (event.type) {
    case 'makeGlobal':
      return `session ${formatHex(event.session)} becomes global`
    case 'request':
      return `connection ${event.connection} requests ${formatValue(event.request)} with xid ${event.xid}`
    case 'connect':
      return `connection ${event.connection} asks for ${event.request.sessionId === 0n ? 'a new session' : `session ${formatHex(event.request.sessionId)}`}`
    case 'serve':
    case 'disconnect':
    case 'abandon':
    case 'moved':
    case 'throttle':
      return `${event.type} connection ${event.connection}`
    case 'expire':
    case 'giveUp':
    case 'report':
      return `${event.type} session ${formatHex(event.session)}`
    case 'reap':
      return `reap ${event.path}`
    case 'skip':
      return `skip to zxid ${formatHex(event.zxid)}`
    case 'restart':
      return 'restart'
    case 'tick':
      return 'time passes'
  }
}
