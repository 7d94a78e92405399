/**
 * Back pressure for writes: bounds the "weight" (estimated bytes) of the transactions that are proposed and not applied
 * (WIRE-84, WIRE-85, BROADCAST-69). Further writes wait in a queue, without a zxid.
 *
 * Each proposal counts against one of three budgets, called lanes:
 * - `regular`, up to `limits.proposals`, is for writes in their order of arrival.
 * - `passing`, up to `limits.passingProposals`, is for short writes that overtake the queue. If session A has queued a
 *   thousand writes and B sends one, B's is proposed at once. So a flood delays only its own clients.
 * - `expiry`, of the same size as `passing`, lets dead sessions end under any load (SESSION-57).
 *
 * Even with capacity, an entry may wait for other writes to share its fsync (`Batching`), or for the next iteration of the
 * event loop (`TimeSlicer`).
 *
 * `wake` restarts the queue: after a commit, a new write, the end of a congestion, or a batch's timeout. If `mayStep` finds the
 * time slice used up, the slicer schedules the restart itself.
 */
import { assert } from '../../core/assert.js'
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { Fifo } from '../../base/collections/fifo.js'
import type { Clock } from '../../base/platform/clock.js'
import type { Limits } from '../limits.js'
import { TimeSlicer } from '../flow/time-slicer.js'

/** What has to catch up before further writes. */
export type Congestion = 'log' | 'learner'

/** Holds writes back, so that they are proposed together. */
export interface Batching {
  /** Whether a new write has to join the queue. */
  readonly isActive: boolean
  arrived(sessionId: SessionId, size: number): void
  /** Whether the head of the queue has to wait. If so, it starts a timer. @param wake called by that timer */
  holds(uncommitted: number, wake: () => void): boolean
  /** The head of the queue leaves it. @param waiting the queue's length, with that entry */
  dequeued(waiting: number): void
  committed(sessionId: SessionId): void
}

/** The limits, the clock and the callbacks that a window needs from its server. */
export interface Pacing {
  readonly limits: Limits
  readonly clock: Pick<Clock, 'elapsed' | 'soon'>
  readonly batching?: Batching | undefined
  /** The part that is too far behind, if any. The server calls the window's `wake` when that may have changed. */
  congestion(): Congestion | undefined
  /** Runs delayed work as an input of the server. */
  run(work: () => void): void
}

/** A write, or another action that must stay in order with the writes of its session. */
export interface Entry {
  /**
   * `expire` ends a session, and `reap` deletes a container or TTL node: the server can issue many at once. `end` marks a
   * leader's shutdown, after all other entries. `sync` and `end` propose nothing, so they need no capacity.
   */
  readonly kind: 'write' | 'expire' | 'reap' | 'sync' | 'end'
  readonly sessionId: SessionId
  /** Bytes of its request. */
  readonly size: number
  /** The learner that has forwarded it. */
  readonly from: bigint | undefined
  /**
   * Executes the entry.
   * @returns the weight of its proposal; 0 without one
   */
  take(): number
}

/** Each lane has a capacity of its own. */
type Lane = 'regular' | 'passing' | 'expiry'

interface Proposal {
  readonly weight: number
  /** The session of a client's write. */
  readonly writer: SessionId | undefined
  readonly lane: Lane
}

export class ProposalWindow {
  /** Bytes of waiting requests, by the learner that has forwarded them. */
  readonly forwarded = new Tally<bigint>()
  private readonly queue = new Fifo<Entry>()
  private readonly expiries = new Fifo<Entry>()
  /**
   * SERVICE-23: expiries that wait for `ahead` queued entries of their session. An ephemeral znode that was created after the
   * session's end would never be deleted.
   */
  private readonly deferred = new Map<SessionId, { readonly expiry: Entry; ahead: number }>()
  private readonly queuedBySession = new Tally<SessionId>()
  private queuedSyncs = 0
  /** Oldest first. */
  private readonly proposals = new Fifo<Proposal>()
  /** The weight of the proposals in each lane. */
  private regular = 0
  private expiring = 0
  private readonly passing = new Tally<SessionId>()
  /** The weight that has overtaken the queue since the last regular proposal. Its limit keeps the queue from starving. */
  private overtakenWeight = 0
  private readonly slicer: TimeSlicer | undefined
  private readonly batching: Batching | undefined

