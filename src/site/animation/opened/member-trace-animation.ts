/** Converts a recorded trace to an animation of the ensemble, for `trace-story.ts`: elections, roles, and packets between servers. */
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import {
  type Animation,
  type Flight,
  type Frame,
  type ServerPicture,
  kindOfPacket,
  plainServer,
} from '../picture.js'
import { isOfMember, type MemberEvent } from './member-event.js'
import type { ElectionInput } from '../../../server/trace/member-input.js'

/** Seconds between two steps; real ones are too quick to see. */
const gap = 0.45
/** The longest pause between two steps. */
const maxPause = 1.5

/** The number of recent writes that a picture keeps for each server. */
const kept = 40

/** Leaders and learners record each half tick. So many milliseconds without a step mean that a server is down. */
const maxSilence = 10_000

/** Packets that repeat all the time. */
const routine = ['PING', 'SYNC', 'REVALIDATE']
const commits: readonly unknown[] = ['COMMIT', 'COMMITANDACTIVATE']
const informs: readonly unknown[] = ['INFORM', 'INFORMANDACTIVATE']

type Fields = Readonly<Record<string, unknown>>

/** Its `leader` is a sid, unlike a picture's. */
type Server = { -readonly [Field in keyof ServerPicture]: ServerPicture[Field] } & {
  readonly sid: number
  /** On a leader, the sid behind each connection. */
  readonly learners: Map<number, number>
}

/**
 * @param events of members of an ensemble, of one server or of several
 * @param shown the events that the animation shows; the others only change the servers
 */
export function animationOfMembers(
  events: readonly TraceEvent[],
  shown: ReadonlySet<TraceEvent> = new Set(events),
): Animation {
  const turns = events.filter(isOfMember).toSorted((a, b) => a.time - b.time)
  const sids = [...new Set(turns.flatMap(membersOf))].sort((a, b) => a - b)
  const servers = new Map(sids.map((sid) => [sid, newServer(sid)]))
  const flights = new Flights(sids)
  // Each write's label, by zxid: 1, 2, … in the order of appearance.
  const writes = new Map<unknown, string>()
  const frames: Frame[] = [frameOf(0, '', null, servers, writes)]
  const stops = findStops(turns)
  const shownUntil = turns.findLast((event) => shown.has(event))?.time ?? 0
  let last = turns[0]?.time ?? 0
  for (const event of turns) {
    const server = servers.get(Number(event.instance))!
    const waited = Math.min((event.time - last) / 1000, maxPause)
    last = event.time
    const at = frames.at(-1)!.at + Math.max(gap, waited)
    take(server, event, writes)
    const add = (text: string, moment: number) =>
      frames.push(frameOf(moment, text, sids.indexOf(server.sid), servers, writes))
    if (shown.has(event)) {
      flights.follow(server, event, writes, at)
      const text = sentenceOf(server.sid, event, writeOf(event.input, writes))
      if (text !== null) add(text, at)
    }
    if (!stops.has(event)) continue
    const log = server.log.filter(({ isOnDisk, isApplied }) => isOnDisk || isApplied)
    Object.assign(server, newServer(server.sid), { epoch: server.epoch, log })
    if (event.time <= shownUntil)
      add(`Server ${server.sid} crashes or stops: it records no more steps.`, at + gap)
  }
  return { frames, flights: flights.all }
}

/**
 * The last event of each process that has ended, since a crash leaves no record. It shows by a restart, which numbers its events
 * from 1 again, or by the silence of a server that should count ticks. That of a leader shows as soon as another one leads.
 */
function findStops(events: readonly MemberEvent[]): ReadonlySet<TraceEvent> {
  const [stops, latest] = [new Set<TraceEvent>(), new Map<string, MemberEvent>()]
  for (const event of events) {
    const before = latest.get(event.instance)
    if (before !== undefined && event.seq <= before.seq) stops.add(before)
    latest.set(event.instance, event)
  }
  const successor = events.findLast(
    ({ subsystem, input }) => subsystem === 'leader' && input.type === 'BEGIN',
  )
  for (const event of latest.values()) {
    const isSilent = event.subsystem !== 'election' && events.at(-1)!.time - event.time > maxSilence
    if (isSilent || (event.subsystem === 'leader' && event.time < (successor?.time ?? 0))) stops.add(event)
  }
  return stops
}

/** The servers that an event names. */
function membersOf({ instance, input }: MemberEvent): readonly number[] {
  const hasMembers = input.type === 'ENSEMBLE' || input.type === 'RECONFIGURED'
  return [Number(instance), ...(hasMembers ? [...input.voters, ...input.observers] : [])]
}

