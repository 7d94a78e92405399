/**
 * Generates the tutorial's animations of clients: a discrete-event simulation in which the spec's service answers their
 * requests.
 *
 * `at` is a time in seconds of the animation, and `now` the service's clock in milliseconds. Each step adds a `Frame`, at least `gap`
 * after the previous one. `agenda` is the event queue. Servers count from 0, but from 1 in commands and captions.
 */
import type { ServiceEvent, ServiceOutput } from '../../../../spec/service/service-events.js'
import type { Service } from '../../../../spec/service/service-state.js'
import { service } from '../../../../spec/service/standard-service.js'
import { passwordOf } from '../../../../spec/session/password.js'
import { defaultSettings } from '../../../../spec/tree/default-settings.js'
import type { Request, SessionId } from '../../../../spec/vocabulary/index.js'
import type { Watches } from '../../../../spec/watcher/watcher-model.js'
import type { Tree } from '../../../../spec/tree/tree-types.js'
import { parseRequest } from '../../../compare/scenario/scenario-command.js'
import type { AvailableCommand, Animator, AutomaticStep } from '../animator.js'
import type { Animation, Frame, Place } from '../picture.js'
import { Agenda, gap, type AgendaItem } from './agenda.js'
import { type Client, drawClients } from './clients-picture.js'
import { ServingServers } from './serving-servers.js'
import {
  labelOfOutput,
  labelOfRequest,
  narrateExpiry,
  narrateServer,
  narrateOutput,
  narrateServed,
} from './narrate-clients.js'

/** Seconds that a server takes to react, and seconds before a scripted command. */
const work = 0.5
const pause = 0.8
/** Seconds that an election takes. */
const electing = 2
/** Sessions end this long after the last sign of their client, in milliseconds. */
const timeOut = 6000
/** Milliseconds since 1970, at the start of a tick. */
const start = 1_600_000_000_000

export class ClientsAnimation implements Animator {
  readonly canHold = false
  private readonly frames: Frame[] = []
  private readonly clients: Client[] = []
  private readonly requests = new Map<string, Request>()
  /** The client that asked for each session. It doesn't know the session if the response was lost. */
  private readonly owners = new Map<SessionId, Client>()
  /** The commands and the automatic steps so far, to repeat them in another animation. */
  private readonly done: { readonly command?: string; readonly at: number }[] = []
  private readonly agenda = new Agenda(() => this.end)
  private state = service.initial(defaultSettings, { now: start }) as Service<Watches>
  private readonly serving: ServingServers
  /** When the current leader was elected, in milliseconds: it gives each session its whole timeout. */
  private ledSince = start
  private connections = 0
  private xid = 0

  constructor(
    private readonly servers: number,
    names: readonly string[],
  ) {
    this.serving = new ServingServers(servers)
    for (const name of names)
      this.clients.push({
        name,
        session: 0n,
        connection: null,
        server: 0,
        comesBack: false,
        says: '',
        mood: 'idle',
      })
    this.add(0, { text: '', rules: [], actor: null })
  }

  get animation(): Animation {
    return { frames: this.frames, flights: this.agenda.flights }
  }

  get end(): number {
    return this.frames.at(-1)!.at
  }

  next(): AutomaticStep | undefined {
    const [first] = [...this.agenda.pending, ...this.overdue()].sort((a, b) => a.due - b.due)
    return first && { due: first.due, take: () => this.takePending(first) }
  }

  doable(): readonly AvailableCommand[] {
    return doableNow(this.clients, this.serving, this.state.tree)
  }

  /** `crash 1`, `start 1`, `A connect 2`, `A disconnect`, or a request as scenarios write them: `A getData /config watch`. */
  do(command: string, moment?: number): void {
    const [, name = '', text = ''] = /^(\w+) (.*)$/.exec(command) ?? []
    const at = Math.max(this.end + gap, moment ?? this.end + pause)
    this.done.push({ command, at })
    if (name === 'crash' || name === 'start') return this.changeServer(name, Number(text) - 1, at)
    const client = this.clients.find((each) => each.name === name)
    if (client === undefined) throw new Error(`"${command}" does not begin with a client's name`)
    const [, server] = /^connect (\d+)$/.exec(text) ?? []
    if (server !== undefined) {
      if (!this.serves(Number(server) - 1)) throw new Error(`server ${server} serves no clients now`)
      this.connect(client, Number(server) - 1, at)
    } else if (text === 'disconnect') this.disconnect(client, at)
    else this.ask(client, text, at)
  }

