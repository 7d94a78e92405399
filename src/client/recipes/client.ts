/** The client's whole API: znodes, the ensemble's configuration, and recipes. */
import type { Call, Configuration, Data, Reconfiguration, Znode } from '../client-types.js'
import { callOptions, checkOptions, type OptionKind, shown } from '../check-options.js'
import { readConfiguration, reconfigOf } from '../ensemble-configuration.js'
import { ZooKeeperClient } from '../zookeeper-client.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { configPath } from '../../core/tree/paths.js'
import { tooSlow } from '../session/quorum-lease.js'
import { enterBarrier } from './barrier.js'
import { kindOf } from './children.js'
import { childOf } from './contenders.js'
import { Counter } from './counter.js'
import type { Held } from './held.js'
import { acquireLock, type Lock, tryLock } from './lock.js'
import { watchLeader, type Contender, readContenders } from './read-contenders.js'
import { Member, watchMembers } from './member.js'
import { Queue } from './queue.js'
import { acquireLease } from './semaphore.js'
import { SharedFolders } from './shared-folders.js'
import { Topic } from './topic.js'
import { Tree } from './tree.js'

/** The options of {@link Client.lock} and the other locks. */
export interface LockCall extends Call {
  /** Tells others who has the lock, or waits for it: `contenders(path)`. */
  readonly name?: string
}

const name: OptionKind = { text: 'a text', is: (value) => typeof value === 'string' }
const lockOptions = { name, ...callOptions }
const lockKinds = { lock: 'lock', readLock: 'read', writeLock: 'write' } as const

/**
 * A ZooKeeper client, with methods for znodes, watches and recipes such as locks. It reconnects by itself.
 *
 * In the examples, `client` is the result of {@link connect}. {@link ZooKeeperError} lists the errors that all methods
 * share.
 */
export class Client extends ZooKeeperClient {
  /** The znodes of its members. */
  private readonly joined = new Set<string>()

  /**
   * Waits for an exclusive lock, and holds it until it is released or the session ends. The lock isn't reentrant.
   * @param path the lock's folder, which is created if it is missing
   * @throws NoAuth if the client may not read the folder, or create znodes there
   * @throws BadArguments if the folder has used up its sequence numbers
   * @throws OperationTimeout if answers keep taking more than a fifth of the session timeout
   * @example
   * ```js
   * const lock = await client.lock('/jobs/nightly')
   * try {
   *   console.log(await client.tryLock('/jobs/nightly')) // null
   *   await lock.multi([{ create: '/report', data: 'done' }])
   * } finally {
   *   await lock.release()
   * }
   * ```
   */
  lock(path: string, call?: LockCall): Promise<Lock> {
    return this.lockAs('lock', path, call, acquireLock)
  }

  /**
   * Waits for the shared side of a read-write lock. Readers hold it together, and never beside a writer.
   * @throws ZooKeeperError as {@link Client.lock} does
   */
  readLock(path: string, call?: LockCall): Promise<Lock> {
    return this.lockAs('readLock', path, call, acquireLock)
  }

  /**
   * Waits for the exclusive side of a read-write lock.
   * @throws ZooKeeperError as {@link Client.lock} does
   */
  writeLock(path: string, call?: LockCall): Promise<Lock> {
    return this.lockAs('writeLock', path, call, acquireLock)
  }

  /**
   * Like `lock`, but resolves to null if the lock is taken. Pass a `signal` to keep it from waiting through an outage.
   * @throws OperationTimeout after four session timeouts with a connection and without a result, unless `quorumLease` is false
   * @throws ZooKeeperError as {@link Client.lock} does
   */
  tryLock(path: string, call?: LockCall): Promise<Lock | null> {
    return this.lockAs('lock', path, call, (...args) => this.tryInTime(...args))
  }

  /**
   * Like `readLock`, but resolves to null if a writer has the lock or waits for it.
   * @throws ZooKeeperError as {@link Client.lock} does
   */
  tryReadLock(path: string, call?: LockCall): Promise<Lock | null> {
    return this.lockAs('readLock', path, call, (...args) => this.tryInTime(...args))
  }

  /**
   * Like `writeLock`, but resolves to null if the lock is taken.
   * @throws ZooKeeperError as {@link Client.lock} does
   */
  tryWriteLock(path: string, call?: LockCall): Promise<Lock | null> {
    return this.lockAs('writeLock', path, call, (...args) => this.tryInTime(...args))
  }

