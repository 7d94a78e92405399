/**
 * The paths of the session's ephemeral znodes (CLIENT-38). The session's end is one transaction that names them all, and its length
 * is limited.
 */
import type { MultiResult, Request, Result } from '../../../spec/vocabulary/index.js'
import { ZooKeeperError } from '../zookeeper-error.js'

interface EphemeralsHost {
  /** Lists the session's ephemerals on the server. The list reflects all earlier creates, even those whose replies were lost. */
  read(): Promise<readonly string[]>
  /** Reports to the people who run the application. */
  warn(message: string): void
}

/** The client warns at this number, which usually means a leak. */
const manyEphemerals = 5000
/** The client lists its ephemerals again once creations with lost replies may take a quarter of the limit. */
const partUnsure = 4
/** The bytes of a `closeSession` transaction besides its paths. */
const otherBytes = 256
/** The length of a sequential znode's suffix. */
const digitsOfNumber = 10

/** The create modes ephemeral (1) and ephemeral sequential (3). */
const isEphemeral = (flags: number): boolean => flags === 1 || flags === 3

export class OwnEphemerals {
  private paths = new Set<string>()
  /** The encoded size of `paths`. */
  private bytes = 0
  /** The bytes of creations that are in flight. */
  private inFlightBytes = 0
  /** The bytes of creations that may have taken effect, because their replies were lost. */
  private unsure = 0
  /** The number of paths at which `review` runs next. */
  private reviewAt = manyEphemerals
  /** The creates (true) and deletes (false) that were answered during a `review`, by path. Null while no review runs. */
  private since: Map<string, boolean> | null = null

  /** @param maxBuffer the servers' `jute.maxbuffer` */
  constructor(
    private readonly host: EphemeralsHost,
    private readonly maxBuffer: number,
  ) {}

  /** Sends a request, and tracks the ephemerals that it creates or deletes. @throws ZooKeeperError if there would be too many */
  async around(request: Request, send: () => Promise<Result>): Promise<Result> {
    const size = sizeOfNew(request)
    if (size > 0 && this.bytes + this.inFlightBytes + this.unsure + size + otherBytes > this.maxBuffer) {
      void this.review()
      const hint = `this client has ${this.paths.size} ephemeral znodes, and servers can't end a session with more; delete some first`
      throw new ZooKeeperError('TooManyEphemerals', request.op === 'multi' ? 'multi' : 'create', {
        path: 'path' in request ? (request.path ?? undefined) : undefined,
        hint,
      })
    }
    this.inFlightBytes += size
    try {
      const result = await send()
      this.take(request, result)
      return result
    } catch (error) {
      if (!(error instanceof ZooKeeperError) || error.effect === 'unknown') this.unsure += size
      if (this.unsure > this.maxBuffer / partUnsure) void this.review()
      throw error
    } finally {
      this.inFlightBytes -= size
    }
  }

  /** Called when the session has ended, which deletes its ephemerals. */
  clear(): void {
    this.paths = new Set()
    this.bytes = 0
    this.unsure = 0
    this.reviewAt = manyEphemerals
    this.since?.clear()
  }

  private take(request: Request, result: Result): void {
    const isMulti = request.op === 'multi' && result.op === 'multi'
    const parts: readonly Request[] = isMulti ? request.ops : [request]
    const results: readonly (MultiResult | Result)[] = isMulti ? result.results : [result]
    results.forEach((answer, place) => {
      const part = parts[place]!
      if (answer.op === 'delete' && part.op === 'delete') this.remove(part.path)
      const isCreated = 'flags' in part && isEphemeral(part.flags)
      if (isCreated && 'path' in answer && answer.path !== null) this.add(answer.path)
    })
    if (this.paths.size >= this.reviewAt) void this.review()
  }

  private add(path: string): void {
    this.since?.set(path, true)
    if (this.paths.has(path)) return
    this.paths.add(path)
    this.bytes += sizeOf(path)
  }

  private remove(path: string): void {
    this.since?.set(path, false)
    if (this.paths.delete(path)) this.bytes -= sizeOf(path)
  }

  /** Reloads the list from the server: other clients may have deleted ephemerals, and a resumed session has earlier ones. */
  async review(): Promise<void> {
    if (this.since !== null) return
    const since = new Map<string, boolean>()
    this.since = since
    const { unsure } = this
    try {
      const paths = await this.host.read()
      const unsureSince = Math.max(0, this.unsure - unsure)
      this.since = null
      this.clear()
      this.unsure = unsureSince
      for (const path of paths) this.add(path)
      // Replies that are newer than the list may have been processed before it, so apply them again.
      for (const [path, exists] of since)
        if (exists) this.add(path)
        else this.remove(path)
      this.reviewAt = 2 * Math.max(manyEphemerals, paths.length)
      if (paths.length >= manyEphemerals)
        this.host.warn(
          `this ZooKeeper client has ${paths.length} ephemeral znodes, such as ${paths.at(-1)}. All of them end in one transaction, so their number is limited: delete those that are no longer needed`,
        )
    } catch {
      // The old list stays, and a later create retries.
    } finally {
      this.since = null
    }
  }
}

/** Whether a request can create or delete ephemeral znodes. */
export const canChangeEphemerals = ({ op }: Request): boolean =>
  op === 'create2' || op === 'delete' || op === 'multi'

function sizeOfNew(request: Request): number {
  if (request.op === 'multi')
    return request.ops.reduce((sum, part) => sum + ('flags' in part ? sizeOfCreated(part) : 0), 0)
  return request.op === 'create2' ? sizeOfCreated(request) : 0
}

const sizeOfCreated = ({ path, flags }: { readonly path: string; readonly flags: number }): number =>
  isEphemeral(flags) ? sizeOf(path) + (flags === 3 ? digitsOfNumber : 0) : 0

const sizeOf = (path: string): number => 4 + Buffer.byteLength(path)
