/** The captions and message labels of the client animations: requests, their execution, replies, expiry and crashes. */
import type { ServiceOutput } from '../../../../spec/service/service-events.js'
import type { Service } from '../../../../spec/service/service-state.js'
import { ErrorCode, EventType, errorName, type Request } from '../../../../spec/vocabulary/index.js'
import { parentOf } from '../../../../spec/tree/paths.js'
import type { ClientMood, MessageKind } from '../picture.js'
import type { Narration } from '../ensemble/server-step.js'
import type { ServingServers } from './serving-servers.js'

const text = new TextDecoder()
const dataOf = (data: Uint8Array | null): string => (data === null ? '' : text.decode(data))

/** A request in a few words. */
export function labelOfRequest(request: Request): string {
  const path = 'path' in request ? ` ${request.path}` : ''
  switch (request.op) {
    case 'create':
      return `create${path}${request.flags === 1 ? ' (ephemeral)' : ''}`
    case 'setData':
      return `set${path} = ${dataOf(request.data)}${request.version < 0 ? '' : ` if version ${request.version}`}`
    case 'getData':
    case 'exists':
      return `${request.op === 'getData' ? 'get' : 'exists'}${path}${request.watch ? ' and watch' : ''}`
    case 'auth':
      return `auth as ${dataOf(request.auth).split(':')[0]}`
    default:
      return `${request.op}${path}`
  }
}

export function labelOfOutput(
  output: ServiceOutput,
  request: Request | undefined,
): { readonly label: string; readonly kind: MessageKind } {
  switch (output.type) {
    case 'connected':
      return { kind: 'client', label: output.response.timeOut > 0 ? 'session' : 'expired' }
    case 'notification':
      return { kind: 'notice', label: `${output.notification.event.path} changed` }
    case 'closed':
      return { kind: 'client', label: 'closed' }
    case 'reply': {
      const { err, result } = output.reply
      if (err !== 0) return { kind: 'client', label: errorName(err) ?? `error ${err}` }
      return {
        kind: 'client',
        label: result?.op === 'getData' ? dataOf(result.data) : request?.op === 'getData' ? '' : 'ok',
      }
    }
  }
}

/** A caption, with the client's new status text (`says`) and icon (`mood`). */
interface ClientCaption extends Narration {
  readonly says: string
  readonly mood: ClientMood
}

/** Explains an output that a client receives. */
export function narrateOutput(
  name: string,
  output: ServiceOutput,
  request: Request | undefined,
): ClientCaption {
  switch (output.type) {
    case 'connected':
      return output.response.timeOut > 0
        ? {
            says: 'has a session',
            mood: 'done',
            text: `Client ${name} has its session. It lasts as long as the client sends requests or pings, to any server.`,
            rules: ['SESSION-20'],
          }
        : {
            says: 'session expired',
            mood: 'failed',
            text: `Client ${name} reconnects too late: its session has expired.`,
            rules: ['SESSION-42'],
          }
    case 'notification': {
      const { type, path } = output.notification.event
      const kind = Object.entries(EventType).find(([, code]) => code === type)?.[0] ?? 'changed'
      return {
        says: `${path}: ${kind}`,
        mood: 'done',
        text: `Client ${name} is notified that ${path} has changed. The watch is used up: it fires once.`,
        rules: ['WATCHER-80'],
      }
    }
    case 'closed':
      return { says: 'connection closed', mood: 'failed', text: `Client ${name} is disconnected.`, rules: [] }
    case 'reply': {
      const { err, result } = output.reply
      const asked = request === undefined ? '' : labelOfRequest(request)
      if (err !== 0)
        return {
          says: errorName(err) ?? `error ${err}`,
          mood: 'failed',
          text: `Client ${name} is told that its request failed: ${errorName(err) ?? err}.`,
          rules: ['SERVICE-12'],
        }
      if (result?.op === 'getData') {
        const read = `“${dataOf(result.data)}”, version ${result.stat.version}`
        return { says: read, mood: 'done', text: `Client ${name} reads ${read}.`, rules: ['SERVICE-25'] }
      }
      return {
        says: `${asked}: done`,
        mood: 'done',
        text: `Client ${name} is told that its request succeeded.`,
        rules: ['SERVICE-26'],
      }
    }
  }
}

/** Explains how the service executes a request. */
export function narrateServed(name: string, request: Request, before: Service, after: Service): string {
  const err = after.outputs.find(({ type }) => type === 'reply')
  const code = err?.type === 'reply' ? err.reply.err : 0
  const path = 'path' in request ? request.path : ''
  if (code === ErrorCode.BadVersion) {
    const { version } = before.tree.get(path ?? '')!
    return `The write is refused: ${path} has version ${version}, and client ${name} expected ${'version' in request ? request.version : ''}.`
  }
  if (code === ErrorCode.NoAuth) {
    // ACL-50
    const asked = request.op === 'create' || request.op === 'delete' ? parentOf(path!) : path
    return `The request is refused: no entry in the ACL of ${asked} permits it to client ${name}.`
  }
  if (code !== 0) return `The request fails: ${errorName(code) ?? code}.`
  switch (request.op) {
    case 'create':
      return request.flags === 1
        ? `${path} is created. It is ephemeral: it exists as long as client ${name}'s session.`
        : `${path} is created on a quorum of servers.`
    case 'setData':
      return `${path} is changed, and its version is ${after.tree.get(path ?? '')!.version} now.`
    case 'delete':
      return `${path} is deleted.`
    case 'auth':
      return `The server adds this identity to the connection of client ${name}.`
    case 'getData':
    case 'exists':
      return request.watch
        ? `The server answers from its own copy, and remembers that client ${name} watches ${path}.`
        : `The server answers from its own copy of the tree.`
    default:
      return `The request succeeds.`
  }
}

export function narrateExpiry(name: string, before: Service, after: Service): string {
  const gone = [...before.tree.keys()].filter((path) => !after.tree.has(path))
  const deleted = gone.length === 0 ? '' : `, and ${gone.join(' and ')} with it`
  return `Client ${name} was silent for longer than its timeout. Its session ends${deleted}.`
}

/** Explains a server's crash or start. @param server its index, from 0 @param led the leader before the change */
export function narrateServer(
  server: number,
  change: 'crash' | 'start',
  led: number | null,
  { leader, hasQuorum }: Pick<ServingServers, 'leader' | 'hasQuorum'>,
): string {
  const name = `Server ${server + 1}`
  if (change === 'start') {
    if (leader !== null) return `${name} starts, and gets the newest data.`
    return hasQuorum ? `${name} starts. Now a quorum runs, and elects a leader.` : `${name} starts.`
  }
  if (leader !== null) return `${name} crashes. The others are a quorum, and continue.`
  if (!hasQuorum) return `${name} crashes. The others are no quorum, so nobody serves clients.`
  return led === server ? `${name} crashes. It led, so the others elect a new leader.` : `${name} crashes.`
}
