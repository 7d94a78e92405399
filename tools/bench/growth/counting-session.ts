/** A session that pipelines requests and decodes only the errors of their replies, so that a run's time goes to the server. */
import { connect, type Socket } from 'node:net'
import { ErrorCode, OpCode, type Request } from '../../../spec/vocabulary/index.js'
import { resetSocket } from '../../../src/base/io/reset-socket.js'
import { FrameSplitter } from '../../../src/core/wire/frames.js'
import { writeConnectRequest } from '../../../src/core/wire/handshake.js'
import { JuteWriter } from '../../../src/core/wire/jute-writer.js'
import { writeRequest } from '../../../src/core/wire/requests.js'

const notification = -1

export class CountingSession {
  private readonly socket: Socket
  private onFrame: (frame: Buffer) => void = () => {}
  private onClose = (): void => {}

  constructor(port: number) {
    const frames = new FrameSplitter(2 ** 30)
    this.socket = connect({ port, host: '127.0.0.1', noDelay: true })
    this.socket.on('error', () => {}).on('close', () => this.onClose())
    this.socket.on('data', (bytes: Buffer) => {
      for (frames.push(bytes); frames.next();) this.onFrame(frames.bytes.subarray(frames.start, frames.end))
    })
  }

  greet(): Promise<void> {
    const writer = new JuteWriter(64)
    writeConnectRequest(writer, {
      protocolVersion: 0,
      lastZxidSeen: 0n,
      timeOut: 1,
      sessionId: 0n,
      passwd: new Uint8Array(16),
    })
    return this.exchange(writer, () => true)
  }

  /** Rejects on any other error than the expected one: a row must not measure a refusal by mistake. */
  async ask(requests: readonly Request[], expected: number = ErrorCode.Ok): Promise<void> {
    if (requests.length === 0) return
    const writer = new JuteWriter(64)
    for (const [at, request] of requests.entries()) writeRequest(writer, at + 1, request)
    let answered = 0
    let problem: string | undefined
    await this.exchange(writer, (frame) => {
      if (frame.readInt32BE(0) === notification) return false
      const { op } = requests[answered++]!
      const err = frame.readInt32BE(12)
      if (err !== expected) problem ??= `${op} was answered with the code ${err}; expected ${expected}`
      else if (err === ErrorCode.Ok && op.startsWith('multi') && frame.readInt32BE(16) === OpCode.error)
        problem ??= `a part of a ${op} failed`
      return answered === requests.length
    })
    if (problem !== undefined) throw new Error(problem)
  }

  /** A reset frees the port at once. */
  disconnect(): void {
    resetSocket(this.socket)
  }

  private exchange(writer: JuteWriter, isLast: (frame: Buffer) => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      this.onClose = () => reject(new Error('the server closed the connection'))
      this.onFrame = (frame) => void (isLast(frame) && resolve())
      if (this.socket.destroyed) this.onClose()
      else this.socket.write(writer.take())
    })
  }
}
