/** Formats the steps and states of the checker's model `service` (one abstract ZooKeeper), for counterexamples. */
import type { ServiceOutput } from '../../../../spec/service/service-events.js'
import { ErrorCode, EventType, type WatcherEvent } from '../../../../spec/vocabulary/index.js'
import type { Operation } from '../../../../spec/variants/step-invariants.js'
import type { ToldMessage } from '../../model/model.js'
import type { Fields } from '../../values/canonical.js'
import { toText } from '../../values/user-values.js'
import { formatCode, formatError } from '../format-codes.js'
import { formatRequest, formatRequestOn } from '../tree/format-tree.js'
import { decodeAdded, type PlainClient, type ServiceView } from './plain-state.js'
import { servedIn, type ServiceTransition } from './taken.js'
import { formatLetter } from './service-actions.js'

/** The inverse of `connectionOf`: connections 100 to 199 belong to the client with index 0. */
const clientOf = (connection: number): number => Math.floor(connection / 100) - 1

export const formatOwner = (connection: number): string => `client ${clientOf(connection) + 1}`

export const formatEvent = ({ type, path }: WatcherEvent): string => `${formatCode(EventType, type)} ${path}`

/** The request that a step serves, or else its event. */
export function formatCause(transition: ServiceTransition): string {
  const served = servedIn(transition)
  return served === undefined ? transition.event.type : formatRequest(served.request as Operation)
}

/** {@link formatCause} with the tree that a request finds. */
export function formatExample(transition: ServiceTransition): string {
  const served = servedIn(transition)
  const { tree, settings } = transition.before
  return served
    ? formatRequestOn(tree, served.request as Operation, served.by, settings)
    : transition.event.type
}

/** The messages between clients and the service, which is the last process. */
export function messagesOf(
  transitions: readonly ServiceTransition[],
  service: number,
): { readonly texts: readonly string[]; readonly messages: readonly ToldMessage[] } {
  const texts: string[] = []
  const messages: ToldMessage[] = []
  for (const { event, after, before } of transitions) {
    if (event.type === 'connect' || event.type === 'request') {
      const text = event.type === 'connect' ? 'connect' : event.request.op
      messages.push({ from: clientOf(event.connection), to: service, text, as: 'sent' })
    }
    for (const output of after.outputs) {
      const client = clientOf(output.connection)
      const text = formatOutput(output)
      texts.push(`client ${client + 1} ${text.said}`)
      if (before.connections.has(output.connection) || output.type === 'connected')
        messages.push({ from: service, to: client, text: text.short, as: 'sent' })
    }
  }
  return { texts, messages }
}

export function formatOutput(output: ServiceOutput): { readonly said: string; readonly short: string } {
  switch (output.type) {
    case 'connected': {
      const short = output.response.timeOut === 0 ? 'refused' : 'welcome'
      return { said: short === 'refused' ? 'is refused' : 'is welcome', short }
    }
    case 'closed':
      return { said: 'is disconnected', short: 'closed' }
    case 'notification': {
      const short = formatEvent(output.notification.event)
      return { said: `is told ${short}`, short }
    }
    case 'reply': {
      const { result, err } = output.reply
      const parts = result?.op === 'multi' ? result.results : []
      const part = parts.findIndex((each) => each.op === 'error' && each.err !== ErrorCode.Ok)
      const failed = parts[part]?.op === 'error' ? `part ${part + 1}: ${formatError(parts[part].err)}` : null
      const short = failed ?? formatError(err)
      return { said: `is answered ${short}`, short }
    }
  }
}

/** A state, with an entry for each client. */
export function formatService(state: ServiceView): Readonly<Record<string, string>> {
  const shown: Record<string, string> = {
    nodes: state.nodes
      .map(({ path, owner, version }) => {
        const whose = owner === 'container' ? ', a container' : owner === 0 ? '' : `, client ${owner}'s`
        return `${path} version ${version}${whose}`
      })
      .join('; '),
  }
  state.clients.forEach((client, at) => (shown[`client ${at + 1}`] = formatClient(client)))
  return { ...shown, ...showVariables(decodeAdded(state)), 'requests left': String(state.left) }
}

export const showVariables = (fields: Fields): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, toText(value)]))

export const listVariables = (fields: Fields): readonly string[] =>
  Object.entries(showVariables(fields)).map((each) => each.join(' '))

function formatClient(client: PlainClient): string {
  const { session, connections, watches } = client
  const said: string[] = [session === 'none' ? 'no session yet' : `session ${session}`]
  for (const { isOpen, waiting, watched } of connections) {
    const asked = waiting.map(({ letter, isLate }) => `${formatLetter(letter)}${isLate ? ' (late)' : ''}`)
    said.push(
      `connection ${isOpen ? 'open' : 'gone'}${asked.length === 0 ? '' : `, asks ${asked.join(', ')}`}`,
    )
    if (watched.length > 0) said.push(`watched ${watched.join(' ')}`)
  }
  if (watches.length > 0) said.push(`watches ${watches.map(({ path }) => path).join(' ')}`)
  return [...said, ...[client, ...connections].map(decodeAdded).flatMap(listVariables)].join('; ')
}
