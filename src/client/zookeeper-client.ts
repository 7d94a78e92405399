/** The client's API for znodes: promises for requests, and async iterators for watches. `recipes/client.ts` extends it with the recipes. */
import {
  ErrorCode,
  type MultiResult,
  type Request,
  type Result,
  type Stat,
} from '../../spec/vocabulary/index.js'
import type {
  AccessList,
  Acl,
  Call,
  ClientState,
  Created,
  CreatedTogether,
  Creation,
  Data,
  Deletion,
  Lease,
  Operation,
  Results,
  RetryOptions,
  Session,
  VersionedCall,
  WatchEvent,
  Znode,
  Ask,
} from './client-types.js'
import { ChangeLoops } from './watches/change-loops.js'
import {
  callOptions,
  checkOptions,
  deletionOptions,
  retryOptions,
  shown,
  versionedOptions,
} from './check-options.js'
import { withParents } from './create-parents.js'
import { deleteTree } from './delete-tree.js'
import { withJson } from './json.js'
import { hadNoEffect } from './session/lost-writes.js'
import { copyAcl } from './recipes/inherited-acl.js'
import { isMarked, type MarkedCall, type RecipeClient } from './recipes/recipe-client.js'
import { canChangeEphemerals } from './session/own-ephemerals.js'
import type { Hold } from './session/quorum-lease.js'
import { partOf, absolute, aclOf, bytesOf, creationOf, relative } from './requests-of-api.js'
import { failureOf, orNull, resultOf } from './result-of.js'
import { retry } from './retry.js'
import { type SharedSession, stateOf } from './shared-session.js'
import { ZooKeeperError } from './zookeeper-error.js'

/** The record of an operation: some share one. */
type ResultOf<Op extends Request['op'], Any = Result> = Any extends { readonly op: infer Ops }
  ? Op extends Ops
    ? Any
    : never
  : never

export class ZooKeeperClient implements RecipeClient {
  private readonly loops: ChangeLoops

  /** @param chroot the znode below which all paths are; empty for the root */
  constructor(
    /** @hidden */
    protected readonly shared: SharedSession,
    /** @hidden */
    readonly chroot: string,
  ) {
    this.loops = new ChangeLoops(shared, chroot, {
      exists: (...asked) => this.readStat(...asked),
      getData: (...asked) => this.readData(...asked),
      getChildren: (...asked) => this.readChildren(...asked),
    })
  }

  /** The state of the connection. */
  get state(): ClientState {
    return stateOf(this.shared)
  }

  /** What is wrong with the last server that the client has tried; undefined while it has a connection. */
  get problem(): string | undefined {
    const { isConnected, isReadOnly, problem } = this.shared.connection
    return isConnected || isReadOnly ? undefined : problem
  }

  /** The current session. After it expires, the client opens a new one. */
  get session(): Session {
    const { connection } = this.shared
    const { session: own, outage } = connection
    const { signal } = this.shared.ending
    const ended: Lease = { signal, isValid: false }
    const session: Session = { ...own, signal, lease: ended, gone: signal }
    const lease = { enumerable: false, get: () => (signal.aborted ? ended : connection.keepLease()) }
    // The password allows taking the session over, so it and the objects that contain it stay out of logs.
    const hidden = { enumerable: false }
    const gone = { enumerable: false, get: () => AbortSignal.any([signal, outage.signal]) }
    const toJSON = { value: () => ({ id: String(own.id), timeout: own.timeout }) }
    return Object.defineProperties(session, { password: hidden, lease, gone, toJSON })
  }

  /** Returns the state and the session for `JSON.stringify`, without the session's password. */
  toJSON(): object {
    return { state: this.state, session: this.session }
  }

