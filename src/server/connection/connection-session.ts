/** A connection's part of a session: the handshake, its result, and the requests in progress on this connection. */
import type { ConnectRequest, SessionId } from '../../../spec/vocabulary/index.js'
import { assert } from '../../core/assert.js'

/** `Order` keeps the session's requests in order, and is only stored here. */
export class ConnectionSession<Order> {
  #handshake: 'awaited' | ConnectRequest | 'answered' = 'awaited'
  #id: SessionId = 0n
  #timeout = 0
  #order: Order | undefined
  #outstanding = 0
  #outstandingBytes = 0

  /** The session that the client has, or asks to renew; 0 for none. */
  get id(): SessionId {
    return this.#id
  }

  /** The negotiated timeout, which counts from then on (SESSION-22). Milliseconds. */
  get timeout(): number {
    return this.#timeout
  }

  get order(): Order | undefined {
    return this.#order
  }

  /** The number of requests in progress. */
  get outstanding(): number {
    return this.#outstanding
  }

  /** The estimated memory of the requests in progress. */
  get outstandingBytes(): number {
    return this.#outstandingBytes
  }

  /** Whether the handshake has arrived. */
  get hasHandshake(): boolean {
    return this.#handshake !== 'awaited'
  }

  /** The handshake, from its arrival until it is answered. */
  get handshake(): ConnectRequest | undefined {
    return typeof this.#handshake === 'string' ? undefined : this.#handshake
  }

  beginHandshake(request: ConnectRequest, timeout: number): void {
    this.#handshake = request
    this.#id = request.sessionId
    this.#timeout = timeout
  }

  endHandshake(): void {
    this.#handshake = 'answered'
  }

  /** The connection serves this session from now on. */
  attach(id: SessionId, order: Order): void {
    this.#id = id
    this.#order = order
  }

  /** The client doesn't get the session that it has asked for. */
  refuse(): void {
    this.#id = 0n
  }

  /** Adds or removes a request in progress. */
  countRequest(weight: number, sign: 1 | -1): void {
    this.#outstanding += sign
    this.#outstandingBytes += sign * weight
    assert(this.#outstanding >= 0, 'WIRE-80', 'a connection finishes no more requests than it has begun')
    assert(
      this.#outstanding === 0 ? this.#outstandingBytes === 0 : this.#outstandingBytes >= 0,
      'WIRE-84',
      "a connection's requests free exactly the memory that they took",
    )
  }
}
