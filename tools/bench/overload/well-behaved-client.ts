/** A client that writes one small znode after the other through one server, and remembers which were acknowledged. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Client, connect, type Session } from '../../../src/client/io/connect.js'

export const wellBehavedFolder = '/polite'
const pauseMs = 200

export class WellBehavedClient {
  /** The names of its znodes. */
  readonly acknowledged: string[] = []
  readonly acknowledgedAt: number[] = []
  failed = 0
  longestMs = 0
  private readonly session: Session
  private readonly stopping = new AbortController()
  private readonly writing: Promise<void>

  private constructor(
    private readonly client: Client,
    private readonly name: string,
  ) {
    this.session = client.session
    this.writing = this.write()
  }

  static async start(port: number, sessionTimeout = 10_000): Promise<WellBehavedClient> {
    const client = await connect(`127.0.0.1:${port}`, { sessionTimeout })
    await client.create(`${wellBehavedFolder}/${port}`, '', { ephemeral: true, parents: true })
    return new WellBehavedClient(client, String(port))
  }

  /** Stops writing. @returns whether the client still has its first session, and its server agrees */
  async finish(signal: AbortSignal): Promise<boolean> {
    const { client, session } = this
    this.stopping.abort()
    await this.writing
    const stat = await client
      .setData(`${wellBehavedFolder}/${this.name}`, '', { signal })
      .catch(() => undefined)
    return stat?.ephemeralOwner === session.id && !session.signal.aborted
  }

  close(): Promise<void> {
    this.stopping.abort()
    return this.client.close()
  }

  private async write(): Promise<void> {
    const { signal } = this.stopping
    for (let count = 0; !signal.aborted; count++) {
      const name = `${this.name}-${count}`
      const began = performance.now()
      try {
        await this.client.create(`${wellBehavedFolder}/${name}`, '', { signal })
        this.acknowledged.push(name)
        this.acknowledgedAt.push(performance.now())
      } catch {
        if (!signal.aborted) this.failed++
      }
      this.longestMs = Math.max(this.longestMs, performance.now() - began)
      await sleep(pauseMs)
    }
  }
}
