/** Group membership for `Client.join`: an ephemeral znode that is created again in each new session (MEMBERSHIP-10 to MEMBERSHIP-33). */
import { callOptions, checkOptions, endingCall } from '../check-options.js'
import type { Call, Data, Session, Stat, Znode } from '../client-types.js'
import { onAbort, orAborted } from '../or-aborted.js'
import { bytesOf } from '../requests-of-api.js'
import { hasCode, ZooKeeperError } from '../zookeeper-error.js'
import { kindOf } from './children.js'
import { childOf } from './contenders.js'
import { createInFolder, mayExist } from './create-folder.js'
import type { RecipeClient } from './recipe-client.js'
import type { Tree } from './tree.js'
import { tryDelete } from './try-delete.js'
import { untilGone } from './until-gone.js'

/** The removals of a client's members that are under way. A new member waits for them, since its name may be the same. */
const removals = new WeakMap<RecipeClient, Promise<void>>()

/** A member of a group, until it leaves. */
export class Member {
  private readonly leaving = new AbortController()
  private session: Session
  /** Resolves when it is listed in its present session. */
  private entered: Promise<void> = Promise.resolve()
  private stopListening = (): void => {}

  constructor(
    private readonly client: RecipeClient,
    private readonly path: string,
    private data: Data,
    /** Called when it leaves. */
    private readonly left: () => void = () => {},
  ) {
    this.session = client.session
  }

  /**
   * Registers the member, and resolves when it is listed. {@link Client.join} calls it for you.
   * @throws NoAuth if the client may not create the member's znode
   */
  enter(call: Call = {}): Promise<void> {
    return (this.entered = this.list(call))
  }

  private async list({ signal }: Call): Promise<void> {
    const { client, leaving } = this
    for (;;) {
      signal?.throwIfAborted()
      const session = (this.session = client.session)
      const signals = [session.signal, leaving.signal, ...(signal === undefined ? [] : [signal])]
      const any = AbortSignal.any(signals)
      try {
        await orAborted(removals.get(client) ?? Promise.resolve(), any)
        await this.beListed(any)
        // MEMBERSHIP-13, MEMBERSHIP-15: joins again when the session ends, or somebody deletes the znode.
        const stops = [
          onAbort(session.signal, () => this.enterAgain()),
          client.onDeleted(this.path, () => this.enterAgain()),
        ]
        this.stopListening = () => stops.forEach((stop) => stop())
        // `leave` may have been called since the last answer.
        if (leaving.signal.aborted) this.stopListening()
        return
      } catch (error) {
        const isOver = leaving.signal.aborted || signal?.aborted === true || client.state === 'closed'
        if (session.signal.aborted && !isOver) continue
        // MEMBERSHIP-21: runs on after the application has given up. `leave` does so itself.
        if (!leaving.signal.aborted) void this.remove(session).catch(() => {})
        throw error
      }
    }
  }

  private enterAgain(): void {
    this.stopListening()
    if (!this.leaving.signal.aborted) this.enter().catch(() => {})
  }

  /**
   * Changes the member's data, in later sessions too (MEMBERSHIP-14). Resolves when other clients can see it.
   * @throws BadArguments if the member has left, or another session owns its znode
   */
  async setData(data: Data, call: Call = {}): Promise<void> {
    const { client, path, leaving } = this
    checkOptions('setData', path, call, callOptions)
    bytesOf(data, 'setData', path)
    const former = this.data
    this.data = data
    const first = this.entered
    for (;;) {
      call.signal?.throwIfAborted()
      if (leaving.signal.aborted) throw this.refusal('the member has left')
      const signals = [client.session.signal, leaving.signal]
      const any = { signal: AbortSignal.any(call.signal === undefined ? signals : [...signals, call.signal]) }
      const { entered } = this
      try {
        await orAborted(entered, any.signal)
        // Only a join that began after this call has used the new data.
        if (entered === first) await this.write(any)
        return
      } catch (error) {
        const isOver = call.signal?.aborted === true || client.state === 'closed'
        const isRefused = error instanceof ZooKeeperError && error.effect === 'none'
        const isLost = error instanceof ZooKeeperError && !isRefused
        // MEMBERSHIP-15: the notification of a deletion comes before the answer that shows it.
        const isJoining = this.entered !== entered
        if (any.signal.aborted ? !isOver : isLost || isJoining) continue
        if (isRefused && this.data === data) this.data = former
        throw error
      }
    }
  }

