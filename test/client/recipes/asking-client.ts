/** A client for recipes whose requests wait until the test answers them, in the words of the spec. */
import type {
  Call,
  Creation,
  Data,
  Operation,
  Session,
  VersionedCall,
} from '../../../src/client/client-types.js'
import { onAbort } from '../../../src/client/or-aborted.js'
import { hasCode, ZooKeeperError } from '../../../src/client/zookeeper-error.js'
import type { Change, Request, SeenZnode } from '../../../spec/recipes/request.js'
import { openAcl } from '../../../spec/vocabulary/index.js'
import { zero } from '../../../spec/recipes/znodes.js'

/** Every listing contains these too. The spec doesn't know them, so the code must act as if they weren't there. */
const foreignChildren = [
  ...['east', 'gate-settings', 'gate-old-0000000099', 'team-member-list', 'team-member-0000000000'],
  ...['item-list', 'item-old-0000000000', 'claim-form', 'event-log', 'look-at-start', 'look-at-0000000000'],
  ...['lease-terms', 'release-0000000000', 'lock-settings', 'x-2147483647', 'item-x-2147483647'],
]

interface PendingRequest {
  readonly request: Request
  /** Whether the code still waits for the answer. */
  isAwaited: boolean
  settle(outcome: unknown): void
}

const unknown = (): ZooKeeperError => new ZooKeeperError('ConnectionLoss', 'test', { effect: 'unknown' })

export class AskingClient {
  readonly state = 'connected'
  readonly chroot = ''
  readonly hasRecentAnswer = true
  private ids = 0
  private ending = new AbortController()
  session: Session = this.newSession(1n)
  private readonly waiting: PendingRequest[] = []
  private writes = 0
  /** The service's next number at the last answer. */
  private number = zero
  /** How the spec names the client's own id, and those of others. */
  private readonly names = new Map<string, string>()

  private newSession(id: bigint): Session {
    const { signal } = this.ending
    const lease = {
      signal,
      get isValid() {
        return !signal.aborted
      },
    }
    return { id, signal, gone: signal, lease, password: new Uint8Array(16), timeout: 10_000 }
  }

  /** Ends the session, and begins the next one (CLIENT-17). */
  endSession(): void {
    const { ending } = this
    this.onDeletion.clear()
    this.ending = new AbortController()
    this.session = this.newSession(this.session.id + 1n)
    const [reads, writes] = [true, false].map((want) =>
      this.waiting.filter(({ request }) => isRead(request) === want),
    )
    this.waiting.splice(0, Infinity, ...reads!)
    for (const { settle } of writes!) settle(unknown())
    for (const [id, name] of this.names) if (name === '{me}') this.names.set(id, '{before}')
    ending.abort(new ZooKeeperError('SessionExpired', 'test'))
  }

  readonly newId = (): string => {
    const id = `${++this.ids}`
    this.names.set(`_c_${id}`, '{me}')
    return id
  }

  /** The oldest request without an answer; null if there is none. */
  get asked(): Request | null {
    return this.waiting[0]?.request ?? null
  }

  answer(outcome: unknown): void {
    this.waiting.shift()!.settle(outcome)
  }

  /** A path as the code knows it: the client's id for `{me}`, others for the others. */
  private pathOf(path: string): string {
    if (path.endsWith(`-at-${zero}`)) return this.pathOf(path.replace(zero, 'start'))
    const own = [...this.names].findLast(([, name]) => path.includes(name))
    return own === undefined ? path.replace('{other}', '_c_other') : path.replace(own[1], own[0])
  }

  /** A place before all numbers is `start` in names, and 0 in the spec. */
  private inSpec(path: string): string {
    return path
      .replace(/_c_\w+/, (id) => this.names.get(id) ?? '{other}')
      .replace(/-at-start$/, `-at-${zero}`)
  }

  /** What the spec's answer is for the code. */
  outcomeOf(answer: { readonly type: string }, number: string): unknown {
    const { type, code, children, znode } = answer as {
      readonly type: string
      readonly code?: 'NoNode'
      readonly children?: readonly string[]
      readonly znode?: SeenZnode | null
    }
    this.number = number
    if (type === 'REFUSED') return new ZooKeeperError(code!, 'test')
    if (type === 'LOST' || type === 'RECONNECTED') return unknown()
    if (children !== undefined)
      return {
        children: [
          ...foreignChildren,
          ...children.map((path) => this.pathOf(path).slice(path.lastIndexOf('/') + 1)),
        ],
      }
    if (znode === undefined) return { stat: { czxid: BigInt(number) } }
    return znode === null ? null : { data: bytesOf(znode.data), stat: this.statOf(znode) }
  }

  private statOf({ created, version, owner }: SeenZnode) {
    const ephemeralOwner = owner === null ? 0n : owner === 'me' ? this.session.id : -1n
    return { czxid: BigInt(created), mzxid: BigInt(version), version: Number(version), ephemeralOwner }
  }

  private readonly onDeletion = new Set<() => void>()

  /** The client hears that an operator has deleted its znode. */
  noticeDeletion(): void {
    const actions = [...this.onDeletion]
    if (actions.length === 0) return
    this.onDeletion.clear()
    // The machines leave out a read that is under way then: its answer comes after the notification, and shows the deletion.
    if (this.asked !== null && isRead(this.asked)) this.answer(null)
    for (const action of actions) action()
  }

