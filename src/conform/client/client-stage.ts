/**
 * The test fixture of a client case: real servers, a fault-injecting proxy in front of each, and the adapter process that drives the library
 * under test. `run-client-case.ts` creates one for each case, whose script calls its methods. A "welcome" is the response to a handshake.
 */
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
import { measureStalls } from '../suite/measure-stalls.js'
import { waitUntil } from '../suite/wait-until.js'
import { DeviationError } from '../suite/oracle/deviation.js'
import { SkippedCase } from '../suite/scripted-cases.js'
import type { Choice } from '../suite/result.js'
import {
  type Answer,
  type Call,
  create,
  errorOf,
  exists,
  isLost,
  isUnsupported,
  lossErrors,
} from './calls.js'
import { Adapter, type Settings } from './io/adapter.js'
import { CaseServers, readTransactions } from './io/case-servers.js'
import { FaultProxy } from './io/fault-proxy.js'
import type { ProxyConnection, ProxyLog, ObservedFrame } from './io/proxy-connection.js'
import { changesOf } from './oracle/changes.js'
import { ClientHistory } from './oracle/history.js'
import { findFatal } from './oracle/validate-run.js'
import { ServerValues, sessionTimeout } from './server-values.js'
import { masked } from '../suite/oracle/failure-code.js'
import type { ProxiedMessage } from '../../server/trace/client-input.js'

/** Milliseconds between two validations of a case that waits. */
const validateInterval = 1000

export interface ClientStageOptions {
  /** The shell command that starts the adapter, with `{servers}` in place of the addresses. */
  readonly command: string
  /** Milliseconds to wait for an answer or a connection. */
  readonly replyTimeout: number
}

export class ClientStage {
  readonly lines: string[] = []
  readonly choices: Choice[] = []
  readonly servers = new CaseServers()
  /** For the adapter that is started next. */
  settings: Settings = {}
  /** For the adapter that is started next; empty for none. */
  chroot = ''
  readonly values = new ServerValues()
  private readonly log: ProxyLog = { connections: [], seen: [], lines: this.lines, values: this.values }
  private readonly standalones: EmbeddedServer[] = []
  private readonly proxies: FaultProxy[] = []
  private readonly others: OtherClient[] = []
  private running: Adapter | undefined
  private stopMeasuring: (() => number) | undefined

  constructor(readonly options: ClientStageOptions) {}

