/** Converts a recorded server trace to an animation of its clients, for `trace-story.ts`: requests, replies and the resulting tree. */
import type { Tree } from '../../../../spec/tree/tree-types.js'
import type { Request } from '../../../../spec/vocabulary/index.js'
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import { labelOfOutput, labelOfRequest, narrateOutput } from '../clients/narrate-clients.js'
import { treeOf } from '../clients/clients-picture.js'
import { type ClientMood, type Animation, type Flight, type Frame, plainServer } from '../picture.js'

/** Seconds of animation: the recorded time between events is clamped to `gap`…`maxPause`, and a message takes `travel`. */
const gap = 0.6
const maxPause = 1.5
const travel = 0.5
/** The number of clients that fit. A new one replaces the one that was silent for longest. */
const maxClients = 4

/** An event, the rules that it followed, and the tree after it. */
export interface RecordedEvent {
  readonly event: TraceEvent
  readonly rules: readonly string[]
  /** To save memory, only the events that an animation can show have it: early ones, and highlights. */
  readonly tree: Tree | undefined
  /** It is an election or a fault, or soon after one. */
  readonly isHighlight?: boolean
}

interface Client {
  readonly connection: number
  readonly requests: Map<number, Request>
  session: bigint
  says: string
  mood: ClientMood
  isOpen: boolean
  heard: number
}

export function animationOfClients(events: readonly RecordedEvent[]): Animation {
  const clients: Client[] = []
  const flights: Flight[] = []
  const draw = (tree: Tree | undefined): Frame['picture'] => ({
    servers: [plainServer('1', 'leading', true)],
    clients: clients.map(({ connection, says, mood, isOpen }) => ({
      name: `connection ${connection}`,
      server: isOpen ? 0 : null,
      says,
      mood,
      watches: [],
      sessionLeft: null,
    })),
    cut: [],
    committed: [],
    tree:
      tree === undefined
        ? []
        : treeOf(
            tree,
            clients.map(({ connection, session }) => ({ name: String(connection), session })),
          ),
  })
  const frames: Frame[] = [{ at: 0, text: '', rules: [], actor: null, picture: draw(undefined) }]
  let last = events[0]?.event.time ?? 0
  for (const { event, rules, tree } of events) {
    const { subsystem, input, time } = event
    if (subsystem !== 'service' || !('connection' in input) || typeof input.connection !== 'number') continue
    const at = frames.at(-1)!.at + Math.max(gap, Math.min((time - last) / 1000, maxPause))
    const place = placeOf(clients, input.connection, at)
    const caption = take(clients[place]!, event)
    if (caption === null) continue
    last = time
    const ends = caption.isRequest
      ? ({ from: `client ${place}`, to: 'server 0' } as const)
      : ({ from: 'server 0', to: `client ${place}` } as const)
    if (caption.label !== '')
      flights.push({
        id: flights.length,
        ...ends,
        label: caption.label,
        kind: caption.isRequest ? 'client' : 'notice',
        sentAt: at,
        endsAt: at + travel,
      })
    frames.push({ at, text: caption.text, rules, actor: ends.from, picture: draw(tree) })
  }
  return { frames, flights }
}

/** A connection's index in `clients`. If all slots are taken, a new one replaces the least recently active. */
function placeOf(clients: Client[], connection: number, at: number): number {
  const known = clients.findIndex((each) => each.connection === connection)
  const oldest = clients.reduce(
    (first, { heard }, place) => (heard < clients[first]!.heard ? place : first),
    0,
  )
  const place = known !== -1 ? known : clients.length < maxClients ? clients.length : oldest
  if (known === -1)
    clients[place] = {
      connection,
      requests: new Map(),
      session: 0n,
      says: '',
      mood: 'idle',
      isOpen: true,
      heard: at,
    }
  clients[place]!.heard = at
  return place
}

interface EventCaption {
  readonly text: string
  readonly label: string
  readonly isRequest: boolean
}

function take(client: Client, { input }: TraceEvent<'service'>): EventCaption | null {
  const name = `on connection ${client.connection}`
  switch (input.type) {
    case 'connect':
      Object.assign(client, { says: 'connecting', mood: 'waiting' })
      return {
        text: `A client connects: connection ${client.connection}.`,
        label: 'connect',
        isRequest: true,
      }
    case 'request': {
      const request = (input.request ?? { op: `operation ${input.opcode}` }) as Request
      client.requests.set(input.xid, request)
      if (request.op === 'ping') return null
      Object.assign(client, { says: labelOfRequest(request), mood: 'waiting' })
      return {
        text: `The client ${name} requests: ${labelOfRequest(request)}.`,
        label: labelOfRequest(request),
        isRequest: true,
      }
    }
    case 'connected':
    case 'reply':
    case 'notification':
    case 'closed': {
      const request = input.type === 'reply' ? client.requests.get(input.reply.xid) : undefined
      if (request?.op === 'ping') return null
      if (input.type === 'connected') client.session = input.response.sessionId
      if (input.type === 'closed') client.isOpen = false
      const { says, mood, text } = narrateOutput(name, input, request)
      Object.assign(client, { says, mood })
      return { text, label: labelOfOutput(input, request).label, isRequest: false }
    }
    case 'disconnect':
      Object.assign(client, { isOpen: false, says: 'disconnected', mood: 'failed' })
      return { text: `The client ${name} disconnects.`, label: '', isRequest: true }
    default:
      return null
  }
}
