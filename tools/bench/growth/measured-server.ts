/** The measured server as a row sees it: its sessions, words, commands and jobs. */
import { fork } from 'node:child_process'
import { connect } from 'node:net'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import type { Request } from '../../../spec/vocabulary/index.js'
import { type Client, connect as connectClient } from '../../../src/client/io/connect.js'
import { createRequest, sendRequest } from '../../../src/server/io/http.js'
import { CountingSession } from './counting-session.js'
import type { MeasuredProcess, Ports } from './measured-process.js'

/** Connections that are opened at once. More would overflow the port's backlog. */
const batch = 50

export class MeasuredServer {
  /** The sessions that are connected, oldest first. */
  readonly sessions: CountingSession[] = []
  private readonly child = fork(new URL('./measured-process.js', import.meta.url), {
    execArgv: ['--expose-gc'],
  })
  private ports!: Ports
  private library: Promise<Client> | undefined

  /** Starts an empty server, or an ensemble, with one session. */
  async start(servers: number): Promise<void> {
    this.ports = await this.call('start', servers)
    await this.connect(1)
  }

  /** A client of `zoospec/client`, until `stop`. */
  client(): Promise<Client> {
    return (this.library ??= this.connectClient())
  }

  /** Another such client, which the caller closes. */
  connectClient(): Promise<Client> {
    return connectClient(`127.0.0.1:${this.ports.client}`, { sessionTimeout: 40_000 })
  }

  async stop(): Promise<void> {
    await (await this.library)?.close()
    this.library = undefined
    await this.disconnect()
    await this.call('stop')
  }

  /** Ends the process. */
  close(): void {
    this.child.kill()
  }

  call<Method extends keyof MeasuredProcess>(
    method: Method,
    ...parameters: Parameters<MeasuredProcess[Method]>
  ): Promise<Awaited<ReturnType<MeasuredProcess[Method]>>> {
    return new Promise((resolve, reject) => {
      const ended = (): void => reject(new Error(`the server's process ended during ${method}`))
      this.child.once('exit', ended).once('message', ({ result }: { result: never }) => {
        this.child.off('exit', ended)
        resolve(result)
      })
      this.child.send([method, ...parameters], (error) => error !== null && ended())
    })
  }

  async connect(count: number): Promise<void> {
    for (let left = count; left > 0; left -= batch) {
      const more = Array.from({ length: Math.min(left, batch) }, () => new CountingSession(this.ports.client))
      this.sessions.push(...more)
      await Promise.all(more.map((session) => session.greet()))
    }
  }

  /** Closes all connections. Their sessions stay. */
  async disconnect(): Promise<void> {
    for (const session of this.sessions.splice(0)) session.disconnect()
    await this.call('awaitNoConnections')
  }

  async reconnect(count = 1): Promise<void> {
    await this.disconnect()
    await this.connect(count)
  }

  /** Sends requests in the first session. */
  ask(requests: readonly Request[], expected?: number): Promise<void> {
    return this.sessions[0]!.ask(requests, expected)
  }

  async askEach(requests: (session: number) => readonly Request[]): Promise<void> {
    await Promise.all(this.sessions.map((session, at) => session.ask(requests(at))))
  }

  async word(word: string): Promise<void> {
    const socket = connect(this.ports.client, '127.0.0.1')
    socket.write(word === 'stmk' ? word + '\0'.repeat(8) : word)
    const answer = await buffer(socket)
    if (answer.length === 0) throw new Error(`${word} has no answer`)
  }

  async http(port: 'admin' | 'metrics', path: string, body?: Buffer): Promise<Buffer> {
    const options = { method: body === undefined ? 'GET' : 'POST', headers: { authorization: 'digest a:b' } }
    const request = createRequest(new URL(`http://127.0.0.1:${this.ports[port]}${path}`), {
      ...options,
      agent: false,
    })
    const response = await sendRequest(request, body && Readable.from([body]))
    const answer = await buffer(response)
    if (response.statusCode !== 200 || answer.includes('"error" : "'))
      throw new Error(`${path} was answered with ${response.statusCode}: ${answer.toString('utf8', 0, 200)}`)
    return answer
  }
}
