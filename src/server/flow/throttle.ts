/**
 * WIRE-80, WIRE-82: counts the requests in progress, and compares them with the limits of Apache's configuration keys.
 *
 * `Admission` reads these totals, and decides which requests wait. It gives "heavy" and "light" connections a budget each,
 * so that neither kind can starve the other.
 */
import { assert } from '../../core/assert.js'
import type { ServerConfig } from '../config/config.js'
import type { Connection } from '../connection/connection.js'
import { entryOverhead, type Limits } from '../limits.js'

/** Thrown to close a connection that exceeds a limit. */
export class ThrottleError extends Error {
  override readonly name = 'ThrottleError'
}

interface RequestInProgress {
  readonly connection: Connection
  /** Bytes of its frame. */
  readonly size: number
  /** The memory that it holds, with that of its expected reply. */
  readonly weight: number
}

export class Throttle {
  /** The number of requests in progress, and the sum of their weights. */
  outstanding = 0
  bytes = 0
  /** The part of `bytes` that belongs to connections with more than `maxLightBytes` in progress. */
  heavyBytes = 0
  readonly maxLightBytes: number
  /**
   * The size of the requests in progress that exceed `largeRequestThreshold`. A negative threshold switches that limit off.
   */
  private largeBytes = 0
  private readonly largeThreshold: number
  private readonly maxRequests: number

  constructor(
    private readonly config: ServerConfig,
    limits: Limits,
  ) {
    this.maxLightBytes = entryOverhead + limits.connectionInput
    this.largeThreshold = config.largeRequestThreshold < 0 ? Infinity : config.largeRequestThreshold
    this.maxRequests = config.requestThrottleMaxRequests === 0 ? Infinity : config.requestThrottleMaxRequests
  }

  /** Whether `request_throttle_max_requests` is reached. All connections wait then. */
  get isFull(): boolean {
    return this.outstanding >= this.maxRequests
  }

  /** Whether `globalOutstandingLimit` is exceeded. Only connections that have requests in progress wait then. */
  get hasTooMany(): boolean {
    return this.outstanding > this.config.globalOutstandingLimit
  }

  /** A request is in progress from now on. */
  begin<Request extends RequestInProgress>(request: Request): Request {
    this.count(request, 1)
    return request
  }

  /** A request has been answered. */
  finish(request: RequestInProgress): void {
    this.count(request, -1)
    const { outstanding, bytes, heavyBytes, largeBytes } = this
    assert(
      outstanding >= 0 && bytes >= heavyBytes && heavyBytes >= 0 && largeBytes >= 0,
      'WIRE-84',
      'requests free no more memory than they took',
    )
    assert(outstanding > 0 || bytes + largeBytes === 0, 'WIRE-84', 'only requests in progress hold memory')
  }

  /** WIRE-82: whether a request would exceed the bytes for large ones. */
  isTooLarge(size: number): boolean {
    return size > this.largeThreshold && this.largeBytes + size > this.config.largeRequestMaxBytes
  }

  /**
   * Adds or removes a request. That can move its connection across `maxLightBytes`, so its share of `heavyBytes` is
   * recounted.
   */
  private count({ connection, size, weight }: RequestInProgress, sign: 1 | -1): void {
    const { session } = connection
    if (session.outstandingBytes > this.maxLightBytes) this.heavyBytes -= session.outstandingBytes
    session.countRequest(weight, sign)
    if (session.outstandingBytes > this.maxLightBytes) this.heavyBytes += session.outstandingBytes
    this.outstanding += sign
    this.bytes += sign * weight
    if (size > this.largeThreshold) this.largeBytes += sign * size
  }
}
