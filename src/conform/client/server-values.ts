/**
 * Rewrites timeouts, zxids, session ids and passwords in the fault-injecting proxy, so that client cases can test boundary values that a real
 * server wouldn't choose. `show…` translates from server to client, and `real…` from client to server.
 */
import { equalBytes } from '../../base/collections/copy-bytes.js'
import type { ConnectRequest, ConnectResponse, Reply, Request, Stat } from '../../../spec/vocabulary/index.js'

/** The session timeout that clients are usually told, in milliseconds. */
export const sessionTimeout = 4000

export class ServerValues {
  /** The timeout that the client is told. The server's real one is long, so that no session expires unless a case wants it. */
  timeout = sessionTimeout
  /** It is added to each zxid above 0. */
  zxidOffset = 0n
  /** Whether session ids are negative and odd, and passwords have zero bytes and are no UTF-8. */
  hasAwkwardSessions = false
  /** The server's real handshake responses ("welcomes"), by the session ids that the client sees. */
  private readonly sessions = new Map<bigint, ConnectResponse>()

  showZxid(zxid: bigint): bigint {
    return zxid > 0n ? zxid + this.zxidOffset : zxid
  }

  showWelcome(response: ConnectResponse): ConnectResponse {
    if (response.timeOut <= 0) return response
    if (!this.hasAwkwardSessions) return { ...response, timeOut: this.timeout }
    const sessionId = this.showSession(response.sessionId)
    this.sessions.set(sessionId, response)
    return { ...response, timeOut: this.timeout, sessionId, passwd: awkwardPassword(response.passwd) }
  }

  /** @returns the same object if the client sees the server's values */
  showReply(reply: Reply): Reply {
    if (reply.zxid <= 0n || (this.zxidOffset === 0n && !this.hasAwkwardSessions)) return reply
    const { result } = reply
    const shown = { ...reply, zxid: this.showZxid(reply.zxid) }
    if (result === undefined) return shown
    if (!('results' in result)) return { ...shown, result: this.showStatOf(result) }
    return { ...shown, result: { ...result, results: result.results.map((part) => this.showStatOf(part)) } }
  }

  /** The handshake for the server. A wrong id or password stays wrong. */
  realHandshake(request: ConnectRequest): ConnectRequest {
    const real = { ...request, lastZxidSeen: this.realZxid(request.lastZxidSeen) }
    const own = this.sessions.get(request.sessionId)
    if (own === undefined || !equalBytes(awkwardPassword(own.passwd), request.passwd)) return real
    return { ...real, sessionId: own.sessionId, passwd: own.passwd }
  }

  /** @returns the same object if the server gets the client's values */
  realRequest(request: Request): Request {
    if (!('relativeZxid' in request) || this.zxidOffset === 0n) return request
    return { ...request, relativeZxid: this.realZxid(request.relativeZxid) }
  }

  private realZxid(zxid: bigint): bigint {
    return zxid > this.zxidOffset ? zxid - this.zxidOffset : zxid > 0n ? 0n : zxid
  }

  /**
   * Makes an id negative, as those of servers from sid 128 on are, and odd, so that a client that stores it as a double corrupts
   * it.
   */
  private showSession(id: bigint): bigint {
    if (id === 0n || !this.hasAwkwardSessions) return id
    return BigInt.asIntN(64, (0xabn << 56n) | (BigInt.asUintN(55, id) << 1n) | 1n)
  }

  private showStatOf<T extends object>(record: T): T {
    if (!('stat' in record)) return record
    const stat = record.stat as Stat
    const [czxid, mzxid, pzxid] = [stat.czxid, stat.mzxid, stat.pzxid].map((each) => this.showZxid(each))
    const ephemeralOwner = this.showSession(stat.ephemeralOwner)
    return { ...record, stat: { ...stat, czxid, mzxid, pzxid, ephemeralOwner } }
  }
}

function awkwardPassword(real: Uint8Array): Buffer {
  const password = Buffer.from(real)
  password.set([0x20, 0x00, 0xff, 0x80])
  password[password.length - 1] = 0
  return password
}
