/** Samples a server every second, and keeps the last minutes and the slowest requests. */
import type { ServerCore } from '../core.js'
import { type SlowRequest, slowestOf } from '../slow-requests.js'
import type { Sample } from './overview.js'

/** The number of seconds that are kept. */
const maxSamples = 300
/** How long a slow request is kept, in milliseconds. */
const slowFor = 3_600_000
const maxSlow = 10

/** A server's running totals. A sample is the difference of two. `latency` is the sum over the `answered` requests. */
interface Counters {
  readonly core: ServerCore
  readonly requests: number
  readonly answered: number
  readonly latency: number
}

export class History {
  private samples: Sample[] = []
  private slow: SlowRequest[] = []
  private last: Counters | undefined

  /**
   * Call this every second.
   * @param core undefined while the server serves no clients
   * @param now milliseconds since 1970
   */
  take(core: ServerCore | undefined, now: number): void {
    const before = this.last
    const last = (this.last = core && countersOf(core))
    const collected = core?.context.slow.collect() ?? []
    this.slow = slowestOf([...this.slow.filter(({ at }) => now - at < slowFor), ...collected], maxSlow)
    // `collect` returns the slowest request first.
    const maxLatency = collected[0]?.ms ?? 0
    // Counters restart with each role, and when they are reset.
    const isSame = last !== undefined && before?.core === last.core && before.requests <= last.requests
    const requests = isSame ? last.requests - before.requests : 0
    const answered = isSame ? last.answered - before.answered : 0
    const latency = isSame ? last.latency - before.latency : 0
    const meanLatency = answered > 0 ? latency / answered : 0
    this.samples.push({ at: now, requests, meanLatency, maxLatency })
    if (this.samples.length > maxSamples) this.samples = this.samples.slice(-maxSamples)
  }

  since(time: number): readonly Sample[] {
    return this.samples.filter(({ at }) => at > time)
  }

  get slowest(): readonly SlowRequest[] {
    return this.slow
  }
}

function countersOf(core: ServerCore): Counters {
  const { stats } = core.context
  const { latency } = stats
  return { core, requests: stats.packetsReceived, answered: latency.count, latency: latency.sum }
}
