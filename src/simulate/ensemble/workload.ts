/** Generates the random requests of a simulated client, modelled on typical uses: configuration, names, locks and queues. */
import {
  AddWatchMode,
  CreateMode,
  openAcl,
  type Reply,
  type Request,
  type SessionId,
  WatcherType,
} from '../../../spec/vocabulary/index.js'
import type { Random } from '../../base/random/random.js'

/** Full access for the owner, read access for others. */
const own = [
  { perms: 31, id: { scheme: 'auth', id: '' } },
  { perms: 1, id: { scheme: 'world', id: 'anyone' } },
]
const users = 2
/** The number of znodes `/r0`, `/r1` … that always exist. All clients read and overwrite them. */
const registers = 4
const names = 3
const longQueue = 10

/** Chooses a client's requests. */
export interface Requests {
  /** The client's authentication, its first request on each connection. */
  readonly identity: Request
  /** Whether the client waits for each reply, and then writes again at once, until the faults end. */
  readonly isPrompt?: boolean
  newSession(): void
  next(): Request
  /** A write to something that is always there. */
  write(): Request
  answered(request: Request, reply: Reply): void
}

/** The requests of an application, which depend on earlier replies. */
export class Workload implements Requests {
  private readonly versions = new Map<string, number>()
  private queue: readonly string[] = []
  private ephemerals: string[] = []
  private count = 0
  private isBegun = false

  constructor(
    private readonly random: Random,
    private readonly name: string,
  ) {}

  get identity(): Request {
    const user = this.name.charCodeAt(this.name.length - 1) % users
    return { op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from(`user${user}:secret`) }
  }

  /** A new session owns nothing. */
  newSession(): void {
    this.ephemerals = []
  }

  next(): Request {
    if (!this.isBegun) {
      this.isBegun = true
      return this.begin()
    }
    if (this.random.below(6) === 0) return this.rare()
    // The thresholds are cumulative: 30 % plain writes, 8 % conditional writes, 18 % getData, and so on.
    const draw = this.random.below(1000)
    if (draw < 300) return this.write()
    if (draw < 380) {
      const path = this.register()
      return this.set(path, this.versions.get(path) ?? 0)
    }
    if (draw < 560) return { op: 'getData', path: this.register(), watch: this.random.below(3) === 0 }
    if (draw < 620) return { op: 'exists', path: this.transientPath(), watch: this.random.below(2) === 0 }
    if (draw < 680) return this.create(this.transientPath(), CreateMode.persistent)
    if (draw < 730) return { op: 'delete', path: this.transientPath(), version: -1 }
    if (draw < 780) return this.createEphemeral()
    if (draw < 810) return this.deleteEphemeral()
    // A queue is emptied as fast as it fills.
    if (draw < 860)
      return this.queue.length > longQueue
        ? this.takeFirst()
        : this.create('/queue/n-', CreateMode.persistentSequential)
    if (draw < 880) return this.create('/queue/e-', CreateMode.ephemeralSequential)
    if (draw < 910) return { op: 'getChildren2', path: '/queue', watch: this.random.below(3) === 0 }
    if (draw < 970) return this.takeFirst()
    if (draw < 985) return this.multi()
    return draw < 997 ? { op: 'sync', path: '/' } : { op: 'closeSession' }
  }

  write(): Request {
    return this.set(this.register(), -1)
  }

