/** Messages between the bench and its generator processes. */
import type { LoadRequest } from './loads.js'

/** To a generator: connect, and say `ready`. */
export type Order =
  | {
      readonly type: 'load'
      /** Connections go to these in turn. */
      readonly ports: readonly number[]
      readonly request: LoadRequest
      /** Makes the paths of its creates unique. */
      readonly name: string
      readonly connections: number
      readonly outstanding: number
      /** Requests a second of all connections, sent at random times and without waiting for replies. */
      readonly rate?: number
      /** By TLS, whatever the server's certificate. */
      readonly isSecure?: boolean
      /** The time in which the queues fill, before the measurement. */
      readonly leadInMs: number
      readonly measureMs: number
      /** Stops after this many requests instead of by the clock. */
      readonly requests?: number
    }
  | {
      readonly type: 'idle'
      readonly port: number
      readonly sessions: number
      readonly watchesEach: number
    }
  /** Start sending. */
  | { readonly type: 'go' }
  /** Close the load's sessions, and say `ready`. A load that ran by the clock first deletes its znodes. */
  | { readonly type: 'leave' }

/** From a generator. */
export type Report =
  | { readonly type: 'ready' }
  | {
      readonly type: 'result'
      /** Replies in the measured time. */
      readonly replies: number
      /** Replies since `go`. */
      readonly allReplies: number
      /** The measured time, in milliseconds. */
      readonly ms: number
      /** Latencies: pairs of microseconds and the number of requests with this latency. */
      readonly latencies: readonly number[]
      /** CPU time of the generator during the measurement, as a share of that time. */
      readonly cpu: number
    }
  | { readonly type: 'failed'; readonly message: string }