  /** Writes the newest data, which a later call may have changed meanwhile. */
  private async write(call: Call): Promise<void> {
    const { stat } = await this.client.getData(this.path, call)
    if (!this.isOwn(stat)) throw this.refusal('somebody has deleted its znode, and another session has one')
    await this.client.setData(this.path, this.data, call)
  }

  private refusal(hint: string): ZooKeeperError {
    return new ZooKeeperError('BadArguments', 'setData', { path: this.path, hint })
  }

  /**
   * Leaves the group (MEMBERSHIP-20). Resolves when the client is no longer listed, at the latest when its session is gone.
   * Does nothing after the first call.
   * @throws NoAuth without `DELETE` on the group's folder
   */
  leave(): Promise<void>
  /** Leaves the group. The signal ends only the wait, not the removal. */
  leave(call?: Call): Promise<void>
  async leave(argument?: unknown): Promise<void> {
    const call = endingCall('leave', this.path, argument)
    if (this.leaving.signal.aborted) return
    this.leaving.abort()
    this.stopListening()
    this.left()
    await untilGone(this.remove(this.session), this.session, call)
  }

  /** Leaves the group at the end of a block with `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.leave()
  }

  /** MEMBERSHIP-10 to MEMBERSHIP-12: creates the znode. If another session owns it, waits for its deletion and retries. */
  private async beListed(signal: AbortSignal): Promise<void> {
    while (!(await this.create(signal)))
      for await (const znode of this.client.watchData(this.path, { signal })) {
        if (znode === null) break // MEMBERSHIP-11, MEMBERSHIP-12
        if (this.isOwn(znode.stat)) return
      }
  }

  /** @returns whether the znode is certainly the client's */
  private async create(signal: AbortSignal): Promise<boolean> {
    try {
      await createInFolder(this.client, this.path, this.data, { ephemeral: true, signal })
      return true
    } catch (error) {
      if (!mayExist(error)) throw error
      return false
    }
  }

  private isOwn({ ephemeralOwner }: Stat): boolean {
    return ephemeralOwner === this.client.session.id
  }

  private remove(session: Session): Promise<void> {
    const removal = this.removeOwn(session)
    const all = Promise.allSettled([removals.get(this.client), removal])
    removals.set(
      this.client,
      all.then(() => {}),
    )
    return removal
  }

  /** Deletes the znode if it is the session's, and gives up only when the session ends. */
  private async removeOwn(session: Session): Promise<void> {
    const { client, path } = this
    const { signal } = session
    try {
      for (;;) {
        await client.sync(path, { signal }) // CLIENT-36
        const stat = await client.exists(path, { signal })
        if (stat === null || !this.isOwn(stat) || (await tryDelete(client, path, session))) return
      }
    } catch (error) {
      if (!signal.aborted) throw error
    }
  }
}

/** Applications choose the names of members, so a member is any ephemeral child of no other recipe. Curator's static instances are persistent. */
const isMember = (name: string, { data, stat }: Znode): boolean =>
  kindOf(name) === undefined &&
  (stat.ephemeralOwner !== 0n || /"serviceType"\s*:\s*"(STATIC|PERMANENT)"/.test(data.toString()))

/** The members with their data now, then again after each change. @param tree the folder with its children */
export async function* watchMembers(
  tree: Tree,
  call: Call,
): AsyncGenerator<ReadonlyMap<string, Buffer>, void> {
  checkOptions('members', tree.path, call, callOptions)
  try {
    await tree.open(call)
    let last: ReadonlyMap<string, Buffer> | undefined
    for await (const changed of tree.changes(call)) {
      const members = new Map<string, Buffer>()
      for (const name of tree.children(tree.path)) {
        const znode = tree.get(childOf(tree.path, name))!
        if (isMember(name, znode)) members.set(name, znode.data)
      }
      const names = [...members.keys(), ...(last?.keys() ?? [])]
      if (last !== undefined && !names.some((name) => changed.has(childOf(tree.path, name)))) continue
      last = members
      yield new Map(members)
    }
  } catch (error) {
    if (!hasCode(error, 'SessionExpired')) throw error // The client was closed before the first list.
  } finally {
    tree.close()
  }
}
