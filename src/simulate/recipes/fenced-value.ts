/** The simulation's check of fencing (LOCK-23): lock holders write their fencing token to one znode, where it must never decrease. */
import type { Lock } from '../../client/recipes/lock.js'
import { ZooKeeperError } from '../../client/zookeeper-error.js'
import { formatHex } from '../../core/tree/zxid.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { CommittedState, User } from './recipe-workload.js'

export class FencedValue {
  private newest = 0n

  constructor(
    private readonly committed: CommittedState,
    private readonly path: string,
  ) {}

  async write({ client, tell }: User, lock: Lock): Promise<void> {
    const { path } = this
    const data = String(lock.token)
    try {
      const isThere = (await client.exists(path)) !== null
      await lock.multi([isThere ? { setData: path, data } : { create: path, data }])
      tell(`has written with token ${formatHex(lock.token)}`)
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error
      tell(`can't write: ${error.message}`)
    }
  }

  /** LOCK-40: writes take effect in the order of their holders. */
  check(): void {
    const token = BigInt(Buffer.from(this.committed.tree.get(this.path)?.data ?? []).toString())
    if (token < this.newest)
      throw new Violation(
        'LOCK-40',
        `a write of the holder with token ${formatHex(token)} takes effect after one of ${formatHex(this.newest)}`,
      )
    this.newest = token
  }
}
