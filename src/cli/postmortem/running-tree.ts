/** Reads the tree of one running server, in a session of its own, one request at a time. */
import { createHash } from 'node:crypto'
import { ErrorCode, type Reply, type Request, type Stat } from '../../../spec/vocabulary/index.js'
import { openClient } from '../../client/io/client-socket.js'
import type { Client } from '../../client/recording-client.js'
import { inTime, withLimit } from '../../conform/suite/with-limit.js'
import type { AddressArgument } from '../arguments/address-argument.js'

/** A znode with checksums of its data and its ACL, or `hidden` if an ACL forbids reading it. */
export type ZnodeSighting = (Stat & { readonly data: string; readonly acl: string }) | 'missing' | 'hidden'

export interface Address extends AddressArgument {
  /** As it was given. */
  readonly name: string
}

/** Milliseconds for each answer. */
const timeout = 10_000
/** Children above which a znode is not listed: that would keep its server busy. */
const maxChildren = 20_000

const checksum = (content: Uint8Array | string): string =>
  createHash('sha256').update(content).digest('hex').slice(0, 12)

export class RunningTree {
  private constructor(
    readonly address: Address,
    private readonly client: Client,
  ) {}

  get name(): string {
    return this.address.name
  }

  static async open(address: Address): Promise<RunningTree> {
    const client = await openClient(address)
    if ((await withLimit(client.greet(), timeout)) !== undefined) return new RunningTree(address, client)
    client.destroy()
    throw new Error(`${address.name} does not answer`)
  }

  async sync(): Promise<void> {
    await this.ask({ op: 'sync', path: '/' })
  }

  async stat(path: string): Promise<ZnodeSighting> {
    const { err, result } = await this.ask({ op: 'getData', path, watch: false })
    if (result?.op !== 'getData') return err === ErrorCode.NoNode ? 'missing' : 'hidden'
    const { err: aclErr, result: granted } = await this.ask({ op: 'getACL', path })
    if (granted?.op !== 'getACL') return aclErr === ErrorCode.NoNode ? 'missing' : 'hidden'
    return { ...result.stat, data: checksum(result.data ?? ''), acl: checksum(JSON.stringify(granted.acl)) }
  }

  /** `children` is undefined if an ACL hides them, or if they are too many. */
  async read(path: string): Promise<{ readonly stat: ZnodeSighting; readonly children?: readonly string[] }> {
    const stat = await this.stat(path)
    if (stat === 'missing' || (stat !== 'hidden' && stat.numChildren === 0)) return { stat, children: [] }
    if (stat === 'hidden' || stat.numChildren > maxChildren) return { stat }
    const { err, result } = await this.ask({ op: 'getChildren', path, watch: false })
    if (result?.op === 'getChildren') return { stat, children: result.children }
    return err === ErrorCode.NoNode ? { stat, children: [] } : { stat }
  }

  /** Empty if the znode can't be read. */
  async text(path: string): Promise<string> {
    const { result } = await this.ask({ op: 'getData', path, watch: false })
    return result?.op === 'getData' ? Buffer.from(result.data ?? []).toString() : ''
  }

  async close(): Promise<void> {
    await withLimit(this.client.close(), 1000).catch(() => {})
    this.client.destroy()
  }

  private async ask(request: Request): Promise<Reply> {
    const silent = () => new Error(`${this.name} has stopped answering`)
    const reply = await inTime(
      this.client.request(request).catch(() => Promise.reject(silent())),
      timeout,
      silent,
    )
    if (reply.err !== ErrorCode.SessionClosedRequireSaslAuth) return reply
    throw new Error(
      `${this.name} refuses clients that haven't authenticated (sessionRequireClientSASLAuth or enforce.auth.enabled); compare the servers' directories instead`,
    )
  }
}
