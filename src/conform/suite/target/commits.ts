/** Tests whether a server commits writes. One that doesn't may still answer every ping. */
import type { Client } from '../../../client/recording-client.js'
import { askWithin } from '../ask-within.js'
import { creation } from '../suite-root.js'
import { succeeds, withLimit } from '../with-limit.js'

/** The least time limit for an answer, in milliseconds. */
const second = 1000

export class Commits {
  /** The target has committed such writes, so it is a failure if it doesn't. */
  private isStarted = false
  private count = 0
  /** When a client sent the write that it has got no reply to, by `performance.now()`. */
  private readonly stuckSince = new WeakMap<Client, number>()

  /** @param root the suite's znode @param replyTimeout time limit for answers, in milliseconds */
  constructor(
    private readonly root: string,
    private readonly replyTimeout: number,
  ) {}

  /** Until now every server counts as committing. It stays so for a target that doesn't answer these writes. */
  async start(clients: readonly Client[]): Promise<void> {
    const isAnswered = await Promise.all(clients.map((each) => succeeds(this.write(each))))
    this.isStarted = isAnswered.every(Boolean)
  }

  /** Whether a server answers a write: within the reply timeout, counted from the first that it did not answer. */
  async isCommitting(client: Client): Promise<boolean> {
    if (!this.isStarted) return true
    const since = this.stuckSince.get(client) ?? performance.now()
    const limit = Math.max(second, since + this.replyTimeout - performance.now())
    const isAnswered = (await withLimit(succeeds(this.write(client)), limit)) === true
    if (isAnswered) this.stuckSince.delete(client)
    else this.stuckSince.set(client, since)
    return isAnswered
  }

  private async write(client: Client): Promise<void> {
    const path = `${this.root}/write-${++this.count}`
    await askWithin(client, creation(path), this.replyTimeout)
    await askWithin(client, { op: 'delete', path, version: -1 }, this.replyTimeout)
  }
}
