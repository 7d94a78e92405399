/** Keeps the slowest requests until the admin server collects them. */
import type { SessionId } from '../../spec/vocabulary/index.js'

export interface SlowRequest {
  /** Milliseconds between its arrival and its answer. */
  readonly ms: number
  /** When it was answered, in milliseconds since 1970. */
  readonly at: number
  /** The operation's number. */
  readonly type: number
  /** Null for a request without one. */
  readonly path: string | null
  readonly session: SessionId
  /** The client's address. */
  readonly peer: string
}

/** The slowest of several, slowest first: one for each operation and path, so that a single stall doesn't fill the list. */
export function slowestOf(requests: readonly SlowRequest[], max: number): SlowRequest[] {
  const kinds = new Map<string, SlowRequest>()
  for (const request of requests.toSorted((a, b) => b.ms - a.ms)) {
    const kind = `${request.type} ${request.path}`
    if (!kinds.has(kind)) kinds.set(kind, request)
    if (kinds.size === max) break
  }
  return [...kinds.values()]
}

const maxKept = 10

export class SlowRequests {
  private kept: SlowRequest[] = []
  /** The milliseconds that a request must take to enter the list. */
  private min = 1

  /** Whether a request would enter the list. It is called for nearly every request, so it allocates nothing. */
  wants(ms: number, type: number, path: string | null): boolean {
    if (ms < this.min) return false
    for (const kept of this.kept) if (kept.ms >= ms && kept.type === type && kept.path === path) return false
    return true
  }

  add(request: SlowRequest): void {
    this.kept = slowestOf([...this.kept, request], maxKept)
    if (this.kept.length === maxKept) this.min = this.kept.at(-1)!.ms + 1
  }

  /** Returns the slowest since the last call. */
  collect(): readonly SlowRequest[] {
    const { kept } = this
    this.kept = []
    this.min = 1
    return kept
  }
}
