/** One case's servers, the doors before them, and the client under test with its application. */
import { setTimeout as sleep } from 'node:timers/promises'
import {
  type ConnectRequest,
  type ConnectResponse,
  ErrorCode,
  type Request,
} from '../../../spec/vocabulary/index.js'
import { connectClient } from '../../client/io/client-socket.js'
import { type Client as OtherClient, connect } from '../../client/io/connect.js'
import type { EmbeddedServer } from '../../server/io/embedded-server.js'
import { freePort } from '../../base/io/free-ports.js'
import { waitUntil } from '../peer/wait-until.js'
import type { ProxiedMessage } from '../../compare/traffic/proxied-message.js'
import { DeviationError } from '../suite/judge/deviation.js'
import { SkippedCase } from '../suite/played-cases.js'
import type { Choice } from '../suite/result.js'
import { Adapter, type Answer, type Call, errorOf, type Settings } from './io/adapter.js'
import { CaseServers } from './io/case-servers.js'
import { type DoorConnection, type DoorLog, FrontDoor, type Seen } from './io/front-door.js'

export interface ClientStageOptions {
  /** The shell command that starts the adapter, with `{servers}` in place of the addresses. */
  readonly command: string
  /** Milliseconds to wait for an answer or a connection. */
  readonly patience: number
}

export class ClientStage {
  readonly lines: string[] = []
  readonly choices: Choice[] = []
  readonly servers = new CaseServers()
  /** For the adapter that is started next. */
  settings: Settings = {}
  private readonly log: DoorLog = { connections: [], seen: [], lines: this.lines }
  private readonly standalones: EmbeddedServer[] = []
  private readonly doors: FrontDoor[] = []
  private readonly others: OtherClient[] = []
  private running: Adapter | undefined

  constructor(readonly options: ClientStageOptions) {}

  /** Starts a server, and a door before it. @param isOpen whether the door accepts connections at once */
  async door(isOpen = true, server?: FrontDoor['server']): Promise<FrontDoor> {
    const behind = server ?? (await this.server())
    const name = this.doors.length === 0 ? '' : `server ${this.doors.length + 1}`
    const door = new FrontDoor(name, await freePort(), behind, this.log)
    this.doors.push(door)
    if (isOpen) await door.open()
    return door
  }

  /** @param keys of zoo.cfg */
  async server(keys?: Readonly<Record<string, string>>): Promise<EmbeddedServer> {
    const server = await this.servers.standalone(keys)
    this.standalones.push(server)
    return server
  }

  get first(): EmbeddedServer {
    return this.standalones[0]!
  }

  /** The first server crashes, and starts again with its data. */
  async restart(): Promise<void> {
    await this.first.kill()
    await this.first.start()
  }

  /** Starts the client, and waits until it has created `/a`. */
  async start(...doors: readonly FrontDoor[]): Promise<void> {
    this.launch(...doors)
    await this.createFirst()
  }

  async createFirst(): Promise<void> {
    const create = { op: 'create', path: '/a', data: 'one', ephemeral: false } as const
    // It fails where the first server refuses connections, and the client lets waiting requests fail (CLIENT-81).
    await this.eventually(create, 'CLIENT-66')
  }

  /** Starts the client without waiting for it. */
  launch(...doors: readonly FrontDoor[]): void {
    const note = (line: string): void => void this.lines.push(line)
    this.running = new Adapter(
      this.options.command,
      doors.map(({ address }) => address),
      this.settings,
      note,
    )
  }

  get adapter(): Adapter {
    return this.running!
  }

  /** A healthy client of the first server. */
  async other(): Promise<OtherClient> {
    const other = await connect(this.first.address)
    this.others.push(other)
    return other
  }

  // What the client does

  get connections(): readonly DoorConnection[] {
    return this.log.connections
  }

  get latest(): DoorConnection {
    return this.log.connections.at(-1)!
  }

  /** Messages of a type, over all connections, oldest first. */
  seen<T extends ProxiedMessage['type']>(
    type: T,
    connection?: DoorConnection,
  ): readonly (Seen & { readonly message: Extract<ProxiedMessage, { readonly type: T }> })[] {
    const is = (each: Seen): each is Seen & { readonly message: Extract<ProxiedMessage, { type: T }> } =>
      each.message.type === type && (connection === undefined || each.connection === connection)
    return this.log.seen.filter(is)
  }

  requests(...ops: readonly Request['op'][]): readonly Request[] {
    return this.seen('request').flatMap(({ message: { request } }) =>
      request && ops.includes(request.op) ? [request] : [],
    )
  }

  get handshakes(): readonly ConnectRequest[] {
    return this.seen('connect').map(({ message }) => message.request)
  }

