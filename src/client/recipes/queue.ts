/** The work queue behind `Client.queue`. A consumer claims an item with an ephemeral znode, and deletes it when done (QUEUE-10 to QUEUE-24). */
import type { Call, Data, Session } from '../client-types.js'
import { callOptions, checkOptions } from '../check-options.js'
import type { Hold } from '../session/quorum-lease.js'
import { type Effect, hasCode, ZooKeeperError } from '../zookeeper-error.js'
import { childOf } from './contenders.js'
import { Held } from './held.js'
import { type LockedCall, lockedOptions } from './lock.js'
import type { RecipeClient } from './recipe-client.js'
import type { SharedFolders } from './shared-folders.js'
import { tryDelete } from './try-delete.js'

/** An item that the client handles. Released without `finish`, it goes to another client. */
export class Item extends Held {
  private isFinished = false

  constructor(
    private readonly client: RecipeClient,
    readonly paths: { readonly item: string; readonly claim: string },
    readonly data: Buffer,
    released: () => void,
    hold?: Hold,
  ) {
    const { session } = client
    // QUEUE-25: a claim with the same name may be another client's by now.
    super(
      client,
      paths.claim,
      async (isDeleted) => {
        if (this.isFinished) return
        released()
        if (!isDeleted) await giveBack(client, paths.claim, session)
      },
      hold,
    )
  }

  /**
   * Removes the item from the queue (QUEUE-22). If it rejects, another client may handle the item too.
   * Its lease is not renewed afterwards, so retry at once, or release it.
   * @throws SessionExpired if the session or its lease has ended, or the item was released
   * @throws NoNode if somebody has deleted the client's claim
   * @throws NoAuth without `DELETE` on the queue's folder
   */
  async finish(call: Call = {}): Promise<void> {
    checkOptions('finish', this.paths.item, call, callOptions)
    try {
      await this.deleteWithClaim(call)
      this.isFinished = true
    } catch (error) {
      // QUEUE-25: the claim was not watched during the attempt.
      if (hasCode(error, 'NoNode')) this.markDeleted()
      else if (this.isHeld) this.watch()
      throw error
    } finally {
      this.hold?.release()
    }
  }

  private async deleteWithClaim(call: Call): Promise<void> {
    const { client, paths } = this
    const { gone } = this.session
    const signal = call.signal === undefined ? gone : AbortSignal.any([call.signal, gone])
    let effect: Effect = 'none'
    while (this.isHeld) {
      try {
        const finished = client.multi([{ delete: paths.item }, { delete: paths.claim }], { signal })
        // The client's own deletion of the claim is no loss.
        this.stopWatching()
        await finished
        return
      } catch (error) {
        if (gone.aborted && call.signal?.aborted !== true) break
        if (!(error instanceof ZooKeeperError)) throw error
        // The item is gone: an earlier attempt, whose reply was lost, has deleted it.
        if (error.code === 'NoNode' && error.path !== paths.claim) return
        if (error.effect === 'none') throw error
        effect = 'unknown'
      }
    }
    const hint = 'another client may handle the item'
    const code = hasCode(this.signal.reason, 'NoNode') ? 'NoNode' : 'SessionExpired'
    throw new ZooKeeperError(code, 'finish', { path: paths.item, effect, hint })
  }
}

/** A work queue with at-least-once delivery. {@link Client.queue} returns one, and has an example. */
export class Queue {
  constructor(
    private readonly client: RecipeClient,
    private readonly folder: string,
    private readonly shared: SharedFolders,
  ) {}

  /**
   * Appends an item exactly once (QUEUE-11).
   * @throws NoNode if `lock` is lost
   * @throws NoAuth if the client may not create znodes in the folder
   * @throws BadArguments if the folder has used up its sequence numbers
   * @throws ConnectionLoss if both the reply and the session are lost. The item may be in the queue
   */
  async put(data: Data, call: LockedCall = {}): Promise<void> {
    checkOptions('put', this.folder, call, lockedOptions)
    return this.shared.marks.of(this.folder).add('item', data, call)
  }

  /**
   * Waits for an unclaimed item, the oldest first, and claims it. The item stays in the queue until {@link Item.finish}.
   * @throws NoAuth if the client may not read the folder, or create znodes there
   * @throws OperationTimeout as {@link Client.lock} does
   */
  async take(call: Call = {}): Promise<Item> {
    checkOptions('take', this.folder, call, callOptions)
    const { signal } = call
    const { client } = this
    for (;;) {
      signal?.throwIfAborted()
      const { session } = client
      const either = signal === undefined ? session.signal : AbortSignal.any([signal, session.signal])
      try {
        return await this.nextItem(session, either)
      } catch (error) {
        // QUEUE-24: if only the session has expired, the call continues in the next one.
        if (!session.signal.aborted || signal?.aborted || client.state === 'closed') throw error
      }
    }
  }

  private async nextItem(session: Session, signal: AbortSignal): Promise<Item> {
    const { client, folder, shared } = this
    const released = () => shared.itemsIn(folder).released()
    for (;;) {
      const items = shared.itemsIn(folder)
      const name = await items.next(signal)
      const paths = { item: childOf(folder, name), claim: childOf(folder, name.replace('item-', 'claim-')) }
      try {
        if (await tryClaim(client, folder, paths, signal)) {
          const { data } = await client.getData(paths.item, { signal })
          const hold = await client.holdLease(signal, paths.claim)
          items.claimed(name)
          return new Item(client, paths, data, released, hold)
        }
        items.missed(name)
      } catch (error) {
        // QUEUE-23: runs on after the application has given up. Until it ends, it would take another call's claim for its own.
        void giveBackIfOwn(client, paths.claim, session).then(() => {
          items.released()
          items.missed(name)
        })
        throw error
      }
    }
  }
}

/** QUEUE-21: creates the claim if the item still exists. Returns false if the client didn't get it. */
async function tryClaim(
  client: RecipeClient,
  folder: string,
  { item, claim }: Item['paths'],
  signal: AbortSignal,
): Promise<boolean> {
  try {
    const acl = await client.aclBelow(folder, { signal })
    await client.multi([{ check: item }, { create: claim, options: { ephemeral: true, acl } }], { signal })
    return true
  } catch (error) {
    if (!(error instanceof ZooKeeperError)) throw error
    if (error.effect === 'unknown') return isOwn(client, claim, signal)
    if (['NodeExists', 'NoNode'].includes(error.code)) return false
    throw error
  }
}

/** QUEUE-21: whether a claim is the session's, after a lost answer. A session that was not open yet had no id. */
async function isOwn(client: RecipeClient, claim: string, signal: AbortSignal): Promise<boolean> {
  await client.sync(claim, { signal }) // CLIENT-36
  return (await client.exists(claim, { signal }))?.ephemeralOwner === client.session.id
}

/** QUEUE-23. After a lost answer the claim may be another client's. */
async function giveBack(client: RecipeClient, claim: string, session: Session): Promise<void> {
  const { signal } = session
  try {
    while (!(await tryDelete(client, claim, session))) if (!(await isOwn(client, claim, signal))) return
  } catch (error) {
    if (!signal.aborted) throw error
  }
}

async function giveBackIfOwn(client: RecipeClient, claim: string, session: Session): Promise<void> {
  try {
    if (await isOwn(client, claim, session.signal)) await giveBack(client, claim, session)
  } catch {
    // The call has already failed with its own error. A claim that can't be deleted ends with the session.
  }
}
