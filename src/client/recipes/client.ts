/** The client's whole API: znodes, the ensemble's configuration, and recipes. */
import type { Call, Configuration, Data, Reconfiguration, Znode } from '../client-types.js'
import { callOptions, checkOptions, type OptionKind, shown } from '../check-options.js'
import { readConfiguration, reconfigOf } from '../ensemble-configuration.js'
import { ZooKeeperClient } from '../zookeeper-client.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { configPath } from '../../core/tree/paths.js'
import { enterBarrier } from './barrier.js'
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

export interface LockCall extends Call {
  /** Tells others who has the lock, or waits for it: `contenders(path)`. */
  readonly name?: string
}

const name: OptionKind = { text: 'a text', is: (value) => typeof value === 'string' }
const lockOptions = { name, ...callOptions }
const lockKinds = { lock: 'lock', readLock: 'read', writeLock: 'write' } as const

export class Client extends ZooKeeperClient {
  /** The znodes of its members. */
  private readonly joined = new Set<string>()

  /** Waits for the lock of a folder, and holds it until it is released or the session ends. */
  lock(path: string, call?: LockCall): Promise<Lock> {
    return this.lockAs('lock', path, call, acquireLock)
  }

  /** Waits for a lock that readers share: they hold it together, and never beside a writer. */
  readLock(path: string, call?: LockCall): Promise<Lock> {
    return this.lockAs('readLock', path, call, acquireLock)
  }

  /** Waits for a lock that readers share, to hold it alone. */
  writeLock(path: string, call?: LockCall): Promise<Lock> {
    return this.lockAs('writeLock', path, call, acquireLock)
  }

  /** Like `lock`, but resolves to null if the lock is taken. */
  tryLock(path: string, call?: LockCall): Promise<Lock | null> {
    return this.lockAs('lock', path, call, tryLock)
  }

  /** Like `readLock`, but resolves to null if a writer has the lock or waits for it. */
  tryReadLock(path: string, call?: LockCall): Promise<Lock | null> {
    return this.lockAs('readLock', path, call, tryLock)
  }

  /** Like `writeLock`, but resolves to null if the lock is taken. */
  tryWriteLock(path: string, call?: LockCall): Promise<Lock | null> {
    return this.lockAs('writeLock', path, call, tryLock)
  }

  /** The clients that hold a lock or lead a group, then those that wait, in their order. */
  async contenders(path: string, call: Call = {}): Promise<readonly Contender[]> {
    checkOptions('contenders', path, call, callOptions)
    return readContenders(this, path, call)
  }

  /** Waits until the client leads the group of a folder. Others can read the data: `leader(path)`. */
  async lead(path: string, data: Data = '', call: Call = {}): Promise<Lock> {
    checkOptions('lead', path, call, callOptions)
    return acquireLock(this, path, { kind: 'latch', data, newId: this.shared.newId }, call)
  }

  /** The leader's znode, null while there is none, then each next leader's. */
  leader(path: string, call: Call = {}): AsyncGenerator<Znode | null, void> {
    return watchLeader(this, path, call)
  }

  /** Waits for one of several leases, so that at most so many clients have one at the same time. */
  async semaphore(path: string, leases: number, call: Call = {}): Promise<Held> {
    checkOptions('semaphore', path, call, callOptions)
    return acquireLease(this, path, leases, this.shared.newId, call)
  }

  /** Waits until so many clients have come, and lets them in together. `release` waits until all of them have left. */
  async barrier(path: string, size: number, call: Call = {}): Promise<Held> {
    checkOptions('barrier', path, call, callOptions)
    return enterBarrier(this, path, size, this.shared.newId, call)
  }

  /** A number that several clients add to. */
  counter(path: string): Counter {
    return new Counter(this, path, this.folders.marks)
  }

  /** A queue whose items are each handled by one client. */
  queue(path: string): Queue {
    return new Queue(this, path, this.folders)
  }

  /** Events that each reader sees, from the time when it began to read. */
  topic(path: string): Topic {
    return new Topic(this, path, this.shared.newId, this.folders.marks)
  }

  /** Resolves when all znodes at and below a path are in memory. They are kept up to date there until `close`. */
  async tree(path: string, call: Call = {}): Promise<Tree> {
    checkOptions('tree', path, call, callOptions)
    return new Tree(this, this.shared, path).open(call)
  }

  /** Makes the client a member of a folder's group until it leaves, in later sessions too. */
  async join(path: string, name: string, data: Data = '', call: Call = {}): Promise<Member> {
    checkOptions('join', path, call, callOptions)
    const znode = childOf(path, name)
    if (typeof name !== 'string' || name === '' || name.includes('/')) {
      const hint = `a member's name is a text without "/", not ${shown(name)}; encodeURIComponent makes one`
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

  /** The members with their data now, then again after each change. */
  members(path: string, call: Call = {}): AsyncGenerator<ReadonlyMap<string, Buffer>, void> {
    return watchMembers(new Tree(this, this.shared, path, 1), call)
  }

  /** The servers of the ensemble. A standalone server has none. */
  async getConfiguration(call: Call = {}): Promise<Configuration> {
    return readConfiguration((await this.fromRoot.getData(configPath, call)).data.toString())
  }

  /** The configuration now, then the newest one after each change. */
  async *watchConfiguration(call: Call = {}): AsyncGenerator<Configuration, void> {
    for await (const znode of this.fromRoot.watchData(configPath, call))
      if (znode !== null) yield readConfiguration(znode.data.toString())
  }

  /** Changes the servers of the ensemble. Resolves to the new configuration when a quorum of both has it. */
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
}