  // What recipes call

  onDeleted(_path: string, action: () => void): () => void {
    this.onDeletion.add(action)
    return () => void this.onDeletion.delete(action)
  }

  /** Neither ACLs nor leases are part of the recipes' machines. */
  aclBelow = async () => openAcl
  holdLease = async () => undefined

  /** CLIENT-39 is no part of the machines. */
  hadNoEffect(): Promise<boolean> {
    return Promise.resolve(false)
  }

  /** That of a znode with a number is read for its token alone, which the spec has as the number. */
  async exists(path: string, call?: Call) {
    // The spec reads the folder's counter together with the mark.
    if (path === '/queue' || path === '/topic')
      return { cversion: (2 * Number(this.number)) | 0, numChildren: 0 }
    if (/_c_.*\d{10}$/.test(path)) return { czxid: BigInt(path.slice(-10)) }
    return ((await this.read(path, call)) as { stat: unknown } | null)?.stat ?? null
  }

  async getData(path: string, call?: Call) {
    const znode = await this.read(path, call)
    if (znode === null) throw new ZooKeeperError('NoNode', 'test')
    return znode
  }

  private read(path: string, call?: Call) {
    return this.ask({ getData: this.inSpec(path) }, call)
  }

  getChildren(path: string, call?: Call) {
    return this.ask({ getChildren: path }, call)
  }

  sync(path: string, call?: Call) {
    return this.ask({ sync: this.inSpec(path) }, call)
  }

  create(path: string, data: Data, { signal, ...options }: Creation) {
    return this.ask(this.changeOf({ create: path, data, options }), { signal })
  }

  setData(path: string, data: Data, { signal, ...options }: VersionedCall = {}) {
    return this.ask(this.changeOf({ setData: path, data, ...options }), { signal })
  }

  delete(path: string, { signal, ...options }: VersionedCall = {}) {
    return this.ask(this.changeOf({ delete: path, ...options }), { signal })
  }

  async multi(operations: readonly Operation[], call?: Call) {
    await this.ask(
      operations.map((operation) => this.changeOf(operation)),
      call,
    )
    return operations.map(({ create, options }) =>
      options?.sequential ? { path: `${create}${this.number}` } : null,
    )
  }

  watchData(path: string, call?: Call) {
    return this.watch(() => this.read(path, call), call)
  }

  async *watchChildren(path: string, call?: Call) {
    for await (const found of this.watch(() => this.getChildren(path, call), call))
      yield (found as { children: readonly string[] }).children
  }

  /** Resolves after the next change of what was read last. */
  change(call?: Call) {
    return this.ask('change', call)
  }

  /** The code's own write during the loop's body is a change too, unless its response is lost: then it may have changed nothing. */
  private async *watch(read: () => Promise<unknown>, call?: Call) {
    for (;;) {
      const found = await read()
      const { writes } = this
      yield found
      if (writes === this.writes) await this.ask('change', call)
    }
  }

  private changeOf(operation: Operation): Change {
    if (operation.create !== undefined) {
      const { ephemeral, sequential } = operation.options ?? {}
      const data = textOf(operation.data ?? '')
      return {
        create: this.inSpec(operation.create),
        ...(data === '' ? {} : { data }),
        ...(ephemeral ? { ephemeral } : {}),
        ...(sequential ? { sequential } : {}),
      }
    }
    const version =
      operation.version === undefined ? {} : { version: String(operation.version).padStart(10, '0') }
    if (operation.setData !== undefined)
      return { setData: this.inSpec(operation.setData), data: textOf(operation.data), ...version }
    if (operation.delete !== undefined) return { delete: this.inSpec(operation.delete), ...version }
    return { check: this.inSpec(operation.check), ...version }
  }

  private ask(request: Request, { signal }: Call = {}): Promise<unknown> {
    signal?.throwIfAborted()
    return new Promise((resolve, reject) => {
      const settle = (outcome: unknown): void => {
        if (!isRead(request) && !hasCode(outcome, 'ConnectionLoss')) this.writes++
        if (outcome instanceof Error) reject(outcome)
        else resolve(outcome)
      }
      const pendingRequest: PendingRequest = { request, isAwaited: true, settle }
      this.waiting.push(pendingRequest)
      if (signal === undefined) return
      onAbort(signal, () => {
        reject(signal.reason as Error)
        pendingRequest.isAwaited = false
        // A write that was sent takes effect all the same, and later requests wait behind it.
        if (isRead(request))
          this.waiting.splice(0, Infinity, ...this.waiting.filter((each) => each !== pendingRequest))
      })
    })
  }
}

const isRead = (request: Request): boolean =>
  request === 'change' || 'getData' in request || 'getChildren' in request || 'sync' in request

/** Numbers have 8 bytes. */
function textOf(data: Data): string | number {
  if (typeof data === 'string') return data
  const bytes = Buffer.from(data)
  return bytes.length === 8 ? Number(bytes.readBigInt64BE()) : bytes.toString()
}

function bytesOf(data: unknown): Buffer {
  if (typeof data !== 'number') return Buffer.from(data === null ? '' : String(data))
  const bytes = Buffer.alloc(8)
  bytes.writeBigInt64BE(BigInt(data))
  return bytes
}
