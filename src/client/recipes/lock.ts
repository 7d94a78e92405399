/** A lock that Curator's `InterProcessMutex` and kazoo's `Lock` can share (LOCK-10 to LOCK-50). */
import { callOptions, checkOptions, type Options } from '../check-options.js'
import type { Acl, Call, Data, Operation, Results } from '../client-types.js'
import { orNull } from '../result-of.js'
import type { Hold } from '../session/quorum-lease.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { contend } from './contend.js'
import { childOf, type ContenderKind, contendersIn, isReader, lastAhead, nameEnds } from './contenders.js'
import { Held } from './held.js'
import { markAcl } from './inherited-acl.js'
import { lostResults } from './lost-results.js'
import type { OwnZnode } from './own-znode.js'
import { isMarked, type MarkedCall, type RecipeClient } from './recipe-client.js'
import { tryDelete } from './try-delete.js'

/** The operations that make a transaction depend on a lock; none without a lock. */
export type Fence = readonly { readonly check: string }[]

/** A lock that the client holds (LOCK-21, LOCK-24, LOCK-30). */
export class Lock extends Held {
  private writes = 0
  /** One for each write whose mark may exist. It resolves when the mark is gone. */
  private readonly marks: Set<Promise<void>>
  /** The running calls of other recipes that depend on the lock. A release must not overtake them. */
  private readonly dependents: Set<Promise<unknown>>

  constructor(
    private readonly client: RecipeClient,
    private readonly znode: string,
    /** The fencing token: greater than that of each earlier holder (LOCK-20). */
    readonly token: bigint,
    /** For its marks. It is known beforehand, because a write must be sent at once. */
    private readonly acl: readonly Acl[],
    remove: () => Promise<void>,
    hold?: Hold,
  ) {
    const marks = new Set<Promise<void>>()
    const dependents = new Set<Promise<unknown>>()
    const release = async (): Promise<void> => {
      if (dependents.size > 0) await Promise.allSettled(dependents)
      await Promise.all([remove(), ...marks])
    }
    super(client, znode, release, hold)
    this.marks = marks
    this.dependents = dependents
  }

  /** @hidden Runs a call with the check of LOCK-23, for a client that may have another root. */
  fence<Result>({ chroot }: RecipeClient, run: (check: Fence) => Promise<Result>): Promise<Result> {
    const path = this.client.chroot + this.znode
    if (!path.startsWith(`${chroot}/`)) {
      const hint = `the lock is outside of ${chroot}, where this client has its znodes`
      throw new ZooKeeperError('BadArguments', 'lock', { path, hint })
    }
    const running: Promise<Result> = run([{ check: path.slice(chroot.length) }]).finally(() =>
      this.dependents.delete(running),
    )
    this.dependents.add(running)
    return running
  }

  /**
   * Like {@link Client.multi}, but takes effect only while the lock is held, and once even if its reply is lost (LOCK-23).
   * For that, it also creates an ephemeral marker znode, which Curator lists as a participant until the reply arrives. The
   * limit on a session's ephemeral znodes allows some ten thousand such calls at once.
   * @throws NoNode if the lock is lost
   * @throws ConnectionLoss with the effect `unknown` if both the reply and the session are lost, or `done` if only the results
   * are lost
   * @throws ZooKeeperError of the first operation that fails
   */
  async multi<const Operations extends readonly Operation[]>(
    operations: Operations,
    call: Call = {},
  ): Promise<Results<Operations>> {
    checkOptions('multi', undefined, call, callOptions)
    const mark = `${this.znode.slice(0, this.znode.lastIndexOf('/'))}/_mark-${this.token.toString(36)}-${this.writes++}`
    const written = this.write(mark, operations, call)
    // The deletion is sent before the program's next call, so the program never lists the mark.
    const unmarked = written
      .then(
        () => this.unmark(mark),
        (error: unknown) => (isRefusal(error) ? undefined : this.unmark(mark)),
      )
      .finally(() => this.marks.delete(unmarked))
    this.marks.add(unmarked)
    return (await written) as Results<Operations>
  }