  /** @param pacing without it, nothing waits */
  constructor(private readonly pacing?: Pacing) {
    this.slicer =
      pacing && new TimeSlicer(pacing.clock, pacing.limits.timeSliceMs, () => pacing.run(this.drain))
    this.batching = pacing?.batching
  }

  /** The weight of all proposals. */
  get weight(): number {
    return this.regular + this.passing.total + this.expiring
  }

  /** The number of entries that wait. */
  get waiting(): number {
    return this.queue.length + this.expiries.length + this.deferred.size
  }

  /** What the queue waits for, other than a time slice. */
  get waitCause(): Congestion | 'commit' | 'batch' | undefined {
    if (this.pacing === undefined || this.isEmpty) return undefined
    if (this.regular >= this.pacing.limits.proposals) return 'commit'
    return this.pacing.congestion() ?? (this.isBatching ? 'batch' : undefined)
  }

  /** Whether a client's write would be proposed at once. */
  get isOpen(): boolean {
    return this.isEmpty && this.hasCapacityFor('write') && !this.isBatching
  }

  /** Whether an entry of a session waits. */
  holds(sessionId: SessionId): boolean {
    return this.queuedBySession.of(sessionId) > 0
  }

  /** Executes an entry at once, or queues it. No other entry is executed during the call. */
  offer(entry: Entry): void {
    const { kind, sessionId, size } = entry
    if (kind === 'expire') return this.offerExpiry(entry)
    if (kind === 'write') this.batching?.arrived(sessionId, size)
    const hasCapacity = this.hasCapacityFor(kind)
    // The write could be proposed now, but waits for the rest of its batch.
    if (kind === 'write' && hasCapacity && this.isBatching) this.enqueue(entry)
    // Nothing is ahead of it. Deletions of containers come in bulk, so they also need time left in the slice.
    else if (this.isEmpty && hasCapacity && (kind !== 'reap' || this.mayStep())) this.take(entry, 'regular')
    else if (this.mayPass(entry)) this.take(entry, 'passing')
    else this.enqueue(entry)
    // This may be the write that a batch was waiting for.
    if (kind === 'write') this.wake()
  }

  /** Counts a client's write that was proposed without an entry, because the window was open. */
  proposed(sessionId: SessionId, size: number, weight: number): void {
    this.batching?.arrived(sessionId, size)
    this.add({ weight, writer: sessionId, lane: 'regular' })
  }

  /**
   * Frees the capacity of committed proposals.
   * @param left the number of proposals that are still uncommitted
   */
  shrinkTo(left: number): void {
    while (this.proposals.length > left) {
      const { weight, writer, lane } = this.proposals.shift()!
      if (lane === 'passing') this.passing.add(writer!, -weight)
      else if (lane === 'expiry') this.expiring -= weight
      else this.regular -= weight
      if (writer !== undefined) this.batching?.committed(writer)
    }
    assert(this.proposals.length > 0 || this.weight === 0, 'WIRE-84', 'an empty window has no weight')
    this.wake()
  }

  /** Continues with the waiting entries soon, if the next one may be taken. */
  readonly wake = (): void => {
    if (this.canAdvance()) this.slicer?.request()
  }

  private readonly drain = (): void => {
    while (this.canAdvance() && this.mayStep()) {
      const entry = this.expiries.shift() ?? this.dequeue()
      this.countWaiting(entry, -1)
      assert(
        this.queuedBySession.total > 0 || this.forwarded.total === 0,
        'WIRE-84',
        'an empty queue counts no memory',
      )
      this.take(entry, this.laneOf(entry.kind))
    }
  }

  private offerExpiry(expiry: Entry): void {
    const ahead = this.queuedBySession.of(expiry.sessionId)
    if (ahead === 0 && this.expiries.length === 0 && this.hasCapacityFor('expire') && this.mayStep())
      return this.take(expiry, this.laneOf('expire'))
    this.countWaiting(expiry, 1)
    if (ahead === 0) this.expiries.push(expiry)
    else this.deferred.set(expiry.sessionId, { expiry, ahead })
  }