const newServer = (sid: number): Server => ({
  ...plainServer(String(sid), 'down'),
  sid,
  machine: 'server',
  state: 'down',
  learners: new Map(),
})

/** Updates a server's displayed state by one event. `after` is its machine's new state, and `vars.sent` has the packets sent. */
function take(
  server: Server,
  { subsystem, input, after = '', vars }: MemberEvent,
  writes: Map<unknown, string>,
): void {
  const { type } = input
  const sent = (vars?.['sent'] ?? []) as readonly Fields[]
  if (subsystem === 'election') {
    const { vote } = (vars ?? {}) as { readonly vote?: { readonly leader: number } }
    const isLooking = after.startsWith('looking')
    server.vote = isLooking && vote !== undefined ? String(vote.leader) : null
    if (isLooking)
      Object.assign(server, {
        role: 'looking',
        leader: null,
        isServing: false,
        machine: 'election',
        state: after,
      })
    else if (vote !== undefined) {
      server.role = vote.leader === server.sid ? 'leading' : 'following'
      server.leader = vote.leader === server.sid ? null : vote.leader
    }
    return
  }
  server.machine = subsystem === 'leader' ? 'leader' : 'follower'
  server.state = after
  server.isServing = after === 'broadcast' || after.startsWith('broadcast.')
  if (input.type === 'LEADERINFO' || input.type === 'NEWLEADER') server.epoch = input.epoch
  if (type === 'BEGIN') server.learners.clear()
  if ('sid' in input) server.learners.set(input.learner, input.sid)
  for (const each of sent)
    if (each['type'] === 'LEADERINFO' || each['type'] === 'NEWLEADER') server.epoch = each['epoch'] as number
  const proposed: readonly Fields[] = [input, ...sent].filter(
    (each) => each['type'] === 'PROPOSAL' || informs.includes(each['type']),
  )
  for (const each of proposed) {
    const zxid = each['zxid']
    if (!writes.has(zxid)) writes.set(zxid, String(writes.size + 1))
    const write = writes.get(zxid)!
    if (!server.log.some((entry) => entry.write === write))
      server.log = [...server.log.slice(-kept), { write, isOnDisk: false, isApplied: informs.includes(type) }]
  }
  // A leader applies the writes for which it sends a COMMIT.
  const told = sent.find((each) => commits.includes(each['type']))
  const write = writeOf(told ?? input, writes)
  if (write === '') return
  const upTo = server.log.findIndex((entry) => entry.write === write)
  if (type === 'LOGGED')
    server.log = server.log.map((entry, at) => (at <= upTo ? { ...entry, isOnDisk: true } : entry))
  if (commits.includes(type) || told !== undefined)
    server.log = server.log.map((entry, at) => (at <= upTo ? { ...entry, isApplied: true } : entry))
}

const writeOf = (fields: Fields, writes: ReadonlyMap<unknown, string>): string =>
  writes.get(fields['zxid']) ?? ''

function frameOf(
  at: number,
  text: string,
  actor: number | null,
  servers: ReadonlyMap<number, Server>,
  writes: ReadonlyMap<unknown, string>,
): Frame {
  const all = [...servers.values()]
  const applied = [...writes.values()]
    .slice(-kept)
    .filter((write) => all.some(({ log }) => log.some((entry) => entry.write === write && entry.isApplied)))
  return {
    at,
    text,
    rules: [],
    actor: actor === null ? null : `server ${actor}`,
    picture: {
      servers: all.map((server) => ({
        ...server,
        leader: server.leader === null ? null : all.findIndex(({ sid }) => sid === server.leader),
      })),
      clients: [],
      cut: [],
      committed: applied,
    },
  }
}

/** Messages by sender and receiver. Each ends when its receiver processes it, if the trace contains that. */
class Flights {
  readonly all: Flight[] = []

  constructor(private readonly sids: readonly number[]) {}

  follow(server: Server, event: MemberEvent, writes: ReadonlyMap<unknown, string>, at: number): void {
    const { subsystem, input, vars } = event
    const from =
      subsystem === 'election'
        ? input.type === 'NOTIFICATION' && input.from
        : subsystem === 'leader'
          ? 'learner' in input && server.learners.get(input.learner)
          : server.leader
    if (typeof from === 'number') this.end(from, server.sid, labelOf(input, writes), at)
    for (const sent of (vars?.['sent'] ?? []) as readonly Fields[]) {
      if (routine.includes(String(sent['type']))) continue
      const to =
        subsystem === 'election'
          ? sent['to']
          : subsystem === 'leader'
            ? server.learners.get(sent['to'] as number)
            : server.leader
      if (typeof to === 'number') this.begin(server.sid, to, sent, writes, at)
    }
  }

