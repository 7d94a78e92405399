/**
 * Manages the scratch znode of a conformance run on the server under test (the "target"), with a child for each case. Setup and teardown need
 * only `create`, `delete`, `exists` and `getChildren`.
 *
 * The layout is `/zoospec-ID/1`, `/zoospec-ID/2`, … for the cases, and the ephemeral `/zoospec-ID/running`. Cases with quotas
 * also get the same path below `/zookeeper/quota` (`quotas`), in runs that may write there.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { equalBytes } from '../../base/collections/copy-bytes.js'
import {
  CreateMode,
  ErrorCode,
  openAcl,
  type Reply,
  type Request,
  type Stat,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import { parentOf } from '../../../spec/tree/paths.js'
import type { Znode } from '../../../spec/tree/tree-types.js'
import type { Client } from '../../client/recording-client.js'
import { formatError } from '../../compare/traces/format-event.js'
import { UnusableTarget } from '../io/unusable-target.js'
import { severalAtOnce } from './scripted-cases.js'
import { askWithin, missingOperation, noAnswerOf } from './ask-within.js'
import { quotas } from './case-paths.js'
import type { InitialState } from './oracle/parallel-spec.js'
import type { ReadZnode, Subtree } from './oracle/read-subtree.js'
import { lookUp } from './target/own-requests.js'
import { maxPendingRequests, Pace } from './target/pace.js'
import type { Feature, Target } from './target/target.js'
import { waitUntil } from './wait-until.js'
import { isBelow } from './write-guard.js'

/** The name of the suite's znode, and its data. */
const ownName = /^zoospec-[0-9a-z]+$/
export const purpose = Buffer.from('made by zoospec conform; it may go when "running" below it is gone')

/** Creates a persistent znode. */
export const creation = (path: string, text = '', acl = openAcl): Request => ({
  op: 'create',
  path,
  data: Buffer.from(text),
  acl,
  flags: CreateMode.persistent,
})

export class SuiteRoot {
  private caseCount = 0
  /** Created and not yet deleted znodes, for servers without `getChildren`. */
  private readonly made = new Set<string>()
  /** Whether the target has an operation, as far as it is known. */
  offers: (feature: Feature) => boolean = () => true
  /** The cases share it with the clean-up. */
  readonly pace: Pace
  /** The final clean-up has begun, so nothing may be created. */
  isClosed = false

  /**
   * @param clients one for each server of the target; the first sends the requests, the others only check for lag
   * @param replyTimeout how long an answer may take, in milliseconds
   * @param mayWriteOutside whether the run may write outside the suite's znodes
   */
  constructor(
    private readonly clients: readonly Client[],
    readonly root: string,
    private readonly replyTimeout: number,
    private readonly mayWriteOutside = false,
  ) {
    this.pace = new Pace(replyTimeout)
  }

  /** Creates the suite's znode if it doesn't exist, and an ephemeral in it that marks the running suite. */
  async ensureRoot(): Promise<void> {
    const { err } = await this.create(this.root, purpose)
    if (err === ErrorCode.Unimplemented) throw missingOperation('create')
    if (err !== ErrorCode.Ok && err !== ErrorCode.NodeExists) throw unusable(this.root, err)
    const running = runningPath(this.root)
    // An existing marker may belong to a lost session, so replace it. Errors are ignored: the target may lack ephemerals.
    if (err === ErrorCode.NodeExists && this.offers('delete'))
      await this.ask({ op: 'delete', path: running, version: -1 })
    await this.create(running, undefined, CreateMode.ephemeral)
  }

  /** Deletes what killed runs have left: znodes with the suite's data whose session has ended. */
  async deleteLeftovers(): Promise<void> {
    if (!(['getChildren', 'getData', 'exists', 'delete'] as const).every(this.offers)) return
    const { result } = await this.ask({ op: 'getChildren', path: '/', watch: false })
    if (result?.op !== 'getChildren') return
    for (const name of result.children.filter((each) => ownName.test(each))) {
      const root = `/${name}`
      const found = await this.ask({ op: 'getData', path: root, watch: false })
      const isOurs =
        found.result?.op === 'getData' && equalBytes(purpose, found.result.data ?? new Uint8Array())
      if (!isOurs || (await this.isRunning(root))) continue
      if (this.mayWriteOutside) await this.deleteSubtree(quotas + root)
      // The znode stays with its quota, so that a run that may delete both finds them.
      else if ((await this.statOf(quotas + root)) !== undefined) continue
      await this.deleteSubtree(root)
    }
  }

