/**
 * The suite's first session, opened before the cases are generated, which takes seconds. So a wrong address is reported at once. The run
 * continues with this session, because a trial connection could stop a faulty server before any case has run.
 */
import type { Client } from '../../client/recording-client.js'
import { disconnect } from './suite-sessions.js'

export class FirstSession {
  constructor(
    private client: Client | undefined,
    private readonly opened = performance.now(),
  ) {}

  /** Returns the session once. It has sent no ping, so after half of its timeout it is closed instead. */
  async take(): Promise<Client | undefined> {
    const { client } = this
    this.client = undefined
    if (client === undefined || client.isClosed) return undefined
    if (performance.now() - this.opened < client.timeOut / 2) return client
    await disconnect(client)
    return undefined
  }

  /** Closes the session, unless a run has taken it. */
  async close(): Promise<void> {
    const client = await this.take()
    if (client !== undefined) await disconnect(client)
  }
}