  /** Rewinds: replays the steps up to a moment in a new animation. */
  upTo(moment: number): ClientsAnimation {
    const animation = new ClientsAnimation(
      this.servers,
      this.clients.map(({ name }) => name),
    )
    const count = this.done.findLastIndex(({ at }) => at <= moment) + 1
    for (const { command, at } of this.done.slice(0, count))
      if (command === undefined) animation.next()!.take()
      else animation.do(command, at)
    return animation
  }

  private serves(server: number): boolean {
    return this.serving.leader !== null && this.serving.isUp[server] === true
  }

  private changeServer(change: 'crash' | 'start', server: number, at: number): void {
    const { serving } = this
    if (serving.isUp[server] !== (change === 'crash'))
      throw new Error(`"${change} ${server + 1}" is not possible here`)
    const before = serving.leader
    serving[change](server)
    for (const client of this.clients)
      if (client.connection !== null && !this.serves(client.server)) this.drop(client, at, true)
    this.add(at, {
      text: narrateServer(server, change, before, serving),
      rules: ['ENSEMBLE-20'],
      actor: `server ${server}`,
    })
    if (serving.leader === null && serving.hasQuorum)
      this.agenda.after(at, electing, (then) => this.elect(then))
    else this.agenda.after(at, work, (then) => this.comeBack(then))
  }

  private elect(at: number): void {
    const { serving } = this
    if (serving.leader !== null || !serving.hasQuorum) return
    const leader = serving.elect() + 1
    this.ledSince = this.timeAt(at)
    this.add(at, {
      text: `The others elect server ${leader}. It has the same data, and all sessions continue.`,
      rules: ['ELECTION-20'],
      actor: `server ${leader - 1}`,
    })
    this.agenda.after(at, work, (then) => this.comeBack(then))
  }

  /** Clients that have lost their server connect to another one, one after the other. */
  private comeBack(at: number): void {
    const client = this.clients.find(({ connection, comesBack }) => connection === null && comesBack)
    const server = this.serving.isUp.indexOf(true)
    if (client === undefined || !this.serves(server)) return
    this.connect(client, server, at)
    this.agenda.after(at, work, (then) => this.comeBack(then))
  }

  /** Connects a client to a server, from 0. It asks for the session that it had, if any. */
  private connect(client: Client, server: number, at: number): void {
    const { name } = client
    client.comesBack = false
    client.server = server
    client.says = client.session === 0n ? 'connecting' : 'reconnecting'
    client.mood = 'waiting'
    const connection = ++this.connections
    client.connection = connection
    const isNew = client.session === 0n
    this.send(client, at, isNew ? 'connect' : 'same session', (arrival) => {
      if (client.connection !== connection) return
      const grant = BigInt(0x100 + connection)
      const asked = client.session
      this.owners.set(grant, client)
      this.step(arrival, {
        type: 'connect',
        connection,
        address: '127.0.0.1',
        request: {
          protocolVersion: 0,
          lastZxidSeen: 0n,
          timeOut,
          sessionId: asked,
          passwd: asked === 0n ? new Uint8Array(16) : passwordOf(asked),
        },
        grant: { sessionId: grant, passwd: passwordOf(grant) },
        now: this.timeAt(arrival),
      })
    })
    const text = isNew
      ? `Client ${name} connects to server ${server + 1} and asks for a session.`
      : `Client ${name} connects to server ${server + 1} and asks for its earlier session.`
    this.add(at, { text, rules: [isNew ? 'SESSION-10' : 'SESSION-41'], actor: this.placeOf(client) })
  }

