/**
 * WIRE-84, WIRE-85: sends the answers that list connections, sessions or watches. A chunk is formatted when the previous one has
 * left. Each answer in progress holds a list of keys, so only a few are in progress, and the others wait.
 */
import type { ServerResponse } from 'node:http'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { chunkLength } from '../../../base/collections/lazily.js'
import { type OnExcess, peerOf } from './one-at-a-time.js'
import { type Limits, maxListings } from '../../limits.js'
import type { SendQueues } from '../send-queues.js'

export class LongAnswers {
  private inProgress = 0
  private readonly waiting = new Set<() => void>()

  /** @param measure returns a meter for one client, which sees progress long before `drain` */
  constructor(
    private readonly limits: Pick<Limits, 'stallMs' | 'minReadRate' | 'maxReadLagMs'>,
    private readonly measure: () => Pick<SendQueues, 'take'>,
    private readonly onExcess: OnExcess,
  ) {}

  /** Resolves when the response has ended or its client is gone. */
  async send(response: ServerResponse, chunks: Iterable<string>): Promise<void> {
    if (response.destroyed || !(await this.enter(response))) return
    try {
      await nextTurn()
      for (const chunk of chunks) {
        // An answer of one chunk gets a Content-Length.
        if (chunk.length < chunkLength) return void response.end(chunk)
        await this.write(response, chunk)
        await nextTurn()
        if (response.destroyed) return
      }
      response.end()
    } finally {
      this.inProgress--
      const [next] = this.waiting
      next?.()
    }
  }

  /** @returns false if the client left while it waited */
  private enter(response: ServerResponse): Promise<boolean> {
    return new Promise((resolve) => {
      const begin = (): void => {
        this.waiting.delete(begin)
        this.inProgress++
        resolve(true)
      }
      if (this.inProgress < maxListings) return begin()
      this.waiting.add(begin)
      response.once('close', () => {
        if (this.waiting.delete(begin)) resolve(false)
      })
    })
  }

  private async write(response: ServerResponse, chunk: string): Promise<void> {
    if (response.destroyed || response.write(chunk)) return
    const timer = this.watch(response)
    await new Promise<void>((resolve) => {
      const end = (): void => {
        response.off('drain', end).off('close', end)
        resolve()
      }
      response.on('drain', end).on('close', end)
    })
    clearInterval(timer)
  }

  /** WIRE-92: a client's TCP acknowledges bytes in bursts, so the client gets the time to read them at the minimum rate. */
  private watch(response: ServerResponse): NodeJS.Timeout {
    const { stallMs, minReadRate, maxReadLagMs } = this.limits
    const meter = this.measure()
    const interval = stallMs / 4
    let leftMs = stallMs
    return setInterval(() => {
      const readMs = (1000 * meter.take(response.req.socket)) / minReadRate
      leftMs -= interval
      if (readMs > 0) leftMs = Math.min(Math.max(leftMs, stallMs) + readMs, stallMs + maxReadLagMs)
      if (leftMs <= 0) this.stalled(response)
    }, interval)
  }

  private stalled(response: ServerResponse): void {
    if (this.waiting.size === 0) return
    const limit = `only ${maxListings} long answers are sent at a time`
    this.onExcess(
      peerOf(response.req.socket),
      `it has not read its answer for ${this.limits.stallMs} ms, and ${limit}`,
    )
    response.destroy()
  }
}
