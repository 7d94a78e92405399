/**
 * A simulated client that restarts its xids on each connection, as kazoo does. It sends one write on each, and often moves on without the reply.
 * The checks need unique keys, so they know each write by a serial number, which is also its data.
 */
import {
  type ConnectResponse,
  CreateMode,
  openAcl,
  type Reply,
  type Request,
  type SessionId,
} from '../../../spec/vocabulary/index.js'
import type { Link, LinkListener } from '../../base/platform/peer-network.js'
import { Client } from '../../client/recording-client.js'
import type { Transaction } from '../../core/tree/txn.js'
import { connectToAny, type EnsembleClientOptions } from '../ensemble/ensemble-client.js'
import type { ClientHistory } from '../ensemble/oracle/client-history.js'
import { Violation } from '../ensemble/oracle/violation.js'
import { probeTimeout } from './bounds.js'

/** Milliseconds: the life of a connection, and the most until the client abandons a write. */
const connectionLife = 1000
const maxAbandonDelay = 5

export class RestartingClient {
  /** The writes that have reused the xid of an unanswered one. */
  reusedXids = 0
  /** A write may commit after its client has started another session. */
  readonly sessions = new Set<SessionId>()
  private session: { readonly granted: ConnectResponse; readonly history: ClientHistory } | undefined
  /** The number of the current connection, and of its write. */
  private serial = 0
  private isUnanswered = false
  /** Whether each write has taken effect, by its transaction or by its reply. */
  private readonly outcomes = new Map<number, boolean>()

  constructor(
    private readonly options: EnsembleClientOptions,
    private readonly isOver: () => boolean,
  ) {}

  connect(): void {
    if (this.isOver()) return
    connectToAny(this.options, connectionLife, (link) => this.use(link)).catch(() => this.connectLater())
  }

  /** Replaces the xid in one of its transactions by the write's serial number. Any but a create has no data, and gets 0. */
  identify(transaction: Transaction): Transaction {
    const { header, txn } = transaction
    const cxid = txn.op === 'create' ? Number(Buffer.from(txn.data!).toString()) : 0
    if (cxid !== 0) this.record(cxid, true)
    return { ...transaction, header: { ...header, cxid } }
  }

  private connectLater(): void {
    this.options.queue.after(connectionLife / 4, () => this.connect())
  }

  private use(link: Link): LinkListener {
    const { options, session } = this
    const client = new Client(link)
    const { sessionId = 0n, passwd = client.passwd } = session?.granted ?? {}
    const hello = options.greeted(link.peer, { timeOut: probeTimeout, session: sessionId, hasPassword: true })
    this.serial++
    session?.history.claims()
    void client.greet({
      timeOut: probeTimeout,
      sessionId,
      passwd,
      lastZxidSeen: session?.history.lastSeen ?? 0n,
    })
    options.queue.after(connectionLife, () => client.destroy())
    const handleEvents = () => {
      for (const event of client.events.splice(0)) {
        if (event.type === 'closed')
          throw new Violation('WIRE-30', `${options.name}: ${event.error?.message}`)
        if (event.type === 'reply') this.replied(event.reply)
        if (event.type !== 'connected') continue
        options.sessionOpened(hello, event.response)
        this.connected(client, event.response)
      }
    }
    return {
      received: (bytes) => {
        client.received(bytes)
        options.validate(handleEvents)
      },
      drained: () => {},
      ended: () => (client.response === undefined ? this.connectLater() : this.connect()),
    }
  }

  private connected(client: Client, granted: ConnectResponse): void {
    const { options, serial } = this
    // A timeout of 0 means that the session has expired.
    if (granted.timeOut === 0) {
      this.session = undefined
      this.isUnanswered = false
      return client.destroy()
    }
    this.session?.history.moved(serial)
    this.session ??= { granted, history: options.historyOf(granted.sessionId, serial) }
    this.sessions.add(granted.sessionId)
    const request: Request = {
      op: 'create',
      path: `/${options.name}-${serial}`,
      data: Buffer.from(String(serial)),
      acl: openAcl,
      flags: CreateMode.ephemeral,
    }
    this.session.history.ask(serial, request, serial)
    void client.request(request)
    if (this.isUnanswered) this.reusedXids++
    this.isUnanswered = true
    if (options.random.below(2) === 0)
      options.queue.after(options.random.part() * maxAbandonDelay, () => client.destroy())
  }

  private replied(reply: Reply): void {
    this.isUnanswered = false
    this.session!.history.replied({ ...reply, xid: this.serial })
    this.record(this.serial, reply.err === 0)
  }

  private record(serial: number, hasEffect: boolean): void {
    if (this.outcomes.get(serial) === !hasEffect)
      throw new Violation(
        'SERVICE-22',
        `${this.options.name}: write ${serial} takes effect, but its reply is an error`,
      )
    this.outcomes.set(serial, hasEffect)
  }
}
