/** Clients that create znodes on changing servers, and check that no acknowledged one is lost or out of order. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client, Hello } from '../../src/client/recording-client.js'
import { connectClient, openClient } from '../../src/client/io/client-socket.js'
import { create } from '../support/requests.js'
import { catchUp } from './apache.js'

interface AcknowledgedWrite {
  readonly path: string
  readonly sent: number
  readonly answered: number
}

const folder = '/written'
/** A request without an answer for so long has failed, in milliseconds. */
const replyTimeout = 5000

export class ValidatedWriters {
  readonly acknowledged: AcknowledgedWrite[] = []
  /** The longest time without an answer to any client, in milliseconds. */
  maxPause = 0
  /** Sessions that ended, though their clients reconnected in time. */
  lostSessions = 0
  private last = performance.now()
  private isOver = false
  private readonly writers: readonly Promise<void>[]

  /** @param ports the client ports that can be tried now */
  constructor(
    private readonly ports: () => readonly number[],
    count = 3,
  ) {
    this.writers = Array.from({ length: count }, (_, at) => this.write(at))
  }

  async stop(): Promise<void> {
    this.isOver = true
    await Promise.all(this.writers)
  }

  /** What is wrong on these servers. All must have the same znodes, with all acknowledged ones in the order of their answers. */
  async validate(ports: readonly number[]): Promise<readonly string[]> {
    const trees = await Promise.all(ports.map((port) => createdOn(port)))
    const [first] = trees as [ReadonlyMap<string, bigint>]
    const wrong: string[] = []
    for (const [at, tree] of trees.entries()) {
      const lacks = this.acknowledged.filter(({ path }) => !tree.has(path))
      if (lacks.length > 0)
        wrong.push(`port ${ports[at]} lacks ${lacks.length} acknowledged writes: ${lacks[0]!.path}, ...`)
      const differs = [...tree].filter(([path, zxid]) => first.get(path) !== zxid)
      if (differs.length > 0 || tree.size !== first.size)
        wrong.push(`port ${ports[at]} has ${tree.size} znodes, port ${ports[0]} ${first.size}`)
    }
    const late = outOfOrder(this.acknowledged, first)
    return late === undefined ? wrong : [...wrong, `${late} was sent after the answer to a later write`]
  }

  private async write(writer: number): Promise<void> {
    let client: Client | undefined
    let session: Hello = {}
    for (let turn = writer; !this.isOver; turn++) {
      const path = `${folder}/${writer}-${turn}`
      try {
        if (client === undefined || client.isClosed) {
          const ports = this.ports()
          client = await connectInTime(ports[turn % ports.length]!, session)
          if (client.response!.timeOut === 0) {
            this.lostSessions++
            session = {}
            continue
          }
          session = { sessionId: client.sessionId, passwd: client.passwd }
          await inTime(client, client.request(create(folder)))
        }
        const sent = performance.now()
        const { err } = await inTime(client, client.request(create(path)))
        const answered = performance.now()
        if (err !== 0) throw new Error(`create gave ${err}`)
        this.acknowledged.push({ path, sent, answered })
        this.maxPause = Math.max(this.maxPause, answered - this.last)
        this.last = answered
        await sleep(30)
      } catch {
        client?.destroy()
        client = undefined
        await sleep(50)
      }
    }
    await client?.close()
  }
}

async function connectInTime(port: number, session: Hello): Promise<Client> {
  const client = await openClient({ port })
  await inTime(client, client.greet({ timeOut: 20_000, ...session }))
  return client
}

/** Closes the connection if there is no answer. */
async function inTime<T>(client: Client, answer: Promise<T>): Promise<T> {
  const timer = setTimeout(() => client.destroy(), replyTimeout)
  try {
    return await answer
  } finally {
    clearTimeout(timer)
  }
}

/** The zxid of each znode's creation, as a server knows it after all earlier writes. The server may still change its leader. */
async function createdOn(port: number): Promise<ReadonlyMap<string, bigint>> {
  for (const end = Date.now() + 30_000; ; await sleep(200))
    try {
      return await readCreated(port)
    } catch (error) {
      if (Date.now() > end) throw error
    }
}

async function readCreated(port: number): Promise<ReadonlyMap<string, bigint>> {
  const client = await connectClient({ port, timeOut: 40_000 })
  await catchUp(client)
  const { result } = await client.request({ op: 'getChildren', path: folder, watch: false })
  const children = result?.op === 'getChildren' ? result.children : []
  const found = await Promise.all(
    children.map(async (name) => {
      const path = `${folder}/${name}`
      const { result } = await client.request({ op: 'exists', path, watch: false })
      return [path, result?.op === 'exists' ? result.stat.czxid : -1n] as const
    }),
  )
  await client.close()
  return new Map(found)
}

/** A write that was sent after another's answer must have a later zxid. */
function outOfOrder(
  all: readonly AcknowledgedWrite[],
  zxids: ReadonlyMap<string, bigint>,
): string | undefined {
  const answered = all.toSorted((one, other) => one.answered - other.answered)
  let newest = -1n
  let next = 0
  for (const { path, sent } of all.toSorted((one, other) => one.sent - other.sent)) {
    for (; next < answered.length && answered[next]!.answered < sent; next++) {
      const zxid = zxids.get(answered[next]!.path) ?? -1n
      if (zxid > newest) newest = zxid
    }
    const own = zxids.get(path)
    if (own !== undefined && own < newest) return path
  }
  return undefined
}
