/** A simulated client that accepts read-only servers, and checks their replies against the spec (SERVICE-81, SERVICE-82). */
import {
  ErrorCode,
  type Reply,
  type Request,
  type SessionId,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import { Client } from '../../client/recording-client.js'
import { counterOf, formatHex } from '../../core/tree/zxid.js'
import { type ClientMachine, connectToAny } from './ensemble-client.js'
import type { SpecOrder } from './oracle/spec-order.js'
import { Violation } from './oracle/violation.js'

interface ReadOnlyReaderOptions extends ClientMachine {
  /** The committed history, replayed on the spec. `order.at(zxid)` is the state at that zxid. */
  readonly order: SpecOrder
  validate(work: () => void): void
}

/** Milliseconds between two connections, and between two reads, at most. */
const maxConnectPause = 1500
const maxReadPause = 300
const timeOut = 4000
const paths = ['/r0', '/r1', '/r2', '/queue', '/held']

export class ReadOnlyReader {
  /** Reads of read-only servers that the spec validated. */
  validated = 0
  private seen: Zxid = 0n
  private wasReadOnly = false
  private session: { readonly id: SessionId; readonly passwd: Uint8Array } | undefined
  private isOver = false

  constructor(private readonly options: ReadOnlyReaderOptions) {}

  start(): void {
    if (this.isOver) return
    const { queue, random } = this.options
    queue.after(random.part() * maxConnectPause, () => void this.connect().finally(() => this.start()))
  }

  /** Connects no more. */
  stop(): void {
    this.isOver = true
  }

  private async connect(): Promise<void> {
    const client = await this.open().catch(() => undefined)
    if (client === undefined) return
    const { session, seen } = this
    const hello = session === undefined ? {} : { sessionId: session.id, passwd: session.passwd }
    const { queue } = this.options
    queue.after(timeOut, () => {
      if (client.response === undefined) client.destroy()
    })
    const response = await client
      .greet({ ...hello, timeOut, lastZxidSeen: seen, readOnly: true })
      .catch(() => undefined)
    this.session = undefined
    if (response === undefined || response.timeOut === 0) return client.destroy()
    try {
      if (response.readOnly === true) await this.read(client)
      else await this.checkWritableServer(client)
    } catch {
      // The connection was lost: the server has left read-only mode, or is down.
    }
    client.destroy()
  }

  /** A server that serves writes shows each committed write that the read-only ones did (SERVICE-54). */
  private async checkWritableServer(client: Client): Promise<void> {
    await this.ask(client, { op: 'exists', path: '/r0', watch: false })
    await client.request({ op: 'closeSession' })
  }

  private async read(client: Client): Promise<void> {
    const { random, queue } = this.options
    this.session = { id: client.sessionId, passwd: client.passwd }
    while (!this.isOver && random.below(20) > 0) {
      const path = random.pick(paths)
      const { zxid, err, result } = await this.ask(client, { op: 'getData', path, watch: true })
      this.validateRead(path, zxid, err, result?.op === 'getData' ? result.stat.mzxid : undefined)
      const refused = await this.ask(client, { op: 'setData', path, data: null, version: -1 })
      this.options.validate(() => {
        if (refused.err !== ErrorCode.NotReadOnly)
          throw new Violation('SERVICE-82', `a read-only server answers a write with ${refused.err}`)
      })
      await new Promise<void>((resolve) => queue.after(random.part() * maxReadPause, resolve))
    }
  }

  private async ask(client: Client, request: Request): Promise<Reply> {
    const reply = await client.request(request)
    const isReadOnly = client.response?.readOnly === true
    this.options.validate(() => {
      // SERVICE-62: the zxid with which an epoch begins stands for the last write before it.
      // SERVICE-81b: so does an uncommitted write of a read-only server, once the reader is back with a quorum.
      const mayBeNoCommit = counterOf(this.seen) === 0n || (this.wasReadOnly && !isReadOnly)
      const before = mayBeNoCommit ? this.options.order.at(this.seen)?.zxid : undefined
      if (reply.zxid < (before ?? this.seen))
        throw new Violation(
          'SERVICE-54',
          `a reader sees ${formatHex(reply.zxid)} after it saw ${formatHex(this.seen)}`,
        )
    })
    this.seen = reply.zxid
    this.wasReadOnly = isReadOnly
    return reply
  }

  /** A read must show the committed data up to the server's last write, unless that write isn't committed. */
  private validateRead(path: string, zxid: Zxid, err: number, mzxid: Zxid | undefined): void {
    const { order, validate } = this.options
    const then = order.at(zxid)
    if (then?.zxid !== zxid) return
    this.validated++
    validate(() => {
      const due = then.tree.get(path)?.mzxid
      if (due !== mzxid || (due === undefined) !== (err === ErrorCode.NoNode))
        throw new Violation(
          'SERVICE-81',
          `a read-only server at ${formatHex(zxid)} shows ${path} as of ${mzxid && formatHex(mzxid)}, not of ${due && formatHex(due)}`,
        )
    })
  }

  private open(): Promise<Client> {
    return new Promise((resolve, reject) => {
      connectToAny(this.options, timeOut / 3, (link) => {
        const client = new Client(link)
        resolve(client)
        return {
          received: (bytes: Buffer) => client.received(bytes),
          drained: () => {},
          ended: () => client.ended(),
        }
      }).catch(reject)
    })
  }
}
