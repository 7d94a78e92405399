/** Formats each event of a trace as a line, and shows the spec's state of a server's clients. */
import { EventType } from '../../../../spec/vocabulary/index.js'
import type { ShownState } from '../../../check/model/shown.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { formatError, formatValue } from '../../../compare/traces/format-event.js'
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import type { ClientsState } from './played-trace.js'

const maxLength = 240

/** The subject of an event: `connection 3`, `election`. */
export function whoOf({ subsystem, instance, input }: TraceEvent): string {
  if ('connection' in input) return `connection ${String(input['connection'])}`
  return subsystem === 'wire' || subsystem === 'connection' ? `connection ${instance}` : subsystem
}

type Fields = Readonly<Record<string, unknown>>

/** Events that need more than a list of their fields. */
const tellers: Readonly<Record<string, (input: Fields) => string>> = {
  request: ({ xid, opcode, request }) => {
    const { op = `operation ${String(opcode)}`, path = '', ...rest } = (request ?? {}) as Fields
    return `${String(op)} ${String(path)}${tellFields(rest)} (xid ${String(xid)})`
  },
  reply: ({ reply }) => {
    const { xid, zxid, err, result } = reply as Fields
    const told = tellFields((result ?? {}) as Fields)
    return `reply to xid ${String(xid)} at ${formatHex(zxid as bigint)}: ${formatError(Number(err))}${told}`
  },
  notification: ({ notification }) => {
    const { type, path } = (
      notification as { readonly event: { readonly type: number; readonly path: string } }
    ).event
    const [kind = ''] = Object.entries(EventType).find(([, code]) => code === type) ?? []
    return `notification ${kind} ${path}`
  },
  connect: ({ request }) => {
    const { sessionId, timeOut } = request as Fields
    return `asks for ${sessionId === 0n ? 'a new session' : `session ${formatHex(sessionId as bigint)}`}, timeout ${String(timeOut)}`
  },
  connected: ({ response }) => {
    const { sessionId, timeOut } = response as Fields
    return Number(timeOut) <= 0
      ? 'refused'
      : `has session ${formatHex(sessionId as bigint)}, timeout ${String(timeOut)}`
  },
  commit: ({ zxid, cause, session }) =>
    `commit ${formatHex(zxid as bigint)}: ${String(cause)} of session ${formatHex(session as bigint)}`,
}

export function tellEvent({ input }: TraceEvent): string {
  const text = tellers[input.type]?.(input) ?? `${input.type}${tellFields(input)}`
  return text.length > maxLength ? `${text.slice(0, maxLength)}…` : text
}

/** Fields that the line has shown before. */
const said = ['type', 'op', 'connection']

const tellFields = (fields: Fields): string =>
  Object.entries(fields)
    .filter(([name]) => !said.includes(name))
    .map(([name, value]) => ` ${name} ${formatValue(value).replaceAll('"', '')}`)
    .join('')

export function showClients({ zxid, sessions, connections, znodes }: ClientsState): ShownState {
  const shown: Record<string, ShownState[string]> = {
    'the server': { zxid: formatHex(zxid), znodes: String(znodes) },
  }
  for (const { id, timeOut, connection, givenUp, seen } of sessions.values())
    shown[`session ${formatHex(id)}`] = {
      connection: connection === null ? 'none' : String(connection),
      timeout: `${timeOut} ms`,
      'last zxid seen': formatHex(seen),
      ...(givenUp ? { expires: 'yes' } : {}),
    }
  for (const { id, life, session, waiting, identities } of connections.values())
    if (life === 'open' || waiting.length > 0)
      shown[`connection ${id}`] = {
        session: session === 0n ? 'refused' : formatHex(session),
        ...(life === 'open' ? {} : { life }),
        identities: identities.map(({ scheme, id: name }) => `${scheme}:${name}`),
        'waits for': waiting.map(({ xid, request }) => `${request.op} (xid ${xid})`),
      }
  return shown
}
