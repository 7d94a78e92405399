/** A client that performs one write of a replayed counterexample, for `steered-ensemble.ts`. The write is the creation of its session. */
import { Client } from '../../client/recording-client.js'
import type { PeerNetwork } from '../../base/platform/peer-network.js'
import { clientPort } from '../ensemble/config-file.js'

/** Milliseconds: longer than any scenario. */
const timeOut = 3_600_000

export class SteeredClient {
  /** The session, once it was granted. */
  session: bigint | undefined
  private client: Client | undefined

  constructor(
    private readonly network: PeerNetwork,
    /** The write is acknowledged. */
    private readonly acknowledged: (session: bigint) => void,
  ) {}

  connect(host: string): void {
    const connected = this.network.connect({ host, port: clientPort }, timeOut, (link) => {
      const client = new Client(link)
      this.client = client
      client.greet({ timeOut }).catch(() => {})
      return {
        received: (bytes) => {
          client.received(bytes)
          this.handle(client)
        },
        drained: () => {},
        ended: () => client.ended(),
      }
    })
    connected.catch(() => {}) // the server doesn't serve: nothing is written
  }

  /** The state of its write. */
  get state(): string {
    if (this.session !== undefined) return 'is told that its write is done'
    return this.client?.isClosed === false ? 'waits' : 'has lost its server'
  }

  private handle({ response }: Client): void {
    if (response === undefined || response.timeOut === 0 || this.session !== undefined) return
    this.session = response.sessionId
    this.acknowledged(response.sessionId)
  }
}
