/** The request queues of `session-connection.ts`: unsent requests, and those in flight. After a disconnection, it resends or fails each. */
import { operationsWith, type Reply, type Request } from '../../../spec/vocabulary/index.js'
import { Fifo } from '../../base/collections/fifo.js'
import { lostBy } from './lost-writes.js'
import { ZooKeeperError } from '../zookeeper-error.js'

/** A request, and the function that takes its outcome. */
export interface QueuedRequest {
  /** The application's name for it, for errors. */
  readonly operation: string
  /** As the application gave it, without the chroot. */
  readonly path?: string | undefined
  readonly request: Request
  /** LOCK-23: the write also creates a unique marker znode, so a duplicate fails, and resending is safe. */
  readonly isMarked?: boolean | undefined
  readonly done: (outcome: Reply | ZooKeeperError) => void
}

interface SentRequest {
  readonly asked: QueuedRequest
  readonly xid: number
  readonly sentAt: number
  /** In bytes. */
  readonly length: number
  /** The newest zxid that the client had seen then. */
  readonly seen: bigint
}

/** Requests that change nothing, so that they can be sent twice. */
const reads: ReadonlySet<Request['op']> = new Set([
  ...operationsWith({ on: 'tree', kind: 'read' }),
  'sync',
  'whoAmI',
  'addWatch',
  'removeWatches',
  'checkWatches',
])

const maxXid = 0x7fff_ffff

const isRead = ({ request }: Pick<QueuedRequest, 'request'>): boolean => reads.has(request.op)

const isRepeatable = (asked: QueuedRequest): boolean => isRead(asked) || asked.isMarked === true

/** CLIENT-72: whether a read-only server answers it, too. */
export const isForEveryServer = (asked: Pick<QueuedRequest, 'request'>): boolean =>
  isRead(asked) && asked.request.op !== 'sync'

export class RequestQueue {
  private readonly waiting = new Set<QueuedRequest>()
  private readonly sent = new Fifo<SentRequest>()
  /** Marked writes that may have taken effect on an earlier connection, with the newest zxid before their first copy. */
  private readonly repeated = new WeakMap<QueuedRequest, bigint>()
  /** CLIENT-37: the last xid. It keeps counting across connections. */
  private xid = 0

  add(asked: QueuedRequest): void {
    this.waiting.add(asked)
  }

  /** CLIENT-31: a request that was not sent yet is forgotten. @returns whether it was one */
  remove(asked: QueuedRequest): boolean {
    return this.waiting.delete(asked)
  }

  /**
   * Sends what waits and is due, in its order (CLIENT-30).
   * @param holdsMarked whether a marked write waits, and all requests behind it
   * @param write returns the request's length, or why it can't be sent
   * @returns whether a marked write was held back
   */
  send(
    now: number,
    seen: bigint,
    isDue: (asked: QueuedRequest) => boolean,
    holdsMarked: () => boolean,
    write: (xid: number, request: Request) => number | string,
  ): boolean {
    for (const asked of this.waiting) {
      if (!isDue(asked)) continue
      if (asked.isMarked && holdsMarked()) return true
      this.waiting.delete(asked)
      this.xid = (this.xid % maxXid) + 1
      const written = write(this.xid, asked.request)
      if (typeof written === 'number')
        this.sent.push({ asked, xid: this.xid, sentAt: now, length: written, seen })
      else asked.done(failure('BadArguments', asked, this.repeated.has(asked) ? 'unknown' : 'none', written))
    }
    return false
  }

  /** The oldest request in flight. The next reply must have its xid (CLIENT-35). */
  get oldest(): SentRequest | undefined {
    return this.sent.peek()
  }

  /** The length of the longest request without an answer. */
  get longest(): number {
    let longest = 0
    for (let at = 0; at < this.sent.length; at++) longest = Math.max(longest, this.sent.at(at)!.length)
    return longest
  }

  answer(reply: Reply): void {
    this.sent.shift()!.asked.done(reply)
  }

  /** CLIENT-32, CLIENT-33: after a disconnection, requeues reads and marked writes in front, and fails the other sent writes. */
  lose(): void {
    const [sent, waiting] = [this.takeSent(), this.takeWaiting()]
    const again = sent.map(({ asked }) => asked).filter(isRepeatable)
    for (const asked of [...again, ...waiting]) this.waiting.add(asked)
    for (const { asked, seen } of sent) {
      if (!isRepeatable(asked)) asked.done(unanswered(asked, seen))
      else if (asked.isMarked && !this.repeated.has(asked)) this.repeated.set(asked, seen)
    }
  }

  /** CLIENT-34: after an expiry, fails the queued writes. Reads stay for the next session. */
  expire(): void {
    for (const asked of this.waiting) {
      if (isRead(asked)) continue
      this.waiting.delete(asked)
      const seen = this.repeated.get(asked)
      if (seen !== undefined) asked.done(unanswered(asked, seen))
      else asked.done(lostBy(failure('SessionExpired', asked, 'none'), { request: asked.request, seen }))
    }
  }

  /** CLIENT-18, CLIENT-50: the client is closed. @param refusal why the server refuses its identity */
  failAll(code: 'SessionExpired' | 'AuthFailed', refusal?: string): void {
    const [sent, waiting] = [this.takeSent(), this.takeWaiting()]
    const fail = (asked: QueuedRequest, isUnknown: boolean, hint: string | undefined): void =>
      asked.done(
        isUnknown || this.repeated.has(asked)
          ? failure('ConnectionLoss', asked, 'unknown')
          : failure(code, asked, 'none', hint),
      )
    // A server handles nothing after an identity that it refuses.
    for (const { asked } of sent) fail(asked, code !== 'AuthFailed' && !isRead(asked), refusal)
    for (const asked of waiting)
      fail(asked, false, code === 'SessionExpired' ? 'the client is closed' : refusal)
  }

  private takeSent(): readonly SentRequest[] {
    const requests: SentRequest[] = []
    while (this.sent.length > 0) requests.push(this.sent.shift()!)
    return requests
  }

  private takeWaiting(): readonly QueuedRequest[] {
    const waiting = [...this.waiting]
    this.waiting.clear()
    return waiting
  }
}

const unanswered = (asked: QueuedRequest, seen: bigint): ZooKeeperError =>
  lostBy(failure('ConnectionLoss', asked, 'unknown'), { request: asked.request, seen })

function failure(
  code: ZooKeeperError['code'],
  { operation, path }: QueuedRequest,
  effect: 'none' | 'unknown',
  hint?: string,
): ZooKeeperError {
  return new ZooKeeperError(code, operation, { path, effect, hint })
}
