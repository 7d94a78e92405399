/**
 * WIRE-84, WIRE-85: sends the answers that list connections, sessions or watches. A piece is formatted when the previous one has
 * left. Each answer in progress holds a list of keys, so only a few are in progress, and the others wait.
 */
import type { ServerResponse } from 'node:http'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { pieceLength } from '../../../base/collections/lazily.js'
import { type OnExcess, peerOf } from './one-at-a-time.js'
import { mostListings } from '../../limits.js'

export class LongAnswers {
  private inProgress = 0
  private readonly waiting = new Set<() => void>()

  /** @param stallMs how long a client may read nothing while others wait */
  constructor(
    private readonly stallMs: number,
    private readonly onExcess: OnExcess,
  ) {}

  /** Resolves when the response has ended or its client is gone. */
  async send(response: ServerResponse, pieces: Iterable<string>): Promise<void> {
    if (response.destroyed || !(await this.enter(response))) return
    try {
      await nextTurn()
      for (const piece of pieces) {
        // An answer of one piece gets a Content-Length.
        if (piece.length < pieceLength) return void response.end(piece)
        await this.write(response, piece)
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
      if (this.inProgress < mostListings) return begin()
      this.waiting.add(begin)
      response.once('close', () => {
        if (this.waiting.delete(begin)) resolve(false)
      })
    })
  }

  private async write(response: ServerResponse, piece: string): Promise<void> {
    if (response.destroyed || response.write(piece)) return
    const timer = setInterval(() => this.stalled(response), this.stallMs)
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
    const limit = `only ${mostListings} long answers are sent at a time`
    this.onExcess(
      peerOf(response.req.socket),
      `it has not read its answer for ${this.stallMs} ms, and ${limit}`,
    )
    response.destroy()
  }
}
