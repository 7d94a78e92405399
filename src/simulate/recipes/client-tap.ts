/** Decodes the real client library's traffic in the simulation, and feeds it to the same oracles that check the simulated clients. */
import type { ConnectRequest, ConnectResponse, Request } from '../../../spec/vocabulary/index.js'
import { Xid } from '../../../spec/vocabulary/index.js'
import { ConnectionReader } from '../../compare/traffic/connection-reader.js'
import type { EnsembleClientOptions } from '../ensemble/ensemble-client.js'
import type { ClientHistory } from '../ensemble/oracle/client-history.js'
import type { SetWatches } from '../ensemble/oracle/client-watches.js'
import type { Hello } from '../ensemble/oracle/handshake.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { AnswerTimes } from './answer-times.js'
import type { ProxiedMessage, Side } from '../../server/trace/client-input.js'

export class ClientTap {
  /** The host that has sent the last bytes. */
  heardFrom = ''
  private host = ''
  private reader: ConnectionReader | undefined
  private readonly messages: ProxiedMessage[] = []
  /** The number of the current connection, to distinguish requests. */
  private connections = 0
  private history: ClientHistory | undefined
  private asked: Hello | undefined
  /** The `setWatches` requests without a reply. */
  private watchesToSet: SetWatches[] = []

  constructor(
    private readonly options: Pick<EnsembleClientOptions, 'historyOf' | 'greeted' | 'sessionOpened'>,
    private readonly times: AnswerTimes,
  ) {}

  opened(host: string): void {
    this.host = host
    this.connections++
    this.watchesToSet = []
    this.reader = new ConnectionReader((message) => this.messages.push(message))
  }

  sent(bytes: Uint8Array): void {
    this.read('client', Buffer.from(bytes))
  }

  received(bytes: Buffer): void {
    this.heardFrom = this.host
    this.read('server', bytes)
  }

  private read(from: Side, bytes: Buffer): void {
    this.reader!.read(from, bytes)
    for (const message of this.messages.splice(0)) this.take(message)
  }

  private take(message: ProxiedMessage): void {
    switch (message.type) {
      case 'connect':
        return this.greets(message.request)
      case 'connected':
        this.times.connected(message.response.timeOut)
        return this.greeted(message.response)
      case 'request':
        this.times.sent(message.xid)
        return this.asks(message.xid, message.request!)
      case 'notification':
        return this.history!.notified(message.notification)
      case 'reply': {
        const { reply } = message
        this.times.answered(reply.xid)
        if (reply.xid === Xid.setWatches) this.history!.watchesSet(this.watchesToSet.shift()!, reply.zxid)
        else this.history!.replied(reply)
        return
      }
      case 'unreadable':
        throw new Violation('none', `the ${message.from} sends bytes that can't be read: ${message.why}`)
      default:
    }
  }

  private greets({ sessionId, timeOut }: ConnectRequest): void {
    this.asked = this.options.greeted(this.host, { timeOut, session: sessionId, hasPassword: true })
    this.history?.claims()
  }

  private greeted(response: ConnectResponse): void {
    const { asked, history } = this
    this.options.sessionOpened(asked!, response)
    if (response.timeOut === 0) {
      history?.refused()
      history?.expired()
      this.history = undefined
    } else if (history === undefined)
      this.history = this.options.historyOf(response.sessionId, this.connections)
    else history.moved(this.connections)
  }

  private asks(xid: number, request: Request): void {
    if (request.op === 'setWatches2') this.watchesToSet.push(request)
    else if (request.op !== 'ping') this.history!.ask(xid, request, this.connections)
  }
}