  /** A run that has just begun may not have created its marker yet, so a missing marker is checked twice. */
  private async isRunning(root: string): Promise<boolean> {
    if ((await this.statOf(runningPath(root))) !== undefined) return true
    await sleep(startupTime)
    // After a write, a lagging server has the marker too.
    await this.createChild('cleaning')
    return (await this.statOf(runningPath(root))) !== undefined
  }

  /** Creates a znode for a case. `initial` has the znodes that must exist now, from which the spec's model starts the case. */
  async createCaseRoot(
    { settings, clientAddress }: Target,
    withQuotas: boolean,
  ): Promise<{ readonly root: string; readonly initial: InitialState }> {
    const root = `${this.root}/${++this.caseCount}`
    const since = Date.now()
    if (withQuotas) {
      await this.create(quotas + this.root) // exists already, unless the target has lost its data
      await this.createOrThrow(quotas + root)
    }
    const zxid = await this.createOrThrow(root)
    const paths = [this.root, ...(withQuotas ? [quotas + this.root, quotas + root] : []), root]
    const nodes = new Map(
      paths.map((path) => [path, newZnode(zxid, path === this.root ? purpose : undefined)]),
    )
    await this.waitForServers(root)
    return { root, initial: { settings, zxid, nodes, address: clientAddress, since } }
  }

  /** Creates a child of the suite's znode. Returns its path even if the creation fails. */
  async createChild(name: string): Promise<string> {
    const path = `${this.root}/${name}`
    if (this.offers('create')) await this.create(path).catch(noAnswerOf)
    return path
  }

  /** For a case that creates no znodes. */
  withoutZnode({ settings, clientAddress }: Target): {
    readonly root: string
    readonly initial: InitialState
  } {
    return { root: this.root, initial: { settings, zxid: 0n, nodes: new Map(), address: clientAddress } }
  }

  /** Waits until all servers show a new znode. */
  private async waitForServers(path: string): Promise<void> {
    const limit = 3 * this.replyTimeout
    const read = lookUp(path, this.offers)
    if (read === undefined) return
    for (const other of this.clients.slice(1)) {
      const isShown = async () =>
        (await askWithin(other, read, this.replyTimeout)).err !== ErrorCode.NoNode || undefined
      if ((await waitUntil(isShown, limit, 2)) === undefined)
        throw new UnusableTarget(`a server of the ensemble is ${limit / 1000} s behind the others`)
    }
  }

  /** A znode's Stat on the suite's own server, which may lag; undefined if it doesn't exist. */
  async statOf(path: string): Promise<Stat | undefined> {
    if (!this.offers('exists')) return undefined
    const { result } = await this.ask({ op: 'exists', path, watch: false })
    return result?.op === 'exists' ? result.stat : undefined
  }

  /** A znode and all below it, on the reader's server. */
  async readSubtree(path: string, reader: Client): Promise<Subtree> {
    const ask = (request: Request) => askWithin(reader, request, this.replyTimeout)
    const found = new Map<string, ReadZnode>()
    const visit = async (at: string): Promise<void> => {
      const [data, children] = await Promise.all([
        ask({ op: 'getData', path: at, watch: false }),
        ask({ op: 'getChildren', path: at, watch: false }),
      ])
      if (data.result?.op !== 'getData' || children.result?.op !== 'getChildren') return
      found.set(at, { data: data.result.data, stat: data.result.stat })
      await Promise.all(children.result.children.map((name) => visit(`${at}/${name}`)))
    }
    await visit(path)
    return found
  }

