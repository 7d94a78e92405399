/** A passive decoder of both directions of a ZooKeeper client connection, for proxies. It reports an undecodable frame, and stops there. */
import { Xid, type Request } from '../../../spec/vocabulary/index.js'
import {
  FrameSplitter,
  JuteReader,
  readConnectRequest,
  readConnectResponse,
  readReplyHeader,
  readRequest,
  readResult,
  readWatcherEvent,
  requestNames,
} from '../../core/wire/index.js'
import type { ProxiedMessage, Side } from '../../server/trace/client-input.js'

/** Neither side is bound by the other's `jute.maxbuffer`. */
const maxFrameLength = 0x3fff_ffff
/** A four-letter command, such as `ruok`. As a frame's length it would exceed a gigabyte, so it is unambiguous. */
const word = /^[a-z]{4}$/

export class ConnectionReader {
  private readonly splitters = {
    client: new FrameSplitter(maxFrameLength),
    server: new FrameSplitter(maxFrameLength),
  }
  private readonly reader = new JuteReader(Buffer.alloc(0))
  /** Requests without a reply, in order. */
  private readonly pending: { readonly xid: number; readonly op: Request['op'] | undefined }[] = []
  /** The client's first bytes, until there are four to test for a command; then undefined. */
  private first: Buffer | undefined = Buffer.alloc(0)
  private isGreeted = { client: false, server: false }
  private hasStopped = false

  constructor(private readonly tell: (message: ProxiedMessage) => void) {}

  /** Bytes that one side has sent. */
  read(from: Side, bytes: Buffer): void {
    if (this.hasStopped) return
    if (from === 'client' && this.first !== undefined) {
      const first = Buffer.concat([this.first, bytes])
      this.first = first.length < 4 ? first : undefined
      if (first.length < 4) return
      const text = first.toString('latin1', 0, 4)
      if (word.test(text)) {
        this.hasStopped = true
        return this.tell({ type: 'word', word: text })
      }
      bytes = first
    }
    try {
      const splitter = this.splitters[from]
      splitter.push(bytes)
      while (splitter.next())
        this.frame(from, this.reader.reset(splitter.bytes, splitter.start, splitter.end))
    } catch (error) {
      this.hasStopped = true
      this.tell({ type: 'unreadable', from, why: error instanceof Error ? error.message : String(error) })
    }
  }

  private frame(from: Side, reader: JuteReader): void {
    if (!this.isGreeted[from]) {
      this.isGreeted[from] = true
      return this.tell(
        from === 'client'
          ? { type: 'connect', request: readConnectRequest(reader) }
          : { type: 'connected', response: readConnectResponse(reader) },
      )
    }
    if (from === 'client') this.request(reader)
    else this.answer(reader)
  }

  private request(reader: JuteReader): void {
    const xid = reader.int()
    const opcode = reader.int()
    const op = requestNames.get(opcode)
    // A ping's reply has its own xid (WIRE-32).
    this.pending.push({ xid: op === 'ping' ? Xid.ping : xid, op })
    try {
      this.tell({
        type: 'request',
        xid,
        opcode,
        ...(op === undefined ? {} : { request: readRequest(op, reader) }),
      })
    } catch {
      this.tell({ type: 'request', xid, opcode }) // the server reports the error
    }
  }

  private answer(reader: JuteReader): void {
    const { xid, zxid, err } = readReplyHeader(reader)
    if (xid === Xid.notification)
      return this.tell({ type: 'notification', notification: { zxid, event: readWatcherEvent(reader) } })
    const at = this.pending.findIndex((each) => each.xid === xid)
    const op = at === -1 ? undefined : this.pending.splice(at, 1)[0]!.op
    const result = err === 0 && op !== undefined ? { result: readResult(op, reader) } : {}
    this.tell({ type: 'reply', reply: { xid, zxid, err, ...result } })
  }
}
