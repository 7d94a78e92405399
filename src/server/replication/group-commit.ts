/**
 * Delays writes briefly, so that more of them share one fsync. They wait before they get a zxid, so all servers log the same
 * group.
 *
 * Without the delay, two clients that each wait for their reply take turns:
 * 1. During the fsync of A's write, B's write arrives.
 * 2. That fsync ends. A is answered, and B's fsync starts at once.
 * 3. A's next write arrives a moment too late. It waits for B's fsync, and then for its own.
 *
 * So each write takes the time of two fsyncs. If step 2 waits a moment for A, both share one.
 *
 * A write is "prompt" if it arrives right after the reply to its session's previous write. While most writes are prompt, the
 * next group waits for their sessions.
 *
 * The queue is in `proposal-window.ts`. For each write it calls `arrived`, asks `holds` before proposing, and then calls
 * `dequeued` and `committed`.
 */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import type { Cancel, Clock } from '../../base/platform/clock.js'
import type { Batching } from './proposal-window.js'

/** Milliseconds below which an fsync is too short to wait for anything: the timer alone could cost more than a group saves. */
const fastFsyncMs = 1.5
/** Batching needs this share of prompt writes. */
const minPromptShare = 0.75
/** The weight of one write in the moving average of that share. */
const smoothing = 1 / 128
/** The time of longer requests is spent on their bytes, which a shared fsync doesn't save. */
const maxRequestLength = 16 << 10
/**
 * Waiting can cost more than it saves, so `savedFsyncs` keeps a balance. It starts at `initial`, and is capped at `max`.
 * When it falls below 0, batching pauses. Each failed attempt has a cost, so the pauses grow until the balance reaches `max`.
 * All values are multiples of an fsync's duration.
 */
const credit = { initial: 4, max: 16, maxLossPerGroup: 2, minPause: 128, maxPause: 2048 }
/** Without batching, a client writes once in this many fsyncs. */
const unbatchedFsyncs = 2
/** Node has no shorter timer. A group that is complete doesn't wait for it. */
const timerMs = 1

/** A session with writes that are not committed. */
interface Writer {
  writes: number
  readonly since: number
  /** Whether the client seems to wait for its reply: it has sent one short write, and no other meanwhile. */
  isWaiting: boolean
  /** Whether that write came right after the reply to the previous one. */
  readonly isPrompt: boolean
}

/**
 * The usual duration of an fsync: a running median, which one stall hardly moves. Each sample changes it by a factor of 1.1
 * at most.
 */
export class FsyncTime {
  ms = fastFsyncMs / 2

  add(ms: number): void {
    this.ms = Math.max(fastFsyncMs / 2, this.ms / 1.1, Math.min(ms, this.ms * 1.1))
  }
}

export class GroupCommit implements Batching {
  private readonly writers = new Map<SessionId, Writer>()
  /** The time until which an answered session's next write counts as prompt. Oldest first. */
  private readonly deadlines = new Map<SessionId, number>()
  /** The answered sessions that were prompt the last time. */
  private readonly expected = new Set<SessionId>()
  private promptShare = 0
  /** The fsyncs that recent groups have saved. */
  private savedFsyncs = credit.initial
  private releasedAt: number | undefined
  private pausedUntil = 0
  private nextPause = credit.minPause
  /** The number of entries at the head of the queue whose group is complete. */
  private leftInGroup = 0
  private cancelTimer: Cancel | undefined

  constructor(
    private readonly clock: Pick<Clock, 'elapsed' | 'every'>,
    private readonly fsync: FsyncTime,
  ) {}

  /** Whether writes are proposed in groups, one group at a time. A lone client has nobody to wait for. */
  get isActive(): boolean {
    return this.promptShare >= minPromptShare && this.writers.size + this.expected.size > 1
  }

  /**
   * Whether the queue must wait: first for the previous group's `uncommitted` proposals, and then for the `expected`
   * sessions. During the second wait it keeps a timer running, which calls `wake` so that the queue asks again.
   */
  holds(uncommitted: number, wake: () => void): boolean {
    const isForming = this.leftInGroup === 0 && this.isActive
    const isExpecting = isForming && uncommitted === 0 && this.isExpecting()
    if (isExpecting) this.startTimer(wake)
    else this.stopTimer()
    return isExpecting || (isForming && uncommitted > 0)
  }