  /** Deletes everything that the suite has created, including what is being created meanwhile. Returns whether nothing is left. */
  async deleteAll(): Promise<boolean> {
    this.isClosed = true
    for (let times = 0; times < 5; times++) {
      const hasNoQuotas =
        !this.mayWriteOutside || !this.offers('quotas') || (await this.deleteSubtree(quotas + this.root))
      if ((await this.deleteSubtree(this.root)) && hasNoQuotas) return true
    }
    return false
  }

  /** Deletes a subtree, as far as this client's permissions allow. Returns whether it is gone. */
  async deleteSubtree(path: string): Promise<boolean> {
    if (!this.offers('delete')) return false
    return this.remove(path)
  }

  private async remove(path: string, hasOpenedAcl = false): Promise<boolean> {
    const names = await this.childrenOf(path)
    await severalAtOnce(names, maxPendingRequests, (name) => this.removeChild(path, name))
    const { err } = await this.pace.send(1, () => this.ask({ op: 'delete', path, version: -1 }))
    if (err === ErrorCode.Ok || err === ErrorCode.NoNode) return this.made.delete(path) || true
    // An ACL may have kept the children from being deleted (NotEmpty). In a protocol variant, it may protect the znode itself.
    const isProtected = err === ErrorCode.NotEmpty || err === ErrorCode.NoAuth
    if (!isProtected || hasOpenedAcl || !this.offers('setACL')) return false
    // A client without other permissions may still have ADMIN and change the ACL.
    const opened = await this.ask({ op: 'setACL', path, acl: openAcl, version: -1 })
    return opened.err === ErrorCode.Ok && this.remove(path, true)
  }

  /**
   * A faulty server may list a child such as `..`, and resolve that path to another znode. Such a child is deleted without
   * recursion, and only if its path stays within the suite's znode (`top`).
   */
  private async removeChild(parent: string, name: string): Promise<void> {
    const path = `${parent}/${name}`
    const [top] = /^.*?\/zoospec-[^/]+/.exec(parent) ?? [parent]
    if (isBelow(path, parent)) await this.remove(path)
    else if (isBelow(path, top)) await this.ask({ op: 'delete', path, version: -1 })
  }

  /** The names of a znode's children. If the target lacks `getChildren`, only those that this class has created. */
  private async childrenOf(path: string): Promise<readonly string[]> {
    if (!this.offers('getChildren'))
      return [...this.made]
        .filter((each) => parentOf(each) === path)
        .map((each) => each.slice(path.length + 1))
    const { result } = await this.ask({ op: 'getChildren', path, watch: false })
    return result?.op === 'getChildren' ? result.children : []
  }

  /** Throws {@link NoAnswer}. */
  private ask(request: Request): Promise<Reply> {
    return askWithin(this.clients[0]!, request, this.replyTimeout)
  }

  /** Creates a znode and returns the zxid of that write. Throws if it fails. */
  private async createOrThrow(path: string): Promise<Zxid> {
    const { err, zxid } = await this.create(path)
    if (err === ErrorCode.Ok) return zxid
    throw unusable(path, err)
  }

  private create(path: string, data: Uint8Array = new Uint8Array(), flags = 0): Promise<Reply> {
    if (this.isClosed) return Promise.reject(new UnusableTarget('the run has ended'))
    this.made.add(path)
    return this.ask({ op: 'create', path, data, acl: openAcl, flags })
  }
}

/** The ephemeral that marks a run's znode as in use. */
const runningPath = (root: string): string => `${root}/running`

/** The longest time between the start of a run and its ephemeral, in milliseconds. */
const startupTime = 300

const unusable = (path: string, err: number): UnusableTarget =>
  new UnusableTarget(`create ${path} failed with ${formatError(err)}: the suite needs a znode of its own`)

/** A znode with an open ACL and no children. Its time is not known yet ({@link InitialState.since}). */
function newZnode(zxid: Zxid, data: Uint8Array = new Uint8Array()): Znode {
  const versions = { version: 0, cversion: 0, aversion: 0 }
  return {
    data,
    acl: openAcl,
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    ctime: 0,
    mtime: 0,
    ...versions,
    ephemeralOwner: 0n,
  }
}