  /**
   * Lists the clients that hold a lock or lead a group, then those that wait, in their order.
   * @throws NoAuth without `READ` on the folder or a contender's znode
   */
  async contenders(path: string, call: Call = {}): Promise<readonly Contender[]> {
    checkOptions('contenders', path, call, callOptions)
    return readContenders(this, path, call)
  }

  /**
   * Waits until the client is elected leader of a folder's group. Other clients read `data` with {@link Client.leader}.
   * @throws ZooKeeperError as {@link Client.lock} does
   * @example
   * ```js
   * const leadership = await client.lead('/scheduler', 'host-7')
   * for await (const leader of client.leader('/scheduler')) {
   *   if (leader === null) break
   *   console.log(leader.data.toString()) // host-7
   *   await leadership.release()
   * }
   * ```
   */
  async lead(path: string, data: Data = '', call: Call = {}): Promise<Lock> {
    checkOptions('lead', path, call, callOptions)
    return acquireLock(this, path, { kind: 'latch', data, newId: this.shared.newId }, call)
  }

  /**
   * Yields the znode of the current leader, then that of each new one, or null while there is none.
   * @throws NoAuth from the loop, without `READ` on the folder or the leader's znode
   */
  leader(path: string, call: Call = {}): AsyncGenerator<Znode | null, void> {
    return watchLeader(this, path, call)
  }

  /**
   * Waits for a lease of a semaphore. At most `leases` clients hold one at the same time.
   * @throws BadArguments unless `leases` is a positive integer
   * @throws ZooKeeperError as {@link Client.lock} does
   */
  async semaphore(path: string, leases: number, call: Call = {}): Promise<Held> {
    checkOptions('semaphore', path, call, callOptions)
    return acquireLease(this, path, leases, this.shared.newId, call)
  }

  /**
   * Enters a double barrier: waits until `size` clients have arrived. {@link Held.release} waits until all of them have left.
   * @throws BadArguments unless `size` is a positive integer
   * @throws ZooKeeperError as {@link Client.lock} does
   */
  async barrier(path: string, size: number, call: Call = {}): Promise<Held> {
    checkOptions('barrier', path, call, callOptions)
    return enterBarrier(this, path, size, this.shared.newId, call)
  }

  /**
   * Returns the shared counter at a path. It sends no request.
   * @example
   * ```js
   * const hits = client.counter('/hits')
   * await hits.add(10)
   * console.log(await hits.get()) // 10n
   * ```
   */
  counter(path: string): Counter {
    return new Counter(this, path, this.folders.marks)
  }

  /**
   * Returns the work queue at a path. It sends no request.
   * @example
   * ```js
   * const mails = client.queue('/mails')
   * await mails.put('to: ann')
   * const item = await mails.take()
   * console.log(item.data.toString()) // to: ann
   * await item.finish()
   * ```
   */
  queue(path: string): Queue {
    return new Queue(this, path, this.folders)
  }

  /**
   * Returns the publish/subscribe topic at a path. It sends no request.
   * @example
   * ```js
   * const news = client.topic('/news')
   * const events = await news.subscribe()
   * await news.publish('version 2 is out')
   * for await (const event of events) {
   *   console.log(event?.toString()) // version 2 is out
   *   break
   * }
   * ```
   */
  topic(path: string): Topic {
    return new Topic(this, path, this.shared.newId, this.folders.marks)
  }

  /**
   * Loads all znodes at and below a path into a cache, which stays up to date until {@link Tree.close}.
   * @throws NoAuth without `READ` on the znode at the path. Unreadable descendants are left out
   * @example
   * ```js
   * await client.create('/settings/color', 'blue', { parents: true })
   * const tree = await client.tree('/settings')
   * console.log(tree.get('/settings/color')?.data.toString()) // blue
   * tree.close()
   * ```
   */
  async tree(path: string, call: Call = {}): Promise<Tree> {
    checkOptions('tree', path, call, callOptions)
    return new Tree(this, this.shared, path).open(call)
  }