  private begin(
    from: number,
    to: number,
    fields: Fields,
    writes: ReadonlyMap<unknown, string>,
    at: number,
  ): void {
    this.all.push({
      id: this.all.length,
      from: `server ${this.sids.indexOf(from)}`,
      to: `server ${this.sids.indexOf(to)}`,
      label: labelOf(fields, writes),
      kind: 'vote' in fields ? 'vote' : kindOfPacket(String(fields['type'])),
      sentAt: at,
      endsAt: at + maxPause,
    })
  }

  private end(from: number, to: number, label: string, at: number): void {
    const [sender, receiver] = [from, to].map((sid) => `server ${this.sids.indexOf(sid)}`)
    const sent = this.all.findIndex(
      (each) => each.from === sender && each.to === receiver && each.label === label && each.endsAt! >= at,
    )
    if (sent !== -1) this.all[sent] = { ...this.all[sent]!, endsAt: at }
  }
}

function labelOf(fields: Fields, writes: ReadonlyMap<unknown, string>): string {
  const { vote, state } = fields as { readonly vote?: { readonly leader: number }; readonly state?: string }
  if (vote !== undefined) return state === 'looking' ? `vote ${vote.leader}` : `${vote.leader} leads`
  const epoch = typeof fields['epoch'] === 'number' ? ` ${fields['epoch']}` : ''
  return `${String(fields['type'])}${epoch} ${writeOf(fields, writes)}`.trimEnd()
}

/**
 * Explains a recorded step of a server in one sentence; null for routine steps.
 * @param write the step's write, if any
 */
function sentenceOf(
  sid: number,
  { subsystem, input, before, after = '' }: MemberEvent,
  write: string,
): string | null {
  const server = `Server ${sid}`
  if (subsystem === 'election') return ofElection(server, input, before, after)
  if (input.type === 'COMMIT' && after.startsWith('synchronization'))
    return `${server} is told to apply write ${write} before it serves clients.`
  if (input.type === 'FOLLOWERINFO') return `Server ${input.sid} connects to its leader, server ${sid}.`
  if (input.type === 'LEADERINFO') return `${server} is offered epoch ${input.epoch}.`
  return (subsystem === 'leader' ? ofLeader : ofLearner)(server, write)[input.type] ?? null
}

function ofElection(server: string, input: ElectionInput, before = '', after: string): string | null {
  const wasLooking = before.startsWith('looking')
  if (wasLooking && after === 'leading') return `${server} is elected and starts to lead.`
  if (wasLooking && !after.startsWith('looking')) return `${server} has found a leader.`
  switch (input.type) {
    case 'START':
      return `${server} starts and looks for a leader.`
    case 'LOOK':
      return `${server} has lost its leader and looks for a new one.`
    case 'NOTIFICATION': {
      const { from, state, vote } = input
      return state === 'looking'
        ? `${server} receives server ${from}'s vote for server ${vote.leader}.`
        : `${server} learns from server ${from} that server ${vote.leader} leads.`
    }
    default:
      return null
  }
}

const ofLeader = (server: string, write: string): Readonly<Record<string, string>> => ({
  ACKEPOCH: 'A follower accepts the new epoch.',
  PROPOSE: `${server} proposes a write to its followers.`,
  LOGGED: `${server} has write ${write} on disk.`,
  ACK: `A follower acknowledges ${write === '' ? 'that it has everything' : `write ${write}`}.`,
  CLOSED: `${server} loses the connection to a follower.`,
  GIVE_UP: `${server} has no quorum and stops leading.`,
})

const ofLearner: typeof ofLeader = (server, write) => ({
  DIFF: `${server} gets the writes that it lacks.`,
  TRUNC: `${server} must truncate its log.`,
  SNAP: `${server} gets a copy of the entire tree.`,
  NEWLEADER: `${server} has received everything, and writes it to disk.`,
  UPTODATE: `${server} is up to date and serves clients.`,
  PROPOSAL: `${server} receives write ${write}.`,
  LOGGED: `${server} has write ${write} on disk, and acknowledges it.`,
  COMMIT: `${server} applies write ${write}: its clients can read it.`,
  COMMITANDACTIVATE: `${server} applies write ${write}, which changes the servers of the ensemble.`,
  CLOSED: `${server} loses the connection to its leader.`,
  GIVE_UP: `${server} leaves its leader.`,
})