  get welcomes(): readonly ConnectResponse[] {
    return this.seen('connected').flatMap(({ message: { response } }) =>
      response.timeOut > 0 ? [response] : [],
    )
  }

  /** Waits for a new connection that shakes hands. */
  async nextHandshake(rule: string, after: number, within = this.options.patience): Promise<ConnectRequest> {
    const look = (): ConnectRequest | undefined => this.handshakes[after]
    return this.until(rule, 'the client connects again', look, within)
  }

  // What the application does

  /** Calls the client and waits for the answer. */
  async ask(call: Call, rule = 'CLIENT-66'): Promise<Answer> {
    const id = this.adapter.call(call)
    return this.answer(id, rule)
  }

  async answer(id: number, rule = 'CLIENT-66'): Promise<Answer> {
    const answer = await this.until(rule, `call ${id} is answered`, () => this.adapter.answerTo(id))
    if (answer.type === 'error' && answer.error === 'unsupported')
      throw new SkippedCase('the adapter has no such operation')
    return answer
  }

  /** The result of a call that must succeed. */
  async expect(call: Call, rule: string): Promise<unknown> {
    const answer = await this.ask(call, rule)
    if (answer.type === 'result') return answer.result
    return this.deviates(rule, `${call.op} fails with ${errorOf(answer)}`, ['it succeeds'])
  }

  /** The result of a call that must succeed when the client has connected again. */
  async eventually(call: Call, rule: string, passing?: readonly unknown[]): Promise<unknown> {
    const answer = await this.lastingAnswer(call, rule, passing)
    if (answer.type === 'result') return answer.result
    return this.deviates(rule, `${call.op} fails with ${errorOf(answer)}`, ['it succeeds'])
  }

  /** Repeats a call while it fails with ConnectionLoss, as applications do. @param passing all such errors */
  async lastingAnswer(
    call: Call,
    rule: string,
    passing: readonly unknown[] = [ErrorCode.ConnectionLoss],
  ): Promise<Answer> {
    let answer: Answer | undefined
    const look = async (): Promise<Answer | undefined> => {
      if (answer !== undefined) await this.pause(100)
      answer = await this.ask(call, rule)
      return answer.type === 'error' && passing.includes(answer.error) ? undefined : answer
    }
    return this.until(rule, `${call.op} is answered after the client has connected again`, look)
  }

  /** How often the application was told of a state. */
  toldStates(state: string): number {
    return this.adapter.told.filter((each) => each.type === 'state' && each.state === state).length
  }

  // Judgement

  /** Waits until `look` returns a value; the rule is violated if it doesn't. Throws `AdapterFault` if the adapter breaks its format. */
  async until<T>(
    rule: string,
    what: string,
    look: () => T | undefined | Promise<T | undefined>,
    within = this.options.patience,
  ): Promise<T> {
    const isOver = (): boolean => this.adapter.fault !== undefined || this.adapter.ending !== undefined
    const found = await waitUntil(async () => {
      const value = await look()
      return value !== undefined ? { value } : isOver() ? 'over' : undefined
    }, within)
    if (typeof found === 'object') return found.value
    const { fault, ending, output } = this.adapter
    if (fault !== undefined) throw fault
    if (ending !== undefined)
      this.deviates('CLIENT-35', `the client's process ends with ${ending}${output && `: ${output}`}`, [what])
    return this.deviates(rule, `waited ${within / 1000} s in vain until ${what}`, [what])
  }

  /** Whether `look` returns a value within some milliseconds, where a rule doesn't demand it. */
  async soon(look: () => true | undefined, within: number): Promise<boolean> {
    return (await waitUntil(look, within)) !== undefined
  }

  deviates(rule: string, why: string, allowed: readonly string[]): never {
    throw new DeviationError(rule, why, allowed)
  }

  /** Records what the client does where a rule leaves the choice. */
  chooses(rule: string, text: string): void {
    this.choices.push({ rule, text })
  }

  /** Moves the client's session to a connection of the suite. The server closes the client's (SESSION-44). */
  takeSession(): ReturnType<typeof connectClient> {
    const { sessionId, passwd } = this.welcomes.at(-1)!
    return connectClient({ port: this.first.port, sessionId, passwd })
  }

  /** Ends the client's session at the server, as if it had expired. The client can't take it back meanwhile. */
  async expireSession(): Promise<void> {
    const open = this.doors.filter(({ isOpen }) => isOpen)
    for (const door of open) door.close()
    await (await this.takeSession()).close()
    for (const door of open) await door.open()
    this.lines.push(`  the session ends`)
  }

  async pause(ms: number): Promise<void> {
    await sleep(ms)
  }

  async clear(): Promise<void> {
    this.running?.signal('SIGKILL')
    for (const door of this.doors) door.close()
    await Promise.all(this.others.map((other) => other.close()))
    await this.servers.stop()
  }
}