  /** Less frequent requests. */
  private rare(): Request {
    const kept = `/kept${this.random.below(names)}`
    const box = `/box${this.random.below(names)}`
    switch (this.random.below(14)) {
      case 0:
        return { ...this.create(kept, CreateMode.persistent), acl: own }
      case 1:
        return { op: 'setACL', path: kept, acl: this.random.below(2) === 0 ? own : openAcl, version: -1 }
      case 2:
        return { op: 'getACL', path: kept }
      case 3:
        return this.set(kept, -1)
      case 4:
        return { op: 'delete', path: kept, version: -1 }
      case 5:
        return { ...this.create(box, CreateMode.container), op: 'createContainer' }
      case 6:
        return this.create(`${box}/one`, CreateMode.persistent)
      case 7:
        return { op: 'delete', path: `${box}/one`, version: -1 }
      case 8: {
        const ttl = BigInt(100 + this.random.below(5000))
        return { ...this.create(`${box}-brief`, CreateMode.persistentWithTTL), op: 'createTTL', ttl }
      }
      case 9:
        return { op: 'getAllChildrenNumber', path: this.random.below(2) === 0 ? '/queue' : '/held' }
      case 10:
        return { op: 'getEphemerals', prefixPath: '/held' }
      case 11:
        return {
          op: 'multiRead',
          ops: [
            { op: 'getData', path: this.register(), watch: false },
            { op: 'getChildren', path: '/held', watch: false },
            { op: 'getData', path: kept, watch: false },
          ],
        }
      case 12: {
        const mode = this.random.below(2) === 0 ? AddWatchMode.persistent : AddWatchMode.persistentRecursive
        return { op: 'addWatch', path: this.watchable(), mode }
      }
      default: {
        const types = [WatcherType.any, WatcherType.data, WatcherType.children]
        return { op: 'removeWatches', path: this.watchable(), type: this.random.pick(types) }
      }
    }
  }

  private watchable(): string {
    return this.random.pick(['/held', '/queue', this.register(), this.transientPath(), '/box0'])
  }

  /** A reply has arrived. */
  answered(request: Request, { err, result }: Reply): void {
    if (err !== 0 || result === undefined) return
    if ((result.op === 'setData' || result.op === 'getData') && 'path' in request)
      this.versions.set(request.path!, result.stat.version)
    if (result.op === 'getChildren2') this.queue = [...result.children].sort()
    if (result.op === 'create' && request.op === 'create' && request.flags === CreateMode.ephemeral)
      this.ephemerals.push(result.path)
  }

  private begin(): Request {
    const paths = ['/queue', '/held', ...Array.from({ length: registers }, (_, at) => `/r${at}`)]
    return {
      op: 'multi',
      ops: paths.map((path) => ({ op: 'create', path, data: null, acl: openAcl, flags: 0 })),
    }
  }

  private register(): string {
    return `/r${this.random.below(registers)}`
  }

  private transientPath(): string {
    return `/x${this.random.below(names)}`
  }

  /** A unique value. One in 50 is large. */
  private value(): Buffer {
    const text = `${this.name} ${this.count++} `
    return Buffer.from(this.random.below(50) === 0 ? text.padEnd(8000, '.') : text)
  }

  private set(path: string, version: number): Request {
    return { op: 'setData', path, data: this.value(), version }
  }

  private create(path: string, flags: number): Extract<Request, { readonly flags: number }> {
    return { op: 'create', path, data: this.value(), acl: openAcl, flags }
  }

  private createEphemeral(): Request {
    return this.create(`/held/${this.name}-${this.count}`, CreateMode.ephemeral)
  }

  private deleteEphemeral(): Request {
    const path = this.ephemerals.shift()
    return path === undefined ? this.createEphemeral() : { op: 'delete', path, version: -1 }
  }

  private takeFirst(): Request {
    const [first, ...rest] = this.queue
    this.queue = rest
    if (first === undefined) return { op: 'getChildren2', path: '/queue', watch: false }
    return { op: 'delete', path: `/queue/${first}`, version: -1 }
  }

  private multi(): Request {
    const [one, other] = [this.register(), this.register()]
    const data = this.value()
    return {
      op: 'multi',
      ops: [
        { op: 'check', path: one, version: this.random.below(4) === 0 ? (this.versions.get(one) ?? 0) : -1 },
        { op: 'setData', path: one, data, version: -1 },
        { op: 'setData', path: other, data, version: -1 },
      ],
    }
  }
}

/** A session as a client keeps it. */
export interface KeptSession {
  readonly id: SessionId
  readonly passwd: Uint8Array
  /** Milliseconds. */
  readonly timeOut: number
}