  private ask(client: Client, line: string, at: number): void {
    const { name, connection } = client
    if (connection === null) throw new Error(`client ${name} is not connected`)
    const request = parseRequest(line)
    const xid = ++this.xid
    this.requests.set(`${connection} ${xid}`, request)
    client.says = labelOfRequest(request)
    client.mood = 'waiting'
    this.send(client, at, labelOfRequest(request), (arrival) => {
      if (client.connection !== connection) return
      this.step(arrival, { type: 'request', connection, xid, request, now: this.timeAt(arrival) })
      this.agenda.after(arrival, work, (then) => this.serve(client, connection, request, then))
    })
    this.add(at, {
      text: `Client ${name} asks server ${client.server + 1}: ${labelOfRequest(request)}.`,
      rules: ['SERVICE-11'],
      actor: this.placeOf(client),
    })
  }

  /** The client's connection breaks; it does not close its session. */
  private disconnect(client: Client, at: number): void {
    const { name } = client
    if (client.connection === null) throw new Error(`client ${name} is not connected`)
    this.drop(client, at, false)
    this.add(at, {
      text: `Client ${name} loses its connection. Its session continues for a while.`,
      rules: ['SESSION-40'],
      actor: this.placeOf(client),
    })
  }

  private drop(client: Client, at: number, comesBack: boolean): void {
    const connection = client.connection!
    const isOpen = this.state.connections.get(connection)?.life === 'open'
    if (isOpen) this.step(at, { type: 'disconnect', connection, now: this.timeAt(at) })
    Object.assign(client, { connection: null, comesBack, says: 'no connection', mood: 'failed' })
  }

  private serve(client: Client, connection: number, request: Request, at: number): void {
    // Nobody executes the request of a connection that has ended with its server.
    if (this.state.connections.get(connection)?.life !== 'open') return
    const before = this.state
    const rules = this.step(at, { type: 'serve', connection, now: this.timeAt(at) })
    this.add(at, {
      text: narrateServed(client.name, request, before, this.state),
      rules,
      actor: `server ${client.server}`,
    })
  }

  /** Sends a client's message to its server. */
  private send(client: Client, at: number, label: string, arrive: (at: number) => void): void {
    const ends = { from: this.placeOf(client), to: `server ${client.server}` } as const
    this.agenda.send(ends, at, { label, kind: 'client' }, arrive)
  }

  /** Applies an event to the service, and sends its outputs. */
  private step(at: number, event: ServiceEvent): readonly string[] {
    const step = service.step(this.state, event)
    if (!step.ok) throw new Error(`${event.type}: ${step.why} (${step.rule})`)
    this.state = step.state as Service<Watches>
    for (const output of step.outputs) this.answer(at, output)
    return step.rules
  }

  private answer(at: number, output: ServiceOutput): void {
    const client = this.clients.find(({ connection }) => connection === output.connection)
    if (client === undefined) return
    const request =
      output.type === 'reply' ? this.requests.get(`${output.connection} ${output.reply.xid}`) : undefined
    if (request?.op === 'ping') return
    const ends = { from: `server ${client.server}`, to: this.placeOf(client) } as const
    this.agenda.send(ends, at, labelOfOutput(output, request), (arrival) => {
      if (client.connection !== output.connection) return
      const { says, mood, ...step } = narrateOutput(client.name, output, request)
      client.says = says
      client.mood = mood
      if (output.type === 'connected') client.session = mood === 'failed' ? 0n : output.response.sessionId
      if (output.type === 'closed' || (mood === 'failed' && output.type === 'connected'))
        client.connection = null
      this.add(Math.max(arrival, this.end + gap), { ...step, actor: this.placeOf(client) })
    })
  }

  /** Sessions whose clients are silent, with the time when they expire. */
  private overdue(): readonly AgendaItem[] {
    // Only a leader ends sessions.
    if (this.serving.leader === null) return []
    return [...this.state.sessions.values()].flatMap(({ id, heard, connection }) => {
      if (connection !== null) return []
      // Sessions expire at ticks: round the deadline up, add one tick, and convert to seconds of the animation.
      const { tickTime } = this.state.settings
      const due =
        (Math.ceil((Math.max(heard, this.ledSince) + timeOut - start) / tickTime + 1) * tickTime) / 1000
      const owner = this.owners.get(id)!
      const isSilent = owner.session === id && owner.connection === null
      const nextSecond = Math.floor(this.end + 1)
      if (nextSecond < due && isSilent)
        return [{ due: nextSecond, take: () => this.waitFor(owner, nextSecond) }]
      return [{ due, take: () => this.expire(id, Math.max(due, this.end + gap)) }]
    })
  }

