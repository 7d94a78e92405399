/**
 * A proxy's view of one session: its replies and its watches. A proxy can't always know which watches exist, so possible and
 * certain ones are separate.
 */
import {
  AddWatchMode,
  ErrorCode,
  EventType,
  type Request,
  type Zxid,
} from '../../../spec/vocabulary/index.js'

/** A request that waits for its reply. */
export interface SeenRequest {
  readonly xid: number
  readonly request: Request | undefined
  /** The newest zxid that any client had seen when the request was sent. */
  readonly acknowledged: Zxid
}

type Table = 'data' | 'child'

export class SessionView {
  /** The newest zxid that the client has seen. */
  seen: Zxid = 0n
  readonly pending: SeenRequest[] = []
  /** Changes that the client must be notified of before it sees newer data: the zxid of each, by path. */
  readonly due = new Map<string, Zxid>()
  /** For each path, how many notifications its one-time watches may still send. */
  private readonly standard = { data: new Map<string, number>(), child: new Map<string, number>() }
  private readonly persistent = new Set<string>()
  private readonly recursive = new Set<string>()
  /** Paths with a certain data watch, which the client may read. */
  private readonly certain = new Set<string>()
  /** Every path on which getData has set a watch, for the clean-up when the connection closes. */
  readonly read = new Set<string>()

  ask(asked: SeenRequest): void {
    this.pending.push(asked)
    const { request } = asked
    if (request?.op === 'removeWatches') this.certain.clear()
    if (request?.op !== 'setWatches' && request?.op !== 'setWatches2') return
    this.certain.clear()
    // Each entry causes a notification at once or sets a watch; both may happen before the reply.
    for (const path of [...request.dataWatches, ...request.existWatches]) this.allow('data', path, 1)
    for (const path of request.childWatches) this.allow('child', path, 1)
    if (request.op === 'setWatches') return
    for (const path of request.persistentWatches) this.persistent.add(path)
    for (const path of request.persistentRecursiveWatches) this.recursive.add(path)
  }

  /** Records the watch that an answered request has set. Of failed requests, only `exists` with NoNode sets one. */
  leaveWatch(request: Request, err: number): void {
    const isLeft = err === ErrorCode.Ok || (request.op === 'exists' && err === ErrorCode.NoNode)
    if (!isLeft) return
    if (request.op === 'addWatch') {
      if (request.mode === AddWatchMode.persistentRecursive) this.recursive.add(request.path)
      else this.persistent.add(request.path)
    } else if ('watch' in request && request.watch) {
      const table = request.op === 'exists' || request.op === 'getData' ? 'data' : 'child'
      if ((this.standard[table].get(request.path) ?? 0) === 0) this.allow(table, request.path, 1)
      if (request.op === 'getData') this.certain.add(request.path)
    }
  }

  watchesForCertain(path: string): boolean {
    return this.certain.has(path)
  }

  /** Processes a notification; false if no watch can have caused it. */
  notified(type: EventType, path: string): boolean {
    this.certain.delete(path)
    this.due.delete(path)
    const tables: readonly Table[] =
      type === EventType.NodeDeleted
        ? ['data', 'child']
        : [type === EventType.NodeChildrenChanged ? 'child' : 'data']
    const given = tables.find((table) => (this.standard[table].get(path) ?? 0) > 0)
    // A deletion may fire a data and a child watch with one notification or with two. So only one watch is consumed.
    if (given !== undefined) this.allow(given, path, -1)
    if (given !== undefined || this.persistent.has(path)) return true
    return type !== EventType.NodeChildrenChanged && this.hasRecursiveAbove(path)
  }

  private hasRecursiveAbove(path: string): boolean {
    for (let at = path; at !== ''; at = at.slice(0, at.lastIndexOf('/')))
      if (this.recursive.has(at)) return true
    return this.recursive.has('/')
  }

  private allow(table: Table, path: string, more: number): void {
    const left = (this.standard[table].get(path) ?? 0) + more
    if (left === 0) this.standard[table].delete(path)
    else this.standard[table].set(path, left)
  }
}
