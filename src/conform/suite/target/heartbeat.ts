/** Asks all servers under test each second for `open-target.ts`. That keeps the suite's own sessions alive, and detects unresponsive servers. */
import type { Client } from '../../../client/recording-client.js'
import { askWithin } from '../ask-within.js'
import { succeeds } from '../with-limit.js'
import { type OwnRequests, usualRequests } from './own-requests.js'

const second = 1000
/** The suite's own clients get millions of replies in a long run, and need none of the old ones. */
const maxEvents = 10_000

export class Heartbeat {
  requests = usualRequests
  private timer: NodeJS.Timeout | undefined
  private isPaused = false
  /** When a client was last answered, by `performance.now()`. */
  private readonly answered = new WeakMap<Client, number>()
  /** When a client was first seen, or has last pinged. */
  private readonly pinged = new WeakMap<Client, number>()
  /** Whether any server has answered the probe request. */
  hasAnswered = false

  /** @param clients the suite's own clients, one for each server. The caller replaces entries when it reconnects */
  constructor(
    private readonly clients: readonly Client[],
    private readonly replyTimeout: number,
  ) {}

  start(requests: OwnRequests): void {
    this.requests = requests
    this.timer = setInterval(() => {
      for (const client of this.isPaused ? [] : this.clients) {
        void this.beat(client).catch(() => {})
        this.keepAlive(client)
      }
    }, second)
  }

  stop(): void {
    clearInterval(this.timer)
  }

  /** Sends nothing during the work, which gets a time limit that the suite's sessions survive. */
  async pauseDuring<T>(work: (limit: number) => Promise<T>): Promise<T> {
    const timeOut = Math.min(...this.clients.map(({ response }) => response!.timeOut))
    this.isPaused = true
    try {
      return await work((2 * timeOut) / 3)
    } finally {
      this.isPaused = false
      for (const client of this.clients) this.forgetSilence(client)
    }
  }

  /** Whether a server answers: within the reply timeout, counted from when it last did. */
  isAnswering(client: Client): Promise<boolean> {
    const silent = performance.now() - (this.answered.get(client) ?? performance.now())
    return succeeds(this.beat(client, Math.max(second, this.replyTimeout - silent)))
  }

  /** Gives a server the whole reply timeout again. */
  forgetSilence(client: Client): void {
    this.answered.delete(client)
  }

  /** A faulty server may renew sessions only by pings. A member that has just started may close a connection at one, so they are rare. */
  private keepAlive(client: Client): void {
    const now = performance.now()
    if (!this.pinged.has(client)) this.pinged.set(client, now)
    if (now - this.pinged.get(client)! < client.response!.timeOut / 4) return
    this.pinged.set(client, now)
    void succeeds(client.request(this.requests.keepAlive))
  }

  private async beat(client: Client, replyTimeout = this.replyTimeout): Promise<void> {
    await askWithin(client, this.requests.probe, replyTimeout)
    this.answered.set(client, performance.now())
    this.hasAnswered = true
    if (client.events.length > maxEvents && !client.isClosed) client.events.length = 0
  }
}