  /** Starts a server, and a proxy before it. @param isOpen whether the proxy accepts connections at once */
  async proxy(isOpen = true, server?: FaultProxy['server']): Promise<FaultProxy> {
    const behind = server ?? (await this.server())
    const name = this.proxies.length === 0 ? '' : `server ${this.proxies.length + 1}`
    const proxy = new FaultProxy(name, await freePort(), behind, this.log)
    this.proxies.push(proxy)
    if (isOpen) await proxy.open()
    return proxy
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
  async start(...proxies: readonly FaultProxy[]): Promise<void> {
    this.launch(...proxies)
    await this.createFirst()
  }

  async createFirst(): Promise<void> {
    // It fails where the first server refuses connections, and the client lets waiting requests fail (CLIENT-81).
    await this.eventually(create('/a', 'one'), 'CLIENT-66')
  }

  /** Starts the client without waiting for it. */
  launch(...proxies: readonly FaultProxy[]): void {
    const note = (line: string): void => void this.lines.push(line)
    this.stopMeasuring ??= measureStalls()
    this.running = new Adapter(
      this.options.command,
      `${proxies.map(({ address }) => address).join(',')}${this.chroot}`,
      this.settings,
      note,
    )
  }

  get adapter(): Adapter {
    return this.running!
  }

  get strayLine(): string | undefined {
    return this.running?.strayLine
  }

  /** A healthy client of the first server. */
  async other(): Promise<OtherClient> {
    const other = await connect(this.first.address)
    this.others.push(other)
    return other
  }

  // Observing the client's traffic

  /** Includes connections for four-letter words, and ones on which the client has sent nothing. */
  get allConnections(): readonly ProxyConnection[] {
    return this.log.connections
  }

  /** The connections that ask for a session. A client can open others at any time, to ask a server for its state. */
  get connections(): readonly ProxyConnection[] {
    return this.log.connections.filter(({ purpose }) => purpose === 'session')
  }

  get latest(): ProxyConnection {
    return this.connections.at(-1)!
  }

  /** Messages of a type, over all connections, oldest first. */
  seen<T extends ProxiedMessage['type']>(
    type: T,
    connection?: ProxyConnection,
  ): readonly (ObservedFrame & { readonly message: Extract<ProxiedMessage, { readonly type: T }> })[] {
    const is = (
      each: ObservedFrame,
    ): each is ObservedFrame & { readonly message: Extract<ProxiedMessage, { type: T }> } =>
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
  async nextHandshake(
    rule: string,
    after: number,
    within = this.options.replyTimeout,
  ): Promise<ConnectRequest> {
    const look = (): ConnectRequest | undefined => this.handshakes[after]
    return this.until(rule, 'no-reconnect', 'the client connects again', look, within)
  }

  /** Ends the connection, and delays the next welcome, so that the calls which `act` makes wait for it. */
  async duringHandshake(proxy: FaultProxy, act: () => void): Promise<void> {
    const before = this.connections.length
    proxy.next('connected', () => 'hold')
    proxy.cut()
    const holding = () => this.connections.slice(before).find(({ isHolding }) => isHolding)
    const held = await this.until('CLIENT-66', 'no-reconnect', 'the client connects again', holding)
    act()
    await this.pause(300)
    held.release()
  }

  /** Waits until the client works again. The call comes late, so that it doesn't race with the watches that the client sets again. */
  async reconnected(rule = 'CLIENT-66'): Promise<void> {
    const isBack = () =>
      !this.latest.isCut &&
      this.latest.endedAt === undefined &&
      this.seen('connected', this.latest).length > 0
    await this.soon(() => isBack() || undefined, sessionTimeout)
    const parts = (): number =>
      this.seen('request', this.latest).filter(({ message }) => message.request?.op.startsWith('setWatches'))
        .length
    // A client may split `setWatches`. Waits up to 1 s for the first request, and then until none has come for 300 ms.
    for (let sent = 0; await this.soon(() => parts() > sent || undefined, sent === 0 ? 1000 : 300);)
      sent = parts()
    await this.eventually(exists('/'), rule)
  }

  // Calling the client's API

  /** Calls the client and waits for the answer. */
  async ask(call: Call, rule = 'CLIENT-66'): Promise<Answer> {
    const id = this.adapter.call(call)
    return this.answer(id, rule)
  }

  async answer(id: number, rule = 'CLIENT-66'): Promise<Answer> {
    const answer = await this.until(rule, 'no-outcome', `call ${id} is answered`, () =>
      this.adapter.answerTo(id),
    )
    if (isUnsupported(answer))
      throw new SkippedCase(`the adapter has no ${this.adapter.calls[id - 1]!.call.op}`)
    return answer
  }

  /** Makes calls one after another. The oracle compares their outcomes with the replies; here they only must not be lost. */
  async perform(rule: string, ...calls: readonly Call[]): Promise<void> {
    for (const call of calls) {
      const answer = await this.ask(call, rule)
      if (answer.type === 'error' && isLost(answer))
        this.deviates(
          rule,
          `loses-connection ${call.op}`,
          `${call.op} fails with ${errorOf(answer)} on a healthy server`,
          ["the server's answer"],
        )
    }
  }

  /** The result of a call that must succeed. */
  async expect(call: Call, rule: string): Promise<unknown> {
    return this.expectResult(call, await this.ask(call, rule), rule)
  }

  /** An answer's result. An error violates the rule. */
  expectResult(call: Call, answer: Answer, rule: string): unknown {
    if (answer.type === 'result') return answer.result
    return this.deviates(
      rule,
      `call-fails ${call.op} ${masked(errorOf(answer))}`,
      `${call.op} fails with ${errorOf(answer)}`,
      ['it succeeds'],
    )
  }

  /** The result of a call that must succeed when the client has connected again. */
  async eventually(call: Call, rule: string, passing?: readonly unknown[]): Promise<unknown> {
    const before = this.adapter.calls.length
    const answer = await this.lastingAnswer(call, rule, passing)
    // CLIENT-33: an attempt whose answer was lost may have created the znode.
    const isRepeated = this.adapter.calls.length > before + 1
    if (isRepeated && answer.type === 'error' && answer.error === ErrorCode.NodeExists) return undefined
    return this.expectResult(call, answer, rule)
  }

  /** Repeats a call while its connection is lost, as applications do. @param passing the errors to retry */
  async lastingAnswer(call: Call, rule: string, passing: readonly unknown[] = lossErrors): Promise<Answer> {
    let answer: Answer | undefined
    const look = async (): Promise<Answer | undefined> => {
      if (answer !== undefined) await this.pause(100)
      answer = await this.ask(call, rule)
      return answer.type === 'error' && passing.includes(answer.error) ? undefined : answer
    }
    return this.until(
      rule,
      `never-recovers ${call.op}`,
      `${call.op} is answered after the client has connected again`,
      look,
    )
  }

  /** How often the client has reported this connection state. */
  toldStates(state: string): number {
    return this.adapter.told.filter((each) => each.type === 'state' && each.state === state).length
  }

  // Verdict

  history(): ClientHistory {
    const { calls, told } = this.adapter
    const readChanges = () => changesOf(readTransactions(this.first), (zxid) => this.values.showZxid(zxid))
    return new ClientHistory({ calls, told, frames: this.log.seen, chroot: this.chroot, readChanges })
  }

  /** Returns the suite's longest stall since the client's launch, in milliseconds. */
  finishMeasuring(): number {
    // A server that waits for its disk is as silent as a process that doesn't run.
    return this.allConnections.reduce(
      (max, { maxDelay }) => Math.max(max, maxDelay),
      this.stopMeasuring?.() ?? 0,
    )
  }

  /** The client is not to blame for an answer or an event that the suite couldn't read. */
  skipIfGarbled(): void {
    const { garbledLine } = this.adapter
    if (garbledLine !== undefined) throw new SkippedCase(garbledLine)
  }

  /** Waits until `look` returns a value; the rule is violated if it doesn't. Ends early if the oracle finds the cause. */
  async until<T>(
    rule: string,
    code: string,
    what: string,
    look: () => T | undefined | Promise<T | undefined>,
    within = this.options.replyTimeout,
  ): Promise<T> {
    let validatedAt = performance.now()
    const isOver = (): boolean => {
      if (this.adapter.ending !== undefined) return true
      if (performance.now() - validatedAt < validateInterval) return false
      const isFatal = findFatal(this.history()) !== undefined
      validatedAt = performance.now()
      return isFatal || this.adapter.garbledLine !== undefined
    }
    const found = await waitUntil(async () => {
      const value = await look()
      return value !== undefined ? { value } : isOver() ? 'over' : undefined
    }, within)
    if (typeof found === 'object') return found.value
    this.skipIfGarbled()
    const { ending, output } = this.adapter
    if (ending !== undefined)
      this.deviates(
        'CLIENT-35',
        `exits ${code} ${ending.startsWith('SIG') ? ending : 'status'} ${masked(output.split('\n')[0]!)}`,
        `the client's process ends with ${ending}${output && `: ${output}`}`,
        [what],
      )
    return this.deviates(rule, code, `waited ${within / 1000} s in vain until ${what}`, [what])
  }

  /** Whether `look` returns a value within some milliseconds, where a rule doesn't demand it. */
  async soon(look: () => true | undefined, within: number): Promise<boolean> {
    return (await waitUntil(look, within)) !== undefined
  }

  deviates(rule: string, code: string, why: string, allowed: readonly string[]): never {
    throw new DeviationError(rule, code, why, allowed)
  }

  /** Records what the client does where a rule leaves the choice. */
  chooses(rule: string, text: string): void {
    this.choices.push({ rule, text })
  }

  /** Moves the client's session to a connection of the suite. The server closes the client's (SESSION-44). */
  takeSession(): ReturnType<typeof connectClient> {
    const { sessionId, passwd } = this.values.realHandshake({ ...this.welcomes.at(-1)!, lastZxidSeen: 0n })
    return connectClient({ port: this.first.port, sessionId, passwd })
  }

  /** Ends the client's session at the server, as if it had expired. The client can't take it back meanwhile. */
  async expireSession(): Promise<void> {
    const open = this.proxies.filter(({ isOpen }) => isOpen)
    for (const proxy of open) proxy.close()
    await (await this.takeSession()).close()
    for (const proxy of open) await proxy.open()
    this.lines.push(`  the session ends`)
  }

  async pause(ms: number): Promise<void> {
    await sleep(ms)
  }

  async clear(): Promise<void> {
    this.running?.signal('SIGKILL')
    for (const proxy of this.proxies) proxy.close()
    await Promise.all(this.others.map((other) => other.close()))
    await this.servers.stop()
  }
}
