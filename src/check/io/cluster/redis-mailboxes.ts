/**
 * The message transport of `check --cluster`: one Redis stream for each receiver. Nothing needs to be durable: after a lost
 * connection, the processes restart from their last checkpoint.
 */
import { randomUUID } from 'node:crypto'
import { deserialize, serialize } from 'node:v8'
import { hostname } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Redis } from 'ioredis'
import { compressSync, uncompressSync } from 'snappy'
import type { ClusterMessage, Mailboxes, Receiver } from '../../cluster/cluster-messages.js'
import { InputError } from '../../model/input-error.js'
import { connectRedis, placeOf } from './redis-connection.js'

const streamOf = (receiver: Receiver): string => `zoospec:${receiver}`
const nameOf = (receiver: Receiver): string => `part ${receiver === 'coordinator' ? 1 : receiver + 1}`

/** Messages that may wait for one receiver before senders pause. */
const maxWaiting = 500
/** Sends between two looks at how many wait. */
const lookEvery = 32
/** Seconds after which Redis forgets messages that nobody reads. */
const streamTtl = 24 * 3600
/** Milliseconds between a reader's heartbeats. */
const heartbeatInterval = 1000

/** Throws an {@link InputError} if no Redis server can be used at the URL. */
export async function redisMailboxes(url: string): Promise<Mailboxes> {
  const writer = await connectRedis(url)
  const sender = randomUUID()
  const own = new Set<Receiver>()
  const readers: { readonly client: Redis; readonly place: MailboxPlace }[] = []
  const crowded = new Map<Receiver, boolean>()
  const counts = new Map<Receiver, number>()
  const losses: (() => void)[] = []
  const failures: ((error: Error) => void)[] = []
  let bytes = 0
  let isClosed = false
  const lose = (): void => {
    if (!isClosed) for (const lost of losses) lost()
  }
  const fail = (error: Error): void => {
    // After a lost connection all begin again.
    if (isClosed || isAboutConnection(error)) return
    for (const each of failures) each(explained(error, writer))
  }
  // `ready` means a reconnection here, so messages may have been lost.
  writer.on('ready', lose)

  async function lookAt(to: Receiver): Promise<void> {
    crowded.set(to, (await writer.xlen(streamOf(to))) > maxWaiting)
  }

  return {
    send(to, message) {
      const body = compressSync(serialize(message))
      bytes += body.length
      const count = (counts.get(to) ?? 0) + 1
      counts.set(to, count)
      writer.xadd(streamOf(to), '*', 'm', body, 'from', sender, 'count', count).catch(fail)
      writer.expire(streamOf(to), streamTtl).catch(ignore)
      if (count % lookEvery === 0 || crowded.get(to)) lookAt(to).catch(ignore)
    },
    async receive(as, take) {
      const client = await connectRedis(url)
      const place = new MailboxPlace(client, streamOf(as), nameOf(as))
      readers.push({ client, place })
      try {
        await place.take()
        await client.del(streamOf(as))
      } catch (error) {
        throw explained(error as Error, writer)
      }
      own.add(as)
      let isStopped = false
      const isOver = () => isStopped || isClosed
      readAll({ client, place, stream: streamOf(as), take, isOver, lose }).catch(fail)
      return () => {
        isStopped = true
      }
    },
    isCrowded() {
      for (const [to, isFull] of crowded) if (isFull) lookAt(to).catch(ignore)
      return [...crowded.values()].includes(true)
    },
    sent: () => bytes,
    onLoss: (lost) => void losses.push(lost),
    onFailure: (failed) => void failures.push(failed),
    async absent(of) {
      if (writer.status !== 'ready') return [`the Redis server at ${placeOf(writer)}`]
      const parts = Array.from({ length: of }, (_, part) => part)
      const found = await writer.mget(parts.map((part) => placeKey(streamOf(part))))
      // This process never reports itself, although its heartbeat is late after a pause.
      return parts.filter((part) => found[part] === null && !own.has(part)).map(nameOf)
    },
    async close() {
      isClosed = true
      // Without a connection, commands would wait for the next one.
      if (writer.status === 'ready') {
        // Readers may be waiting for messages, so the writer's connection frees their places.
        await Promise.all(readers.map(({ place }) => place.leave(writer))).catch(ignore)
        await writer.quit().catch(ignore)
      } else writer.disconnect()
      for (const { client } of readers) client.disconnect()
    },
  }
}