  /** For `console.log`. */
  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return `Client { state: '${this.state}', session: 0x${this.session.id.toString(16)} }`
  }

  /** Yields the current state, then the newest one after each change. The loop ends when the client is closed. */
  states(call: Call = {}): AsyncGenerator<ClientState, void> {
    return this.loops.states(call)
  }

  /**
   * Returns a client of the same session whose paths are relative to a znode: a chroot.
   * @throws BadArguments if the path is invalid
   * @example
   * ```js
   * await client.create('/app')
   * await client.at('/app').create('/jobs')
   * console.log((await client.getChildren('/app')).children) // [ 'jobs' ]
   * ```
   */
  at(path: string): this {
    const Same = this.constructor as new (session: SharedSession, chroot: string) => this
    return new Same(this.shared, absolute(path, this.chroot, 'at').replace(/^\/$/, ''))
  }

  /**
   * Reads a znode's metadata. Resolves to null if the znode doesn't exist.
   * @throws NoAuth without `READ` on the znode, on servers that check it: Apache's since 3.8.4 and 3.9.2
   * @example
   * ```js
   * console.log(await client.exists('/missing')) // null
   * ```
   */
  async exists(path: string, call: Call = {}): Promise<Stat | null> {
    checkOptions('exists', path, call, callOptions)
    return this.readStat(path, call, false)
  }

  private async readStat(path: string, call: Call, watch: boolean): Promise<Stat | null> {
    const request = { op: 'exists', path: this.absolute(path, 'exists'), watch } as const
    const read = () => this.send('exists', path, request, call).then(({ stat }) => stat)
    return this.traced('exists', path, () => orNull(read()))
  }

  /**
   * Reads a znode's data and metadata. The result can lack another client's recent write: see {@link Client.sync}.
   * @throws NoNode if the znode doesn't exist
   * @throws NoAuth without `READ` on the znode
   * @example
   * ```js
   * await client.create('/color', 'blue')
   * const { data, stat } = await client.getData('/color')
   * console.log(data.toString(), stat.version) // blue 0
   * ```
   */
  async getData(path: string, call: Call = {}): Promise<Znode> {
    checkOptions('getData', path, call, callOptions)
    return this.readData(path, call, false)
  }

  private async readData(path: string, call: Call, watch: boolean): Promise<Znode> {
    const request = { op: 'getData', path: this.absolute(path, 'getData'), watch } as const
    const { data, stat } = await this.ask('getData', path, request, call)
    return { data: Buffer.isBuffer(data) ? data : Buffer.from(data ?? []), stat }
  }

  /**
   * Lists the names of a znode's children, sorted.
   * @throws NoNode if the znode doesn't exist
   * @throws NoAuth without `READ` on the znode
   * @example
   * ```js
   * await client.create('/workers/a', '', { parents: true })
   * const { children } = await client.getChildren('/workers')
   * console.log(children) // [ 'a' ]
   * ```
   */
  async getChildren(
    path: string,
    call: Call = {},
  ): Promise<{ readonly children: string[]; readonly stat: Stat }> {
    checkOptions('getChildren', path, call, callOptions)
    return this.readChildren(path, call, false)
  }

  private async readChildren(
    path: string,
    call: Call,
    watch: boolean,
  ): Promise<{ readonly children: string[]; readonly stat: Stat }> {
    const request = { op: 'getChildren2', path: this.absolute(path, 'getChildren'), watch } as const
    const { children, stat } = await this.ask('getChildren', path, request, call)
    return { children: children.toSorted(), stat }
  }

  /**
   * Creates a znode, by default a persistent one that everyone may change. Resolves to its metadata and its path, which
   * includes the number of a sequential znode.
   * @throws NodeExists if the znode exists already
   * @throws NoNode if the parent doesn't exist, and `parents` isn't set
   * @throws NoAuth without `CREATE` on the parent
   * @throws NoChildrenForEphemerals if the parent is ephemeral
   * @throws InvalidACL if the server rejects `acl`, such as an empty one
   * @throws BadArguments if options conflict, such as `ephemeral` and `ttl`
   * @throws Unimplemented for a `ttl`, unless the server has `extendedTypesEnabled`
   * @throws QuotaExceeded if the server enforces quotas, and the znode would exceed a hard limit
   * @throws TooManyEphemerals if the paths of the session's ephemeral znodes would exceed `maxBuffer` together
   * @throws ConnectionLoss if the reply is lost. The znode may have been created: see {@link Client.retry}
   * @example
   * ```js
   * await client.create('/workers')
   * const options = { ephemeral: true, sequential: true }
   * const { path } = await client.create('/workers/w-', 'idle', options)
   * console.log(path) // /workers/w-0000000000
   * ```
   */
  async create(path: string, data: Data = '', options: Creation = {}): Promise<Created> {
    const request = creationOf(path, data, options, this.chroot)
    const create = (): Promise<Result> => this.send('create', path, request, options)
    const result = (await this.traced('create', path, () =>
      options.parents ? withParents(this.asking('create', options), request, path, create) : create(),
    )) as ResultOf<'create2'>
    return { path: this.relative(result.path), stat: result.stat }
  }

  /**
   * Replaces a znode's data, and resolves to its new metadata. With `version`, it is a compare-and-set.
   * @throws NoNode if the znode doesn't exist
   * @throws NoAuth without `WRITE` on the znode
   * @throws BadVersion if `version` isn't the znode's version
   * @throws QuotaExceeded if the server enforces quotas, and the data would exceed a hard limit
   * @throws ConnectionLoss if the reply is lost. The data may have been replaced: see {@link Client.retry}
   * @example
   * ```js
   * const { version } = (await client.create('/color', 'blue')).stat
   * await client.setData('/color', 'green', { version })
   * try {
   *   await client.setData('/color', 'red', { version })
   * } catch (error) {
   *   console.log(error.code) // BadVersion
   * }
   * ```
   */
  async setData(path: string, data: Data, options: VersionedCall = {}): Promise<Stat> {
    checkOptions('setData', path, options, versionedOptions)
    const { version = -1, signal } = options
    const own = this.absolute(path, 'setData')
    const request = { op: 'setData', path: own, data: bytesOf(data, 'setData', path), version } as const
    return (await this.ask('setData', path, request, { signal })).stat
  }

  /**
   * Deletes a znode. With `recursive`, it deletes the descendants too, in separate requests, so a failure can leave some of
   * them.
   * @throws NoNode if the znode doesn't exist
   * @throws NoAuth without `DELETE` on the parent. `recursive` also needs `READ` and `DELETE` on each znode that has children
   * @throws BadVersion if `version` isn't the znode's version
   * @throws NotEmpty if the znode has children, and `recursive` isn't set
   * @throws BadArguments for `version` together with `recursive`, and for the server's own znodes, such as `/zookeeper`
   * @throws ConnectionLoss if the reply is lost. The znode may have been deleted. A recursive deletion retries instead
   * @example
   * ```js
   * await client.create('/app/jobs/1', '', { parents: true })
   * await client.delete('/app/jobs/1')
   * await client.delete('/app', { recursive: true })
   * console.log(await client.exists('/app')) // null
   * ```
   */
  async delete(path: string, options: Deletion = {}): Promise<void> {
    checkOptions('delete', path, options, deletionOptions)
    const { version, recursive = false, signal } = options
    const own = this.absolute(path, 'delete')
    if (!recursive) {
      const request = { op: 'delete', path: own, version: version ?? -1 } as const
      await this.ask('delete', path, request, { signal })
      return
    }
    if (version !== undefined) {
      const hint = 'a version is a condition for one znode, and recursive deletes others, too'
      throw new ZooKeeperError('BadArguments', 'delete', { path, hint })
    }
    await this.traced('delete', path, () => deleteTree(this.asking('delete', { signal }), own, path))
  }

  /**
   * Reads a znode's access control list. Clients without the permission `ADMIN` see `x` in place of a password's hash.
   * @throws NoNode if the znode doesn't exist
   * @throws NoAuth with neither `READ` nor `ADMIN` on the znode
   */
  async getACL(path: string, call: Call = {}): Promise<AccessList> {
    checkOptions('getACL', path, call, callOptions)
    const request = { op: 'getACL', path: this.absolute(path, 'getACL') } as const
    const { acl, stat } = await this.ask('getACL', path, request, call)
    return { acl, stat }
  }

  /**
   * Replaces a znode's access control list. Its children keep theirs.
   * @throws InvalidACL if the server rejects the list, such as an empty one
   * @throws NoNode if the znode doesn't exist
   * @throws NoAuth without `ADMIN` on the znode
   * @throws BadVersion if `version` isn't the list's version, `stat.aversion`
   * @throws ConnectionLoss if the reply is lost. The list may have been replaced
   * @example
   * ```js
   * import { Perms } from 'zoospec/client'
   *
   * await client.create('/plan', 'final')
   * const anyone = { scheme: 'world', id: 'anyone' }
   * await client.setACL('/plan', [{ perms: Perms.READ, id: anyone }])
   * try {
   *   await client.setData('/plan', 'draft')
   * } catch (error) {
   *   console.log(error.code) // NoAuth
   * }
   * ```
   */
  async setACL(path: string, acl: readonly Acl[], options: VersionedCall = {}): Promise<Stat> {
    checkOptions('setACL', path, options, versionedOptions)
    const { version = -1, signal } = options
    const own = this.absolute(path, 'setACL')
    const request = { op: 'setACL', path: own, acl: aclOf(acl, 'setACL', path), version } as const
    return (await this.ask('setACL', path, request, { signal })).stat
  }

  /**
   * Waits until the client's server has caught up with its leader. The next read then shows earlier writes, even those whose
   * replies were lost (CLIENT-36). It asks no quorum, so a partitioned leader can still return stale data.
   */
  async sync(path = '/', call: Call = {}): Promise<void> {
    checkOptions('sync', path, call, callOptions)
    await this.ask('sync', path, { op: 'sync', path: this.absolute(path, 'sync') }, call)
  }

  /**
   * Applies several operations as one transaction: all take effect, or none. Resolves to one result for each operation.
   * @throws ZooKeeperError with the `code` and `path` of the first operation that fails: see {@link Client.create},
   * {@link Client.setData} and {@link Client.delete}. A `check` fails with `NoNode`, `NoAuth` or `BadVersion`
   * @throws ConnectionLoss if the reply is lost. The transaction may have taken effect: see {@link Client.retry}
   * @example
   * ```js
   * await client.create('/todo', 'job 1')
   * const [done] = await client.multi([
   *   { create: '/done', data: 'job 1' },
   *   { delete: '/todo', version: 0 },
   * ])
   * console.log(done.path) // /done
   * ```
   */
  async multi<const Operations extends readonly Operation[]>(
    operations: Operations,
    call: Call = {},
  ): Promise<Results<Operations>> {
    checkOptions('multi', undefined, call, callOptions)
    const ops = operations.map((operation) => partOf(operation, this.chroot))
    return this.traced('multi', undefined, async () => {
      const { results } = await this.send('multi', undefined, { op: 'multi', ops }, call)
      const failed = results.findIndex(
        (part) =>
          part.op === 'error' && part.err !== ErrorCode.RuntimeInconsistency && part.err !== ErrorCode.Ok,
      )
      if (failed === -1) return results.map((part) => this.partResult(part)) as unknown as Results<Operations>
      const { op, path } = ops[failed]!
      const { err } = results[failed] as { readonly err: number }
      throw failureOf(err, `multi: ${op.replace('create2', 'create')}`, this.relative(path), op)
    })
  }

  /**
   * Repeats a call that fails because of the connection or a busy server, with exponential backoff. Unless `idempotent` is
   * set, it repeats a write only if that certainly had no effect.
   * @param call makes one write, and passes on the options that it gets
   * @throws ConnectionLoss if a write may have taken effect, and `idempotent` isn't set
   * @throws ZooKeeperError of the call, if it isn't transient, such as `NodeExists`
   * @example
   * ```js
   * const { path } = await client.retry((options) => client.create('/order', 'tea', options))
   * console.log(path) // /order
   * ```
   */
  async retry<Outcome>(
    call: (options: Call) => Promise<Outcome>,
    options: RetryOptions = {},
  ): Promise<Outcome> {
    checkOptions('retry', undefined, options, retryOptions)
    if (typeof call !== 'function') {
      const hint = `it takes a function that makes the call, not ${shown(call)}`
      throw new ZooKeeperError('BadArguments', 'retry', { hint })
    }
    const { connection, pause } = this.shared
    const ask = this.asking('retry', { signal: options.signal })
    return retry({ ask, pause, isClosed: () => connection.isClosed }, call, options)
  }

  /** @hidden */
  get hasRecentAnswer(): boolean {
    return this.shared.connection.lease.isValid
  }

  /** @hidden */
  async aclBelow(parent: string, call: Call = {}): Promise<readonly Acl[]> {
    const { recipeAcl, connection } = this.shared
    return recipeAcl ?? copyAcl(parent, this.getACL(parent, call), connection.identities)
  }

  /** @hidden */
  hadNoEffect(error: unknown, { signal }: Call = {}): Promise<boolean> {
    return hadNoEffect(this.asking('multi', { signal }), error)
  }

  /** @hidden */
  async holdLease(signal: AbortSignal, znode: string): Promise<Hold | undefined> {
    const { quorumLease } = this.shared.connection
    return quorumLease && this.shared.holding(quorumLease.hold(signal, this.chroot + znode))
  }

  /** @hidden */
  onDeleted(path: string, action: () => void): () => void {
    return this.loops.onDeleted(path, action)
  }

  /**
   * Yields a znode, then its newest value after each change, or null while it doesn't exist. It can skip values in between.
   * The loop survives lost connections and sessions, and ends when the client is closed. Each loop needs about 2 kB of memory, so
   * follow thousands of znodes with one recursive {@link Client.watch}.
   * @throws NoAuth from the loop, without `READ` on the znode
   * @example
   * ```js
   * await client.create('/color', 'blue')
   * for await (const znode of client.watchData('/color')) {
   *   if (znode === null) break
   *   console.log(znode.data.toString()) // blue
   *   await client.delete('/color')
   * }
   * ```
   */
  watchData(path: string, call = noOptions): AsyncGenerator<Znode | null, void> {
    return this.loops.data(path, call)
  }

  /**
   * Like {@link Client.watchData}, but yields the sorted names of the znode's children.
   * @throws NoAuth from the loop, without `READ` on the znode
   * @example
   * ```js
   * await client.create('/workers/a', '', { parents: true })
   * for await (const names of client.watchChildren('/workers')) {
   *   console.log(names) // [ 'a' ]
   *   break
   * }
   * ```
   */
  watchChildren(path: string, call = noOptions): AsyncGenerator<readonly string[] | null, void> {
    return this.loops.children(path, call)
  }

  /**
   * Yields an event for each change of a znode, and with `recursive` of its descendants. The watch starts with the loop. After
   * a lost connection, or more than 1,000 unread events, it yields `{ type: 'missed' }`: read the znodes again.
   * @throws BadArguments from the loop, if the path or an option is invalid
   */
  watch(
    path: string,
    options: Call & { readonly recursive?: boolean } = {},
  ): AsyncGenerator<WatchEvent, void> {
    return this.loops.events(path, options)
  }

  /**
   * Ends the session, which deletes its ephemeral znodes. Without a connection, the session ends by its timeout instead. If the
   * server is silent, it waits for the session's timeout divided by the number of servers, and for at least a second. Does nothing
   * after the first call.
   */
  async close(): Promise<void> {
    this.shared.connection.close()
    await this.shared.holding(this.shared.closed)
  }

  /** Closes the client at the end of a block with `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  /** @hidden */
  protected ask<Asked extends Request>(
    operation: string,
    path: string | undefined,
    request: Asked,
    call: Call,
  ): Promise<ResultOf<Asked['op']>> {
    return this.traced(operation, path, () => this.send(operation, path, request, call))
  }

  private traced<T>(operation: string, path: string | undefined, run: () => Promise<T>): Promise<T> {
    const { traced } = this.shared
    return traced === undefined ? run() : traced({ operation, path }, run)
  }

  private send<Asked extends Request>(
    operation: string,
    path: string | undefined,
    request: Asked,
    call: MarkedCall,
  ): Promise<ResultOf<Asked['op']>> {
    const { connection, holding, ephemerals } = this.shared
    const send = (): Promise<Result> =>
      resultOf(connection, { operation, path, request, isMarked: call[isMarked] }, call.signal)
    const result = holding(canChangeEphemerals(request) ? ephemerals.around(request, send) : send())
    return result as Promise<ResultOf<Asked['op']>>
  }

  /** For calls that are several requests. */
  private asking(operation: string, call: Call): Ask {
    return (request) => {
      const path = 'path' in request && request.path !== null ? this.relative(request.path) : undefined
      return this.send(operation, path, request, call)
    }
  }

  private partResult(part: MultiResult): CreatedTogether | Stat | null {
    // Servers up to 3.8 answer no Stat here (TREE-82).
    if ('path' in part)
      return { path: this.relative(part.path), ...('stat' in part ? { stat: withJson(part.stat) } : {}) }
    return part.op === 'setData' ? withJson(part.stat) : null
  }

  private absolute(path: string, operation: string): string {
    return absolute(path, this.chroot, operation)
  }

  private relative(path: string): string {
    return relative(path, this.chroot)
  }
}

/** One for all loops: there may be many. */
const noOptions: Call = {}
