/** Reads the tree of one running server, in a session of its own, one request at a time. */
import type { Reply, Request, Stat } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../client/recording-client.js'
import { inTime, withLimit } from '../../conform/suite/with-limit.js'
import { openClient } from '../../client/io/client-socket.js'
import type { AddressArgument } from '../arguments/address-argument.js'

export interface Address extends AddressArgument {
  /** As it was given. */
  readonly name: string
}

/** Milliseconds for each answer. */
const patience = 10_000
/** Children above which a znode is not listed: that would keep its server busy. */
const mostChildren = 20_000

export class RunningTree {
  private constructor(
    readonly name: string,
    private readonly client: Client,
  ) {}

  static async open(address: Address): Promise<RunningTree> {
    const client = await openClient(address)
    if ((await withLimit(client.greet(), patience)) !== undefined)
      return new RunningTree(address.name, client)
    client.destroy()
    throw new Error(`${address.name} does not answer`)
  }

  async sync(): Promise<void> {
    await this.ask({ op: 'sync', path: '/' })
  }

  async stat(path: string): Promise<Stat | undefined> {
    const { result } = await this.ask({ op: 'exists', path, watch: false })
    return result?.op === 'exists' ? result.stat : undefined
  }

  /** No children where the ACL hides them. */
  async read(
    path: string,
  ): Promise<{ readonly stat: Stat | undefined; readonly children: readonly string[] }> {
    const stat = await this.stat(path)
    if (stat === undefined || stat.numChildren === 0 || stat.numChildren > mostChildren)
      return { stat, children: [] }
    const { result } = await this.ask({ op: 'getChildren', path, watch: false })
    return { stat, children: result?.op === 'getChildren' ? result.children : [] }
  }

  async text(path: string): Promise<string> {
    const { result } = await this.ask({ op: 'getData', path, watch: false })
    return result?.op === 'getData' ? Buffer.from(result.data ?? []).toString() : ''
  }

  async close(): Promise<void> {
    await withLimit(this.client.close(), 1000).catch(() => {})
    this.client.destroy()
  }

  private ask(request: Request): Promise<Reply> {
    const silent = () => new Error(`${this.name} has stopped answering`)
    return inTime(
      this.client.request(request).catch(() => Promise.reject(silent())),
      patience,
      silent,
    )
  }
}