interface StreamReader {
  readonly client: Redis
  readonly place: MailboxPlace
  readonly stream: string
  take(message: ClusterMessage): void
  isOver(): boolean
  lose(): void
}

async function readAll({ client, place, stream, take, isOver, lose }: StreamReader): Promise<void> {
  let last = '0-0'
  let heartbeatAt = performance.now()
  /** The number of each sender's last message. */
  const counts = new Map<string, number>()
  let isCutOff = false
  while (!isOver()) {
    try {
      if (isCutOff) {
        // Messages may be lost, so the rest is of no use. This waits until the connection is there again.
        last = '0-0'
        counts.clear()
        await client.del(stream)
        isCutOff = false
        lose()
      }
      if (performance.now() - heartbeatAt >= heartbeatInterval) {
        await place.keep()
        heartbeatAt = performance.now()
      }
      const found = await client.xreadBuffer('COUNT', 16, 'BLOCK', heartbeatInterval, 'STREAMS', stream, last)
      const entries = found?.[0]?.[1] ?? []
      for (const [id, fields] of entries) {
        if (isOver()) return
        last = id.toString()
        // `fields` alternates names and values, as `send` wrote them. A gap in a sender's count means a lost message.
        const [sender, count] = [fields![3]!.toString(), Number(fields![5]!.toString())]
        if (count !== (counts.get(sender) ?? count - 1) + 1) lose()
        counts.set(sender, count)
        take(deserialize(uncompressSync(fields![1]!) as Buffer) as ClusterMessage)
      }
      if (entries.length > 0) await client.xtrim(stream, 'MINID', last)
    } catch (error) {
      if (isOver()) return
      if (!isAboutConnection(error)) throw error
      isCutOff = true
    }
  }
}

/** What the server's refusal of a command means for the run. */
function explained(error: Error, server: Redis): InputError {
  if (error instanceof InputError) return error
  const why = `--cluster: the Redis server at ${placeOf(server)} takes no more messages: ${error.message.replace(/\.$/, '')}`
  const isFull = error.message.startsWith('OOM')
  return new InputError(isFull ? `${why}. Raise its maxmemory: allow 100 MB for each process` : why)
}

const isAboutConnection = (error: unknown): boolean =>
  error instanceof Error &&
  !(error instanceof InputError) &&
  /connection|ECONN|closed|EPIPE|ETIMEDOUT|UNBLOCKED|^LOADING/i.test(error.message)

/** Some errors need no handling: the client reconnects, and then all processes restart. */
function ignore(): void {}

// Each mailbox has one reader at a time. Its "place" is a lease: a Redis key that expires soon after the reader has died.

/** Milliseconds after the last sign of life of its reader until a place is free. */
const keptFor = 10_000

const placeKey = (stream: string): string => `${stream}:reader`

class MailboxPlace {
  private readonly holder = `process ${process.pid} on ${hostname()} (${randomUUID()})`
  private readonly key: string

  constructor(
    private readonly client: Redis,
    stream: string,
    /** The reader's name in error messages. */
    private readonly name: string,
  ) {
    this.key = placeKey(stream)
  }

  /** Waits while the place belongs to a process that was killed. Throws an {@link InputError} if its reader lives. */
  async take(): Promise<void> {
    for (let left = keptFor; ;) {
      if ((await this.client.set(this.key, this.holder, 'PX', keptFor, 'NX')) !== null) return
      const now = await this.client.pttl(this.key)
      // If the key's time to live has grown, its holder is alive.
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