  private dequeue(): Entry {
    this.batching?.dequeued(this.queue.length)
    const entry = this.queue.shift()!
    const deferred = this.deferred.size > 0 ? this.deferred.get(entry.sessionId) : undefined
    if (deferred !== undefined && --deferred.ahead === 0) {
      this.deferred.delete(entry.sessionId)
      this.expiries.push(deferred.expiry)
    }
    return entry
  }

  private get isEmpty(): boolean {
    return this.queue.length === 0 && this.expiries.length === 0
  }

  private get isBatching(): boolean {
    return this.batching?.isActive === true
  }

  /** Whether the next entry may be executed. Expiries come first. Asking `batching.holds` also starts or stops its timer. */
  private canAdvance(): boolean {
    if (this.expiries.length > 0) return this.hasCapacityFor('expire')
    if (this.queue.length === 0 || !this.hasCapacityFor(this.queue.peek()!.kind)) return false
    return this.batching?.holds(this.proposals.length, this.wake) !== true
  }

  /** Expiries use their own lane only while writes have to wait. */
  private laneOf(kind: Entry['kind']): Lane {
    return kind === 'expire' && !this.hasCapacityFor('write') ? 'expiry' : 'regular'
  }

  /** Whether the time slice allows another entry. If not, the slicer calls `drain` later. */
  private mayStep(): boolean {
    return this.slicer?.mayStep() ?? true
  }

  private hasCapacityFor(kind: Entry['kind']): boolean {
    const { pacing } = this
    if (pacing === undefined || kind === 'sync' || kind === 'end') return true
    if (kind === 'expire' && this.expiring < pacing.limits.passingProposals) return true
    return this.regular < pacing.limits.proposals && pacing.congestion() === undefined
  }

  /** An entry never overtakes its own session. Nor does a `sync` overtake another: their answers are matched by order alone. */
  private mayPass({ kind, sessionId, size }: Entry): boolean {
    if (kind === 'reap' || kind === 'end' || this.holds(sessionId)) return false // SERVICE-23
    if (kind === 'sync') return this.queuedSyncs === 0 // ANSWERS-20
    const { proposals, passingProposals, connectionInput } = this.pacing!.limits
    // All three limits are bytes. One session gets only a small share of the lane, so that a flood can't fill it.
    const isShort = this.passing.of(sessionId) + size <= connectionInput
    const laneHasCapacity = this.passing.total < passingProposals
    const starvesQueue = this.overtakenWeight >= proposals
    return isShort && laneHasCapacity && !starvesQueue
  }

  private enqueue(entry: Entry): void {
    this.queue.push(entry)
    this.countWaiting(entry, 1)
  }

  private take(entry: Entry, lane: Lane): void {
    const weight = entry.take()
    if (weight > 0) this.add({ weight, writer: entry.kind === 'write' ? entry.sessionId : undefined, lane })
  }

  private add(proposal: Proposal): void {
    const { weight, writer, lane } = proposal
    this.proposals.push(proposal)
    if (lane === 'expiry') this.expiring += weight
    else if (lane === 'passing') {
      this.passing.add(writer!, weight)
      this.overtakenWeight += weight
    } else {
      this.regular += weight
      this.overtakenWeight = 0
    }
  }

  /** Updates the tallies when an entry begins (1) or ends (-1) its wait. */
  private countWaiting({ kind, sessionId, size, from }: Entry, sign: 1 | -1): void {
    this.queuedBySession.add(sessionId, sign)
    if (kind === 'sync') this.queuedSyncs += sign
    if (from !== undefined) this.forwarded.add(from, sign * size)
  }
}

/** Sums by key. A key whose sum is 0 takes no memory. */
class Tally<Key> {
  total = 0
  private readonly sums = new Map<Key, number>()

  of(key: Key): number {
    return this.total === 0 ? 0 : (this.sums.get(key) ?? 0)
  }

  add(key: Key, amount: number): void {
    const sum = this.of(key) + amount
    assert(sum >= 0, 'WIRE-84', 'no more is released than was counted')
    this.total += amount
    if (sum === 0) this.sums.delete(key)
    else this.sums.set(key, sum)
  }
}
