/**
 * WIRE-84, WIRE-85: sends the answers that list connections, sessions or watches. A chunk is formatted when the previous one has
 * left. Each answer in progress holds a list of keys, so only a few are in progress, and the others wait.
 */
import type { ServerResponse } from 'node:http'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { chunkLength } from '../../../base/collections/lazily.js'
import { type ExcessListener, peerOf } from './one-at-a-time.js'
import { maxListings } from '../../limits.js'

export class LongAnswers {
  private inProgress = 0
  private readonly waiting = new Set<() => void>()

  /** @param maxWaitMs WIRE-92: how long a socket may stay full while other answers wait */
  constructor(
    private readonly maxWaitMs: number,
    private readonly onExcess: ExcessListener,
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
    const timer = setInterval(() => this.stalled(response), this.maxWaitMs)
    await new Promise<void>((resolve) => {
      const end = (): void => {
        response.off('drain', end).off('close', end)
        resolve()
      }
      response.on('drain', end).on('close', end)
    })
    clearInterval(timer)
  }

  private stalled(response: ServerResponse): void {
    if (this.waiting.size === 0) return
    const limit = `only ${maxListings} long answers are sent at a time`
    this.onExcess(
      peerOf(response.req.socket),
      `it has not read its answer for ${this.maxWaitMs} ms, and ${limit}`,
    )
    response.destroy()
  }
}
