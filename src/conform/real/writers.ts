/**
 * The clients that send a counterexample's writes in `zoospec conform peer --real`. Their sessions are opened beforehand, because each write
 * must be one transaction. Each session has an ephemeral, which must disappear with it.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { openAcl, type Request } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../client/recording-client.js'
import { connectClient } from '../../client/io/client-socket.js'
import { superUser } from '../suite/target/configured.js'
import { withLimit } from '../suite/with-limit.js'

/** Milliseconds: longer than any scenario. */
const timeOut = 3_600_000
/** Milliseconds in which a server that serves answers a handshake. */
const connectTime = 3000

export const pathOf = (write: number): string => `/write-${write}`
export const dataOf = (write: number): Buffer => Buffer.from(`write ${write}`)
export const ephemeralOf = (writer: number): string => `/ephemeral-${writer}`

interface Writer {
  readonly session: { readonly sessionId: bigint; readonly passwd: Uint8Array; readonly timeOut: number }
  state: 'pending' | 'acknowledged' | 'disconnected' | 'refused' | undefined
}

export class ScenarioWriters {
  /** Writes that a client has read. */
  readonly seen = new Set<number>()
  /** Writes that change the members, and create no znode. */
  readonly changes = new Set<number>()
  private readonly writers = new Map<number, Writer>()

  /** Acknowledged writes. */
  get acknowledged(): readonly number[] {
    return this.numbers.filter((write) => this.stateOf(write) === 'acknowledged')
  }

  /** All writes, including those that were not sent. */
  get numbers(): readonly number[] {
    return [...this.writers.keys()]
  }

  stateOf(write: number): Writer['state'] {
    return this.writers.get(write)?.state
  }

  /** The session that sends a write. */
  sessionOf(write: number): bigint {
    return this.writers.get(write)!.session.sessionId
  }

  /** Acknowledged writes of earlier epochs. */
  markAcknowledged(writes: readonly number[]): void {
    for (const write of writes) this.writers.get(write)!.state = 'acknowledged'
  }

  /** Opens a session for a write, at a server that serves. */
  async prepare(port: number, write: number): Promise<void> {
    const client = await connectClient({ port, timeOut })
    const { sessionId, passwd } = client
    this.writers.set(write, { session: { sessionId, passwd, timeOut }, state: undefined })
    await client.request({ op: 'create', path: ephemeralOf(write), data: null, acl: openAcl, flags: 1 })
    client.destroy()
  }

  /** Sends a write. Returns whether the server accepts requests at all. */
  write(port: number, write: number): Promise<boolean> {
    return this.send(port, write, {
      op: 'create',
      path: pathOf(write),
      data: dataOf(write),
      acl: openAcl,
      flags: 0,
    })
  }

  /** The same for a write that is a `reconfig`. */
  reconfigure(port: number, write: number, lines: readonly string[]): Promise<boolean> {
    this.changes.add(write)
    const fields = {
      joiningServers: null,
      leavingServers: null,
      newMembers: lines.join(','),
      curConfigId: -1n,
    }
    return this.send(port, write, { op: 'reconfig', ...fields })
  }

  private async send(port: number, write: number, request: Request): Promise<boolean> {
    const writer = this.writers.get(write)!
    const client = await connected(port, writer.session)
    if (client === undefined) return false
    writer.state = 'pending'
    if (request.op === 'reconfig')
      void client.request({ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from(superUser) })
    client.request(request).then(
      ({ err }) => (writer.state = err === 0 ? 'acknowledged' : 'refused'),
      () => (writer.state = 'disconnected'),
    )
    return true
  }

  /** Reads a server's tree. */
  async readWrites(port: number): Promise<void> {
    const [last] = [...this.writers.values()].slice(-1)
    const client = await connected(port, last!.session)
    if (client === undefined) return
    const asked = client.request({ op: 'getChildren', path: '/', watch: false })
    const found = await withLimit(asked, connectTime).catch(() => undefined)
    client.destroy()
    if (found?.result?.op !== 'getChildren') return
    const { children } = found.result
    for (const write of this.numbers) if (children.includes(pathOf(write).slice(1))) this.seen.add(write)
  }

  /** Ends all sessions, at a server that serves. */
  async close(port: number): Promise<void> {
    for (const { session } of this.writers.values()) await (await connected(port, session))?.close()
  }
}

/** Reconnects to a session; undefined if the server refuses it. A server that doesn't serve yet may close the first connections. */
async function connected(port: number, session: Writer['session']): Promise<Client | undefined> {
  for (const end = performance.now() + connectTime; performance.now() < end; await sleep(50)) {
    const attempt = connectClient({ port, ...session }).catch(() => undefined)
    const client = await withLimit(attempt, connectTime)
    if (client !== undefined && client.response?.timeOut !== 0) return client
    void attempt.then((late) => late?.destroy())
  }
  return undefined
}
