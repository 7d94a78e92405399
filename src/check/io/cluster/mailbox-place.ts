/** Each mailbox has one reader at a time. It holds a key that expires soon after the reader has died. */
import { randomUUID } from 'node:crypto'
import { hostname } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Redis } from 'ioredis'
import { InputError } from '../../model/input-error.js'

/** Milliseconds after the last sign of life of its reader until a place is free. */
const keptFor = 10_000

export const placeKey = (stream: string): string => `${stream}:reader`

export class MailboxPlace {
  private readonly holder = `process ${process.pid} on ${hostname()} (${randomUUID()})`
  private readonly key: string

  constructor(
    private readonly client: Redis,
    stream: string,
    /** What its reader is, for people. */
    private readonly name: string,
  ) {
    this.key = placeKey(stream)
  }

  /** Waits while the place belongs to a process that was killed. Throws an {@link InputError} if its reader lives. */
  async take(): Promise<void> {
    for (let left = keptFor; ;) {
      if ((await this.client.set(this.key, this.holder, 'PX', keptFor, 'NX')) !== null) return
      const now = await this.client.pttl(this.key)
      // Only a reader that lives prolongs it.
      if (now > left) throw await this.taken()
      left = now
      await sleep(500)
    }
  }

  /** To be called about once a second. Throws an {@link InputError} if another process has the place. */
  async keep(): Promise<void> {
    const holder = await this.client.get(this.key)
    if (holder !== null && holder !== this.holder) throw await this.taken()
    await this.client.set(this.key, this.holder, 'PX', keptFor)
  }

  /** @param client one that doesn't wait for messages */
  async leave(client: Redis): Promise<void> {
    if ((await client.get(this.key)) === this.holder) await client.del(this.key)
  }

  private async taken(): Promise<InputError> {
    const holder = (await this.client.get(this.key)) ?? 'another process'
    const { host, port, db = 0 } = this.client.options
    return new InputError(
      `${holder.replace(/ \(.*/, '')} is ${this.name} already, in database ${db} of ${host}:${port}. ` +
        `Give each process its own --shard, and each run its own database, as in redis://${host}:${port}/${db + 1}`,
    )
  }
}
