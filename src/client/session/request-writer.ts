/** Writes a client's requests to its connection, unless they are too long for the servers (CLIENT-28, CLIENT-38). */
import { type Request, Xid } from '../../../spec/vocabulary/index.js'
import { JuteWriter, writeRequest } from '../../core/wire/index.js'
import type { SessionOptions } from '../client-host.js'
import { LengthLimit } from '../length-limit.js'
import type { SessionHandshake } from './session-handshake.js'
import { setWatches, type WatchedLists } from '../watches/set-watches.js'

export class RequestWriter {
  private readonly writer = new JuteWriter()
  private readonly limit: LengthLimit
  /** The number of unanswered `setWatches` requests. */
  private watchRequests = 0

  constructor(
    options: SessionOptions,
    private readonly send: (frame: Uint8Array, now?: number) => void,
  ) {
    this.limit = new LengthLimit(options)
  }

  writeHandshake(handshake: SessionHandshake, lastZxid: bigint, failures: number): void {
    handshake.write(this.writer, lastZxid, failures)
    this.send(this.writer.take())
  }

  /** Writes a request of the client's own. */
  write(xid: number, request: Request): void {
    writeRequest(this.writer, xid, request)
    this.send(this.writer.take())
  }

  /** Writes a request of the application. @returns its length, or why it can't be sent */
  writeAsked(xid: number, request: Request, now: number): number | string {
    writeRequest(this.writer, xid, request)
    const frame = this.writer.take()
    const length = frame.length - 4
    const hint = this.limit.refuses(request, length, now)
    if (hint === undefined) this.send(frame, now)
    return hint ?? length
  }

  writeWatches(watches: WatchedLists, lastZxid: bigint): void {
    const requests = setWatches(watches, lastZxid, this.limit.watchBytes)
    this.watchRequests = requests.length
    for (const request of requests) this.write(Xid.setWatches, request)
  }

  answered(length: number): void {
    this.limit.answered(length)
  }

  answeredWatches(): void {
    this.watchRequests--
  }

  /**
   * A server drops the connection on an oversized request, so `limit` learns the server's maximum from disconnections.
   * @param longest the length of the longest unanswered request
   */
  lost(longest: number, now: number): void {
    if (this.watchRequests > 0) this.limit.lostWatches()
    else this.limit.lost(longest, now)
  }
}
