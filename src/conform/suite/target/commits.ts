/** A health check for `target-servers.ts`: creates and deletes a znode, because a server that can't commit may still answer pings. */
import type { Client } from '../../../client/recording-client.js'
import { askWithin } from '../ask-within.js'
import { creation } from '../suite-root.js'
import { succeeds, withLimit } from '../with-limit.js'

const minTimeoutMs = 1000

export class Commits {
  /** Whether the check is enabled. */
  private isStarted = false
  private canDelete = false
  private count = 0
  /** When a client sent the write that it has got no reply to, by `performance.now()`. */
  private readonly stuckSince = new WeakMap<Client, number>()

  /** @param root the suite's znode @param replyTimeout time limit for answers, in milliseconds */
  constructor(
    private readonly root: string,
    private readonly replyTimeout: number,
  ) {}

  /** Enables the check if every server answers a first write. While it is disabled, all servers count as healthy. */
  async start(clients: readonly Client[], canDelete: boolean): Promise<void> {
    this.canDelete = canDelete
    const isAnswered = await Promise.all(clients.map((each) => succeeds(this.write(each))))
    this.isStarted = isAnswered.every(Boolean)
  }

  /** Whether a server answers a write: within the reply timeout, counted from the first that it did not answer. */
  async isCommitting(client: Client): Promise<boolean> {
    if (!this.isStarted) return true
    const since = this.stuckSince.get(client) ?? performance.now()
    const limit = Math.max(minTimeoutMs, since + this.replyTimeout - performance.now())
    const isAnswered = (await withLimit(succeeds(this.write(client)), limit)) === true
    if (isAnswered) this.stuckSince.delete(client)
    else this.stuckSince.set(client, since)
    return isAnswered
  }

  /** Gives a server the whole reply timeout again. */
  forgetSilence(client: Client): void {
    this.stuckSince.delete(client)
  }

  private async write(client: Client): Promise<void> {
    const path = `${this.root}/write-${++this.count}`
    await askWithin(client, creation(path), this.replyTimeout)
    if (this.canDelete) await askWithin(client, { op: 'delete', path, version: -1 }, this.replyTimeout)
  }
}