  /** Adds a frame for each second of silence, so that the session's countdown is visible. */
  private waitFor({ name }: Client, at: number): void {
    const text = `Client ${name} is silent. Unless it is back before its timeout, its session ends.`
    this.add(Math.max(at, this.end + gap), { text, rules: ['SESSION-31'], actor: null })
  }

  private expire(session: SessionId, at: number): void {
    const before = this.state
    const now = this.timeAt(at)
    this.step(at, { type: 'giveUp', session, now })
    const rules = this.step(at, { type: 'expire', session, now })
    const { name, session: known } = this.owners.get(session)!
    const text =
      known === session
        ? narrateExpiry(name, before, this.state)
        : `A session expires that client ${name} asked for, but never received.`
    this.add(at, { text, rules, actor: null })
  }

  private takePending(item: AgendaItem): void {
    this.agenda.remove(item)
    this.keepAlive(item.due)
    item.take()
    this.done.push({ at: Math.max(item.due, this.end) })
  }

  /** Clients ping while they are connected. Pings aren't shown, because they would hide the other messages. */
  private keepAlive(at: number): void {
    for (const { connection } of this.clients) {
      const open = connection === null ? undefined : this.state.connections.get(connection)
      if (open?.life !== 'open' || open.waiting.length > 0) continue
      const now = Math.max(this.state.now, this.timeAt(at))
      const xid = -2
      this.requests.set(`${open.id} ${xid}`, { op: 'ping' })
      this.step(at, { type: 'request', connection: open.id, xid, request: { op: 'ping' }, now })
      this.step(at, { type: 'serve', connection: open.id, now })
    }
  }

  private add(at: number, frame: Omit<Frame, 'at' | 'picture'>): void {
    const now = this.timeAt(at)
    this.frames.push({
      ...frame,
      at,
      picture: drawClients(this.state, this.clients, this.serving, now, timeOut),
    })
  }

  private placeOf(client: Client): Place {
    return `client ${this.clients.indexOf(client)}`
  }

  private timeAt(at: number): number {
    return Math.max(this.state.now, start + Math.round(at * 1000))
  }
}

/** Requests that make sense with a tree, with their labels. */
function requestsFor(tree: Tree): readonly (readonly [string, string])[] {
  const path = [...tree.keys()].find((each) => each !== '/' && !each.startsWith('/zookeeper'))
  if (path === undefined)
    return [
      ['create /config data=1', 'Create /config'],
      ['create /lock mode=ephemeral', 'Create /lock, ephemeral'],
    ]
  const { version } = tree.get(path)!
  return [
    [`getData ${path} watch`, `Read ${path} and watch it`],
    [`setData ${path} data=${version + 2}`, `Change ${path}`],
    [`delete ${path}`, `Delete ${path}`],
  ]
}

/** What users can do to clients and their servers: `A connect 2`, `crash 1`. */
function doableNow(
  clients: readonly Client[],
  { isUp, leader }: ServingServers,
  tree: Tree,
): readonly AvailableCommand[] {
  const ofServers = isUp.map((isRunning, at): AvailableCommand => ({
    command: `${isRunning ? 'crash' : 'start'} ${at + 1}`,
    label: isRunning ? 'Crash' : 'Start',
    to: [`server ${at}`],
  }))
  const ofClients = clients.flatMap((client, place) => {
    const { name, connection } = client
    const ways =
      connection === null
        ? isUp.flatMap((isRunning, at) =>
            isRunning && leader !== null ? [[`connect ${at + 1}`, `Connect to server ${at + 1}`]] : [],
          )
        : [['disconnect', 'Break the connection'], ...requestsFor(tree)]
    return ways.map(([command, label]) => ({
      command: `${name} ${command}`,
      label: label!,
      to: [`client ${place}` as const],
    }))
  })
  return [...ofServers, ...ofClients]
}
