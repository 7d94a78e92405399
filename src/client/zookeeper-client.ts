/** The client's API for znodes: promises for requests, loops for changes. */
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
import { isMarked, type MarkedCall, type RecipeClient } from './recipes/recipe-client.js'
import { canChangeEphemerals } from './session/own-ephemerals.js'
import type { Hold } from './session/quorum-lease.js'
import { partOf, absolute, aclOf, bytesOf, creationOf, relative } from './requests-of-api.js'
import { failureOf, orNull, resultOf } from './result-of.js'
import { retry } from './retry.js'
import { type Shared, stateOf } from './shared-session.js'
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
    protected readonly shared: Shared,
    /** @hidden */
    readonly chroot: string,
  ) {
    this.loops = new ChangeLoops(shared, chroot, this)
  }

  get state(): ClientState {
    return stateOf(this.shared)
  }

  /** What is wrong with the last server that the client has tried; undefined while it has a connection. */
  get problem(): string | undefined {
    const { isConnected, isReadOnly, problem } = this.shared.connection
    return isConnected || isReadOnly ? undefined : problem
  }

  get session(): Session {
    const { session: own, lease, outage } = this.shared.connection
    const { signal } = this.shared.ending
    const session: Session = { ...own, signal, lease, gone: signal }
    // Whoever knows the password can take the session over, so it stays out of logs, as does what knows it.
    const hidden = { enumerable: false }
    const gone = { enumerable: false, get: () => AbortSignal.any([signal, outage.signal]) }
    const toJSON = { value: () => ({ id: String(own.id), timeout: own.timeout }) }
    return Object.defineProperties(session, { password: hidden, lease: hidden, gone, toJSON })
  }

  toJSON(): object {
    return { state: this.state, session: this.session }
  }

  /** For `console.log`. */
  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return `Client { state: '${this.state}', session: 0x${this.session.id.toString(16)} }`
  }

  /** The state now, then each newer one. Ends when the client is closed. */
  states(call: Call = {}): AsyncGenerator<ClientState, void> {
    return this.loops.states(call)
  }

  /** A client of the same session whose paths are below a znode. */
  at(path: string): this {
    const Same = this.constructor as new (shared: Shared, chroot: string) => this
    return new Same(this.shared, absolute(path, this.chroot, 'at').replace(/^\/$/, ''))
  }

  /** The znode's metadata; null if there is no such znode. */
  async exists(path: string, call: Call = {}): Promise<Stat | null> {
    checkOptions('exists', path, call, callOptions)
    const request = { op: 'exists', path: this.absolute(path, 'exists'), watch: false } as const
    const read = () => this.send('exists', path, request, call).then(({ stat }) => stat)
    return this.traced('exists', path, () => orNull(read()))
  }

  async getData(path: string, call: Call = {}): Promise<Znode> {
    checkOptions('getData', path, call, callOptions)
    const request = { op: 'getData', path: this.absolute(path, 'getData'), watch: false } as const
    const { data, stat } = await this.ask('getData', path, request, call)
    return { data: Buffer.isBuffer(data) ? data : Buffer.from(data ?? []), stat }
  }

  /** The names of the children, sorted. */
  async getChildren(
    path: string,
    call: Call = {},
  ): Promise<{ readonly children: string[]; readonly stat: Stat }> {
    checkOptions('getChildren', path, call, callOptions)
    const request = { op: 'getChildren2', path: this.absolute(path, 'getChildren'), watch: false } as const
    const { children, stat } = await this.ask('getChildren', path, request, call)
    return { children: children.toSorted(), stat }
  }

  async create(path: string, data: Data = '', options: Creation = {}): Promise<Created> {
    const request = creationOf(path, data, options, this.chroot)
    const create = (): Promise<Result> => this.send('create', path, request, options)
    const result = (await this.traced('create', path, () =>
      options.parents ? withParents(this.asking('create', options), request, path, create) : create(),
    )) as ResultOf<'create2'>
    return { path: this.relative(result.path), stat: result.stat }
  }

  async setData(path: string, data: Data, options: VersionedCall = {}): Promise<Stat> {
    checkOptions('setData', path, options, versionedOptions)
    const { version = -1, signal } = options
    const own = this.absolute(path, 'setData')
    const request = { op: 'setData', path: own, data: bytesOf(data, 'setData', path), version } as const
    return (await this.ask('setData', path, request, { signal })).stat
  }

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

  /** Who may do what with the znode. Clients without the permission `ADMIN` see `x` in place of a password's hash. */
  async getACL(path: string, call: Call = {}): Promise<AccessList> {
    checkOptions('getACL', path, call, callOptions)
    const request = { op: 'getACL', path: this.absolute(path, 'getACL') } as const
    const { acl, stat } = await this.ask('getACL', path, request, call)
    return { acl, stat }
  }

  /** Replaces the znode's list; those of its children stay. `version` is that of the list: `stat.aversion`. */
  async setACL(path: string, acl: readonly Acl[], options: VersionedCall = {}): Promise<Stat> {
    checkOptions('setACL', path, options, versionedOptions)
    const { version = -1, signal } = options
    const own = this.absolute(path, 'setACL')
    const request = { op: 'setACL', path: own, acl: aclOf(acl, 'setACL', path), version } as const
    return (await this.ask('setACL', path, request, { signal })).stat
  }

  /** CLIENT-36: the next read shows every earlier write, even if its answer was lost. */
  async sync(path = '/', call: Call = {}): Promise<void> {
    checkOptions('sync', path, call, callOptions)
    await this.ask('sync', path, { op: 'sync', path: this.absolute(path, 'sync') }, call)
  }

  /** Makes all changes together, or none. Rejects with the error of the part that failed. */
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
   * Repeats a call that has failed because of the connection, if it had no effect. Pass on the options that it gets:
   * `client.retry((options) => client.create('/a', '', options), { signal })`.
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
  hadNoEffect(error: unknown, { signal }: Call = {}): Promise<boolean> {
    return hadNoEffect(this.asking('multi', { signal }), error)
  }

  /** @hidden */
  async holdLease(signal: AbortSignal): Promise<Hold | undefined> {
    const { quorumLease } = this.shared.connection
    return quorumLease && this.shared.holding(quorumLease.hold(signal))
  }

  /** @hidden */
  onDeleted(path: string, action: () => void): () => void {
    return this.loops.onDeleted(path, action)
  }

  /** The znode now, null if there is none, then its newest value after each change. Ends when the client is closed. */
  watchData(path: string, call = noOptions): AsyncGenerator<Znode | null, void> {
    return this.loops.data(path, call)
  }

  /** The children now, null if there is no such znode, then the newest ones after each change. */
  watchChildren(path: string, call = noOptions): AsyncGenerator<readonly string[] | null, void> {
    return this.loops.children(path, call)
  }

  /** Every change of a znode, or of all below it too. */
  watch(
    path: string,
    options: Call & { readonly recursive?: boolean } = {},
  ): AsyncGenerator<WatchEvent, void> {
    return this.loops.events(path, options)
  }

  /** Ends the session: its ephemeral znodes are deleted. Does nothing after the first call. */
  async close(): Promise<void> {
    this.shared.connection.close()
    await this.shared.holding(this.shared.closed)
  }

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
