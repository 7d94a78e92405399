/** An ephemeral znode that a client recognizes by an id in its name, so that it finds it after a lost answer (LOCK-10, LOCK-11). */
import type { Acl, Data, Session } from '../client-types.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { childOf } from './contenders.js'
import { createInFolder } from './create-folder.js'
import type { RecipeClient } from './recipe-client.js'
import { ExhaustedFolder, isUnordered } from './sequence.js'
import { tryDelete } from './try-delete.js'

export class OwnZnode {
  /**
   * @param id no other znode has it
   * @param nameEnd the rest of the name, without the number: `lock-`
   */
  constructor(
    private readonly client: RecipeClient,
    private readonly folder: string,
    private readonly id: string,
    private readonly nameEnd: string,
    private readonly data: Data,
    private readonly session: Session,
  ) {}

  /** The zxid of its creation, if the answer has come. */
  created: bigint | undefined
  /** The ACL that it has inherited, if the answer has come. */
  acl: readonly Acl[] | undefined
  /** Its path, if `requireOrder` has rejected it. */
  unordered: string | undefined

  /** After a lost answer the znode may exist, and the next read shows whether it does. */
  async create(signal: AbortSignal): Promise<void> {
    this.created = undefined
    try {
      const path = childOf(this.folder, `_c_${this.id}-${this.nameEnd}`)
      const options = { ephemeral: true, sequential: true, signal }
      const { stat, acl } = await createInFolder(this.client, path, this.data, options)
      this.created = stat.czxid
      this.acl = acl
    } catch (error) {
      if (!(error instanceof ZooKeeperError) || error.effect === 'none') throw error
      await this.client.sync(this.folder, { signal }) // CLIENT-36
    }
  }

  isAt(name: string): boolean {
    return name.startsWith(`_c_${this.id}-`)
  }

  /** LOCK-16: throws if the folder's sequence counter is exhausted, so that this znode's number doesn't order it. */
  requireOrder(name: string): void {
    if (!isUnordered(name)) return
    this.unordered = childOf(this.folder, name)
    throw new ExhaustedFolder(this.folder)
  }

  /** Deletes the znode if there is one, and gives up only when the session ends. Then it does what else is left to do. */
  async leave(afterwards?: () => Promise<void>): Promise<void> {
    const { client, folder, session } = this
    const { signal } = session
    try {
      await client.sync(folder, { signal })
      const { children } = await client.getChildren(folder, { signal })
      const own = children.find((name) => this.isAt(name))
      if (own !== undefined) await this.remove(childOf(folder, own))
      await afterwards?.()
    } catch {
      // The session has ended, and the znode with it; or there is no such folder.
    }
  }

  /** LOCK-30: deletes the znode, and retries after lost replies until the session ends. */
  async remove(path: string): Promise<void> {
    while (!this.session.signal.aborted && !(await tryDelete(this.client, path, this.session)));
  }
}