  /**
   * Makes the client a member of a folder's group until it leaves, in later sessions too. It waits while another session has
   * the name.
   * @throws BadArguments if the name is empty, has a `/` or is one that other recipes use, or if this client has joined under it already
   * @throws NoAuth if the client may not create the member's znode
   * @example
   * ```js
   * const member = await client.join('/mailers', 'mail-1', 'host-7:25')
   * for await (const members of client.members('/mailers')) {
   *   console.log([...members.keys()]) // [ 'mail-1' ]
   *   break
   * }
   * await member.leave()
   * ```
   */
  async join(path: string, name: string, data: Data = '', call: Call = {}): Promise<Member> {
    checkOptions('join', path, call, callOptions)
    const znode = childOf(path, name)
    if (typeof name !== 'string' || name === '' || name.includes('/')) {
      const hint = `a member's name is a text without "/", not ${shown(name)}; encodeURIComponent makes one`
      throw new ZooKeeperError('BadArguments', 'join', { path, hint })
    }
    if (kindOf(name) !== undefined) {
      const hint = `another recipe would take ${shown(name)} for its own znode; choose another name`
      throw new ZooKeeperError('BadArguments', 'join', { path, hint })
    }
    if (this.joined.has(znode)) {
      const hint = 'this client is a member with this name already; leave first'
      throw new ZooKeeperError('BadArguments', 'join', { path: znode, hint })
    }
    this.joined.add(znode)
    const member = new Member(this, znode, data, () => this.joined.delete(znode))
    try {
      await member.enter(call)
      return member
    } catch (error) {
      this.joined.delete(znode)
      throw error
    }
  }

  /**
   * Yields the data of a group's members by name, at once and after each change.
   * @throws NoAuth from the loop, without `READ` on the folder
   */
  members(path: string, call: Call = {}): AsyncGenerator<ReadonlyMap<string, Buffer>, void> {
    return watchMembers(new Tree(this, this.shared, path, 1), call)
  }

  /**
   * Reads the ensemble's list of servers. A standalone server has an empty list.
   * @throws NoAuth without `READ` on `/zookeeper/config`, which everyone has by default
   */
  async getConfiguration(call: Call = {}): Promise<Configuration> {
    return readConfiguration((await this.fromRoot.getData(configPath, call)).data.toString())
  }

  /**
   * Yields the ensemble's configuration, then the newest one after each change.
   * @throws NoAuth from the loop, without `READ` on `/zookeeper/config`
   */
  async *watchConfiguration(call: Call = {}): AsyncGenerator<Configuration, void> {
    for await (const znode of this.fromRoot.watchData(configPath, call))
      if (znode !== null) yield readConfiguration(znode.data.toString())
  }

  /**
   * Changes the servers of the ensemble. Resolves to the new configuration when quorums of the old and the new servers have
   * it.
   * @throws ReconfigDisabled unless the servers have `reconfigEnabled`
   * @throws Unimplemented if the server is standalone
   * @throws ReconfigInProgress while another change is pending
   * @throws BadVersion if `version` isn't the configuration's version
   * @throws BadArguments if the change is empty, combines `lines` with `join` or `leave`, or results in an invalid list
   * @throws MarshallingError for some invalid lists, such as one with a port above 65535
   * @throws NewConfigNoQuorum unless a quorum of the new servers is in sync with the leader
   * @throws NoAuth without `WRITE` on `/zookeeper/config`, which only the super user has by default
   * @throws ConnectionLoss if the reply is lost. Read the configuration before you try again
   */
  async reconfigure(change: Reconfiguration): Promise<Configuration> {
    const request = reconfigOf(change)
    const result = await this.ask('reconfigure', undefined, request, { signal: change.signal })
    return readConfiguration(Buffer.from((result as { readonly data: Uint8Array }).data).toString())
  }

  /** Shared by all clients of the session that `at` has made for the same path. */
  private get folders(): SharedFolders {
    const { folders, newId } = this.shared
    let own = folders.get(this.chroot)
    if (own === undefined) folders.set(this.chroot, (own = new SharedFolders(this, newId)))
    return own
  }

  private get fromRoot(): ZooKeeperClient {
    return new ZooKeeperClient(this.shared, '')
  }

  private async lockAs<Outcome>(
    operation: keyof typeof lockKinds,
    path: string,
    call: LockCall = {},
    acquire: (...args: Parameters<typeof acquireLock>) => Promise<Outcome>,
  ): Promise<Outcome> {
    checkOptions(operation, path, call, lockOptions)
    const { name: data = '', signal } = call
    return acquire(this, path, { kind: lockKinds[operation], data, newId: this.shared.newId }, { signal })
  }

  /** CLIENT-55: lost connections and sessions could repeat an attempt without end. */
  private async tryInTime(
    ...[client, path, contender, call]: Parameters<typeof tryLock>
  ): Promise<Lock | null> {
    const { timeout } = this.session
    const deadline = new AbortController()
    const cancel = this.shared.connection.quorumLease?.startDeadline(timeout, () =>
      deadline.abort(tooSlow('tryLock', timeout, path)),
    )
    const signal = call?.signal ? AbortSignal.any([call.signal, deadline.signal]) : deadline.signal
    try {
      return await tryLock(client, path, contender, { signal })
    } finally {
      cancel?.()
    }
  }
}