  /** An entry leaves the queue. If it is the first of a group, all `waiting` entries, itself included, form that group. */
  dequeued(waiting: number): void {
    if (this.leftInGroup === 0) {
      this.leftInGroup = waiting
      if (this.isActive) this.released()
    }
    this.leftInGroup--
  }

  /** A client's write of some bytes has arrived. */
  arrived(sessionId: SessionId, size: number): void {
    // Every write lowers the moving average, and a prompt one raises it again below.
    // The floor avoids denormal numbers, which are slow.
    this.promptShare = Math.max(smoothing, this.promptShare * (1 - smoothing))
    const writer = this.writers.get(sessionId)
    if (writer !== undefined) {
      writer.writes++
      writer.isWaiting = false
      return
    }
    const now = this.clock.elapsed()
    this.expire(now)
    this.expected.delete(sessionId)
    // Past deadlines were just removed, so a session that still has one has met it.
    const isPrompt = this.deadlines.delete(sessionId)
    if (isPrompt && now >= this.pausedUntil) this.promptShare += smoothing
    this.writers.set(sessionId, { writes: 1, since: now, isWaiting: size <= maxRequestLength, isPrompt })
  }

  /** Updates the balance when a group is proposed, and pauses batching if it doesn't pay. */
  released(): void {
    const now = this.clock.elapsed()
    const fsyncsSinceLastGroup =
      this.releasedAt === undefined ? unbatchedFsyncs : (now - this.releasedAt) / this.fsync.ms
    this.releasedAt = now
    const gain = Math.max(unbatchedFsyncs - fsyncsSinceLastGroup, -credit.maxLossPerGroup)
    this.savedFsyncs = Math.min(this.savedFsyncs + gain, credit.max)
    if (this.savedFsyncs === credit.max) this.nextPause = credit.minPause
    if (this.savedFsyncs >= 0) return
    this.pausedUntil = now + this.nextPause * this.fsync.ms
    this.nextPause = Math.min(4 * this.nextPause, credit.maxPause)
    this.promptShare = 0
    this.savedFsyncs = credit.initial
    this.releasedAt = undefined
  }

  /** The oldest write of a session is committed. */
  committed(sessionId: SessionId): void {
    const writer = this.writers.get(sessionId)!
    if (--writer.writes > 0) return
    this.writers.delete(sessionId)
    const now = this.clock.elapsed()
    if (!writer.isWaiting || !this.isBoundByDisk(now - writer.since)) return
    // Until batching is active, the deadline is stricter, so that writes at a steady rate don't all look prompt.
    const fsyncs = this.promptShare >= minPromptShare ? 1 : 0.5
    this.deadlines.set(sessionId, now + fsyncs * this.fsync.ms)
    if (writer.isPrompt) this.expected.add(sessionId)
  }

  /** Whether the fsync explains a write's latency. If the network or the processor dominates, writes should overlap instead. */
  private isBoundByDisk(latency: number): boolean {
    const { ms } = this.fsync
    // A write of the first group waits for two unbatched fsyncs, for the expected sessions, and for its own fsync.
    const fsyncs = this.promptShare >= minPromptShare ? 4 : 3
    return ms >= fastFsyncMs && latency >= ms / 2 && latency <= fsyncs * ms
  }

  /** Whether the next group still waits for a client. */
  private isExpecting(): boolean {
    this.expire(this.clock.elapsed())
    return this.expected.size > 0
  }

  private startTimer(wake: () => void): void {
    this.cancelTimer ??= this.clock.every(timerMs, () => {
      this.stopTimer()
      wake()
    })
  }

  private stopTimer(): void {
    this.cancelTimer?.()
    this.cancelTimer = undefined
  }

  private expire(now: number): void {
    for (const [sessionId, deadline] of this.deadlines) {
      if (deadline > now) return
      this.deadlines.delete(sessionId)
      this.expected.delete(sessionId)
    }
  }
}
