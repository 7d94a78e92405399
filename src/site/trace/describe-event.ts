/** Formats each event of a trace as a line, and shows the state of its server. */
import { EventType } from '../../../spec/vocabulary/index.js'
import type { ShownState } from '../../check/model/shown.js'
import { formatHex } from '../../core/tree/zxid.js'
import { formatError, formatValue } from '../../compare/traces/format-event.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import type { ClientsState, ServerState } from './played-trace.js'
import type { ProxiedMessage, ServiceInput } from '../../server/trace/client-input.js'

const maxLength = 240

/** The subject of an event: `connection 3`, `election`. */
export function whoOf({ subsystem, instance, input }: TraceEvent): string {
  if ('connection' in input) return `connection ${String(input.connection)}`
  return subsystem === 'wire' || subsystem === 'connection' ? `connection ${instance}` : subsystem
}

/** Undefined for events that need only a list of their fields. */
function tellClientInput(input: ServiceInput | ProxiedMessage): string | undefined {
  switch (input.type) {
    case 'request': {
      const { op, path, ...rest } = { op: `operation ${input.opcode}`, path: '', ...input.request }
      return `${op} ${path}${tellFields(rest)} (xid ${input.xid})`
    }
    case 'reply': {
      const { xid, zxid, err, result } = input.reply
      return `reply to xid ${xid} at ${formatHex(zxid)}: ${formatError(err)}${tellFields(result ?? {})}`
    }
    case 'notification': {
      const { type, path } = input.notification.event
      const [kind = ''] = Object.entries(EventType).find(([, code]) => code === type) ?? []
      return `notification ${kind} ${path}`
    }
    case 'connect': {
      const { sessionId, timeOut } = input.request
      return `asks for ${sessionId === 0n ? 'a new session' : `session ${formatHex(sessionId)}`}, timeout ${timeOut}`
    }
    case 'connected': {
      const { sessionId, timeOut } = input.response
      return timeOut <= 0 ? 'refused' : `has session ${formatHex(sessionId)}, timeout ${timeOut}`
    }
    case 'commit':
      return `commit ${formatHex(input.zxid)}: ${input.cause} of session ${formatHex(input.session)}`
    default:
      return undefined
  }
}

export function tellEvent({ subsystem, input }: TraceEvent): string {
  const ofClient = subsystem === 'service' || subsystem === 'wire' ? tellClientInput(input) : undefined
  const text = ofClient ?? `${input.type}${tellFields(input)}`
  return text.length > maxLength ? `${text.slice(0, maxLength)}…` : text
}

/** Fields that the line has shown before. */
const said = ['type', 'op', 'connection']

const tellFields = (fields: object): string =>
  Object.entries(fields)
    .filter(([name]) => !said.includes(name))
    .map(([name, value]) => ` ${name} ${formatValue(value).replaceAll('"', '')}`)
    .join('')

export const showServer = (server: string, { member, clients }: ServerState): ShownState => ({
  ...(member && { [server]: member }),
  ...(clients && showClients(clients)),
})

function showClients({ zxid, sessions, connections, znodes }: ClientsState): ShownState {
  const shown: Record<string, ShownState[string]> = {
    'the service': { zxid: formatHex(zxid), znodes: String(znodes) },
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