  /** CLIENT-30: nothing is awaited before the request, or later calls would overtake it. */
  private async write(
    mark: string,
    operations: readonly Operation[],
    { signal }: Call,
  ): Promise<readonly unknown[]> {
    const { client, znode, acl } = this
    const fenced = [{ create: mark, options: { ephemeral: true, acl } }, { check: znode }, ...operations]
    const marked: MarkedCall = { signal, [isMarked]: true }
    try {
      return (await client.multi(fenced, marked)).slice(2)
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error
      const isOfMark = error.path === mark
      if (isOfMark && error.code === 'NodeExists') return lostResults(client, operations, mark, { signal })
      // Either the folder is gone, or the session has ended before the write.
      if ((isOfMark && error.code === 'NoNode') || (await client.hadNoEffect(error, { signal })))
        throw new ZooKeeperError('NoNode', 'multi: check', { path: znode })
      throw error
    }
  }

  private async unmark(mark: string): Promise<void> {
    const { client, session } = this
    try {
      while (!(await tryDelete(client, mark, session)));
    } catch {
      // The mark ends with the session.
    }
  }

  /** Returns `isHeld` and the token for `JSON.stringify`. */
  override toJSON(): object {
    return { ...super.toJSON(), token: String(this.token) }
  }
}

const isRefusal = (error: unknown): boolean => error instanceof ZooKeeperError && error.effect === 'none'

interface LockContender {
  readonly kind: ContenderKind
  /** Others read it: a name, or how to reach the leader. */
  readonly data?: Data
  newId(): string
}

/** The options of a write that a lock can fence. */
export interface LockedCall extends Call {
  /** What the call depends on: `lock` or `lead`. Once it is lost, the call changes nothing, and rejects with NoNode. */
  readonly lock?: Lock | undefined
}

export const lockedOptions: Options = {
  lock: { text: 'what lock or lead has resolved to', is: (value: unknown) => value instanceof Lock },
  ...callOptions,
}

/** Waits until the client holds the lock. */
export async function acquireLock(
  client: RecipeClient,
  folder: string,
  contender: LockContender,
  call: Call = {},
): Promise<Lock> {
  return (await contendForLock(client, folder, contender, call, true))!
}

/** LOCK-32: takes the lock if it is free; otherwise null. */
export async function tryLock(
  client: RecipeClient,
  folder: string,
  contender: LockContender,
  call: Call = {},
): Promise<Lock | null> {
  // Most often this shows whether it is free, and nothing needs to be written.
  const [, children] = await Promise.all([client.sync(folder, call), childrenOf(client, folder, call)])
  const isFree = contendersIn(children).every((name) => contender.kind === 'read' && isReader(name))
  return isFree ? contendForLock(client, folder, contender, call, false) : null
}

/** @returns null if somebody else has the lock, and the client doesn't wait */
function contendForLock(
  client: RecipeClient,
  folder: string,
  { kind, data = '', newId }: LockContender,
  call: Call,
  waits: boolean,
): Promise<Lock | null> {
  const contender = { nameEnd: nameEnds[kind], data, newId }
  return contend(client, folder, contender, call, async (own, signal) => {
    const place = await queueUp(client, folder, own, signal, waits)
    if (place === null) return null
    const { path, token } = place
    const acl = markAcl(own.acl ?? (await client.aclBelow(folder, { signal })))
    return new Lock(client, path, token, acl, () => own.remove(path), await client.holdLease(signal, path))
  })
}

async function queueUp(
  client: RecipeClient,
  folder: string,
  znode: OwnZnode,
  signal: AbortSignal,
  waits: boolean,
): Promise<{ readonly path: string; readonly token: bigint } | null> {
  await znode.create(signal)
  for (;;) {
    const queue = contendersIn(await childrenOf(client, folder, { signal }))
    const place = queue.findIndex((name) => znode.isAt(name))
    if (place === -1) {
      await znode.create(signal) // LOCK-11
      continue
    }
    znode.requireOrder(queue[place]!) // LOCK-48
    const path = childOf(folder, queue[place]!)
    const ahead = lastAhead(queue, place)
    if (ahead === undefined) {
      const token = znode.created ?? (await client.exists(path, { signal }))?.czxid
      if (token !== undefined) return { path, token } // LOCK-12
    } else if (waits) await whenGone(client, childOf(folder, ahead), signal) // LOCK-13
    else {
      void znode.remove(path).catch(() => {}) // LOCK-32
      return null
    }
  }
}

/** None without a folder: the servers delete an empty one. */
export async function childrenOf(
  client: RecipeClient,
  folder: string,
  call: Call,
): Promise<readonly string[]> {
  return (await orNull(client.getChildren(folder, call)))?.children ?? []
}

async function whenGone(client: RecipeClient, path: string, signal: AbortSignal): Promise<void> {
  for await (const znode of client.watchData(path, { signal })) if (znode === null) return
}
