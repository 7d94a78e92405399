/** The connection of an abusive client. It counts replies without keeping them, so that a flood costs the server more than its sender. */
import { connect, type Socket } from 'node:net'
import { type Request, Xid } from '../../../spec/vocabulary/index.js'
import { JuteWriter, writeConnectRequest, writeRequest } from '../../../src/core/wire/index.js'

/** What the clients of one kind got done. */
export interface Tally {
  /** Requests that succeeded, and those that were answered with an error. */
  done: number
  refused: number
  events: number
  /** Received bytes. */
  bytes: number
  /** Connections that the server closed or didn't accept. */
  closed: number
}

export const emptyTally = (): Tally => ({ done: 0, refused: 0, events: 0, bytes: 0, closed: 0 })

export class DisconnectedError extends Error {
  override readonly message = 'the server closed the connection'
}

/** Offsets in a reply's frame. A failed multi has no error in its header: its first part has the type -1. */
const offsets = { xid: 4, err: 16, firstPart: 20 }
const headSize = 24

export class AbusiveConnection {
  /** Limits the reading, like a slow link. */
  bytesPerMs = Infinity
  private readonly socket: Socket
  private readonly writer = new JuteWriter()
  private readonly head = Buffer.alloc(headSize)
  /** How many bytes of the current frame have arrived. */
  private arrived = 0
  private xid = 0
  private isGreeted = false
  private batch:
    | { left: number; readonly isMulti: boolean; resolve(): void; reject(error: Error): void }
    | undefined

  constructor(
    port: number,
    private readonly tally: Tally,
  ) {
    this.socket = connect({ port, host: '127.0.0.1', noDelay: true })
    const pings = setInterval(() => this.isGreeted && this.send({ op: 'ping' }, Xid.ping), 1000)
    this.socket.on('data', (bytes: Buffer) => this.receive(bytes))
    this.socket.on('error', () => {})
    this.socket.on('close', () => {
      clearInterval(pings)
      this.batch?.reject(new DisconnectedError())
    })
  }

  greet(timeOut: number): Promise<void> {
    const passwd = new Uint8Array(16)
    writeConnectRequest(this.writer, {
      protocolVersion: 0,
      lastZxidSeen: 0n,
      timeOut,
      sessionId: 0n,
      passwd,
      readOnly: false,
    })
    this.socket.write(this.writer.take())
    return this.expect(1, false)
  }

  /** Sends requests at once, and waits for all replies. Only one call may be in progress. Rejects with {@link DisconnectedError}. */
  ask(requests: readonly Request[]): Promise<void> {
    for (const request of requests)
      writeRequest(this.writer, request.op === 'auth' ? Xid.auth : ++this.xid, request)
    this.socket.write(this.writer.take())
    return this.expect(requests.length, requests[0]!.op === 'multi')
  }

  /** Reads nothing for a while. */
  stall(ms: number): void {
    this.socket.pause()
    setTimeout(() => this.socket.resume(), ms)
  }

  /** Leaves the session to expire. */
  drop(): void {
    this.socket.destroy()
  }

  private send(request: Request, xid: number): void {
    writeRequest(this.writer, xid, request)
    this.socket.write(this.writer.take())
  }

  private expect(left: number, isMulti: boolean): Promise<void> {
    if (this.socket.destroyed) return Promise.reject(new DisconnectedError())
    return new Promise((resolve, reject) => (this.batch = { left, isMulti, resolve, reject }))
  }

  private receive(bytes: Buffer): void {
    const { head } = this
    this.tally.bytes += bytes.length
    for (let at = 0; at < bytes.length;) {
      const end = this.arrived < 4 ? 4 : 4 + head.readInt32BE(0)
      const count = Math.min(end - this.arrived, bytes.length - at)
      for (let each = 0; each < count && this.arrived + each < headSize; each++)
        head[this.arrived + each] = bytes[at + each]!
      at += count
      this.arrived += count
      if (end === 4 || this.arrived < end) continue
      this.arrived = 0
      this.countFrame()
    }
    if (this.bytesPerMs < Infinity) this.stall(bytes.length / this.bytesPerMs)
  }

  private countFrame(): void {
    const { head, tally } = this
    const batch = this.batch!
    if (this.isGreeted) {
      const xid = head.readInt32BE(offsets.xid)
      if (xid === Xid.ping) return
      if (xid === Xid.notification) return void tally.events++
      const hasFailed =
        head.readInt32BE(offsets.err) !== 0 || (batch.isMulti && head.readInt32BE(offsets.firstPart) === -1)
      tally[hasFailed ? 'refused' : 'done']++
    }
    this.isGreeted = true
    if (--batch.left === 0) batch.resolve()
  }
}
