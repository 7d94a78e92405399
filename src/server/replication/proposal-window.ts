/**
 * WIRE-84, WIRE-85, BROADCAST-69: bounds the transactions that are proposed and not applied. Further writes wait in order for their
 * zxid. A few short writes of other sessions may pass them, so that a flood delays its own clients. Writes also wait here for their
 * group (`group-commit.ts`), so that all logs of an ensemble get the same writes at once.
 */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { Fifo } from '../../base/collections/fifo.js'
import type { Cancel, Clock } from '../../base/platform/clock.js'
import type { Limits } from '../limits.js'
import { GroupCommit, type SyncTime } from './group-commit.js'
import { TimeSlicer } from '../flow/time-slicer.js'

/** The server around a window. */
export interface Pacing {
  readonly limits: Limits
  readonly clock: Pick<Clock, 'elapsed' | 'soon' | 'every'>
  readonly syncTime: SyncTime
  /** Whether the disk or a learner has to catch up first. `wake` is called when that may have changed. */
  isCongested(): boolean
  /** Runs delayed work as an input of the server. */
  run(work: () => void): void
}

/** Something that has a place in the order of its session's writes. */
export interface Entry {
  /**
   * `own` is a write of the server itself, of which any number come at once. A `sync` keeps its order among syncs, and the `end` comes
   * after all entries. These two need no room.
   */
  readonly kind: 'write' | 'own' | 'sync' | 'end'
  readonly sessionId: SessionId
  /** Bytes of its request. */
  readonly size: number
  /** The learner that has forwarded it. */
  readonly from: bigint | undefined
  /** Its turn has come. @returns the weight of its proposal; 0 without one */
  take(): number
}

interface Proposal {
  readonly weight: number
  /** The session of a client's write. */
  readonly writer: SessionId | undefined
  /** Whether it has passed the queue. */
  readonly hasPassed: boolean
}

/** Node has no shorter timer. A group that is complete doesn't wait for it. */
const groupTimerMs = 1

export class ProposalWindow {
  /** Bytes of waiting requests, by the learner that has forwarded them. */
  readonly forwarded = new Tally<bigint>()
  private readonly queue = new Fifo<Entry>()
  private readonly queuedBySession = new Tally<SessionId>()
  private queuedSyncs = 0
  /** Oldest first. */
  private readonly proposals = new Fifo<Proposal>()
  /** The weight of the proposals that had their turn, and of those that have passed. */
  private regular = 0
  private readonly passing = new Tally<SessionId>()
  /** The weight that has passed since there was room. Its limit keeps the queue from starving, and a backlog from growing. */
  private passed = 0
  private readonly slicer: TimeSlicer | undefined
  private readonly groups: GroupCommit | undefined
  /** The number of entries at the head of the queue whose group is complete. */
  private released = 0
  private cancelGroupTimer: Cancel | undefined

  /** @param pacing without it, nothing waits */
  constructor(private readonly pacing?: Pacing) {
    this.slicer =
      pacing && new TimeSlicer(pacing.clock, pacing.limits.timeSliceMs, () => pacing.run(this.drain))
    this.groups = pacing && new GroupCommit(pacing.clock, pacing.syncTime)
  }

  /** The weight of all proposals. */
  get weight(): number {
    return this.regular + this.passing.total
  }

  /** The number of entries that wait. */
  get waiting(): number {
    return this.queue.length
  }

  /** Whether a client's write would be proposed at once. */
  get isOpen(): boolean {
    return this.queue.length === 0 && this.hasRoomFor('write') && !this.isGathering
  }

  /** Whether an entry of a session waits. */
  holds(sessionId: SessionId): boolean {
    return this.queuedBySession.of(sessionId) > 0
  }

  /** Takes an entry now or later. It takes no other entry during the call. */
  offer(entry: Entry): void {
    const { kind, sessionId, size } = entry
    if (kind === 'write') this.groups?.arrived(sessionId, size)
    const hasRoom = this.hasRoomFor(kind)
    if (kind === 'write' && hasRoom && this.isGathering) this.enqueue(entry)
    else if (this.queue.length === 0 && hasRoom && (kind !== 'own' || this.mayStep())) this.take(entry)
    else if (this.mayPass(entry)) this.take(entry, true)
    else this.enqueue(entry)
    if (kind === 'write') this.wake()
  }

  /** Counts a client's write that was proposed without an entry, because the window was open. */
  proposed(sessionId: SessionId, size: number, weight: number): void {
    this.groups?.arrived(sessionId, size)
    this.add({ weight, writer: sessionId, hasPassed: false })
  }

  /** The oldest proposals are final. @param left how many are not */
  shrinkTo(left: number): void {
    while (this.proposals.length > left) {
      const { weight, writer, hasPassed } = this.proposals.shift()!
      if (hasPassed) this.passing.add(writer!, -weight)
      else this.regular -= weight
      if (writer !== undefined) this.groups?.committed(writer)
    }
    this.wake()
  }

  /** Continues with the waiting entries soon, if there is room and their group is complete. */
  wake(): void {
    if (this.canAdvance && !this.awaitGroup()) this.slicer?.request()
  }

  private readonly drain = (): void => {
    while (this.canAdvance && !this.awaitGroup() && this.mayStep()) {
      if (this.released === 0) this.release()
      this.released--
      const entry = this.queue.shift()!
      this.count(entry, -1)
      this.take(entry)
    }
  }

  private release(): void {
    this.released = this.queue.length
    if (this.isGathering) this.groups!.released()
  }

  /** Whether the queue waits for the previous group's commit, or for its clients. A timer limits the wait for clients. */
  private awaitGroup(): boolean {
    const isForming = this.released === 0 && this.isGathering
    const isExpecting = isForming && this.proposals.length === 0 && this.groups!.isExpecting()
    if (isExpecting) this.cancelGroupTimer ??= this.pacing!.clock.every(groupTimerMs, this.onGroupTimer)
    else this.stopGroupTimer()
    return isExpecting || (isForming && this.proposals.length > 0)
  }

  private readonly onGroupTimer = (): void => {
    this.stopGroupTimer()
    this.wake()
  }

  private stopGroupTimer(): void {
    this.cancelGroupTimer?.()
    this.cancelGroupTimer = undefined
  }

  private get isGathering(): boolean {
    return this.groups?.isGathering === true
  }

  private get canAdvance(): boolean {
    return this.queue.length > 0 && this.hasRoomFor(this.queue.peek()!.kind)
  }

  private mayStep(): boolean {
    return this.slicer?.mayStep() ?? true
  }

  private hasRoomFor(kind: Entry['kind']): boolean {
    const { pacing } = this
    if (pacing === undefined || kind === 'sync' || kind === 'end') return true
    return this.regular < pacing.limits.proposals && !pacing.isCongested()
  }

  private mayPass({ kind, sessionId, size }: Entry): boolean {
    if (kind === 'own' || kind === 'end' || this.holds(sessionId)) return false // SERVICE-23
    if (kind === 'sync') return this.queuedSyncs === 0 // ANSWERS-20
    const { proposals, passingProposals, connectionInput } = this.pacing!.limits
    const isShort = this.passing.of(sessionId) + size <= connectionInput
    return isShort && this.passing.total < passingProposals && this.passed < proposals
  }

  private enqueue(entry: Entry): void {
    this.queue.push(entry)
    this.count(entry, 1)
  }

  private take(entry: Entry, hasPassed = false): void {
    const weight = entry.take()
    if (weight > 0)
      this.add({ weight, writer: entry.kind === 'write' ? entry.sessionId : undefined, hasPassed })
  }

  private add(proposal: Proposal): void {
    const { weight, writer, hasPassed } = proposal
    this.proposals.push(proposal)
    if (hasPassed) {
      this.passing.add(writer!, weight)
      this.passed += weight
    } else {
      this.regular += weight
      this.passed = 0
    }
  }

  private count({ kind, sessionId, size, from }: Entry, sign: 1 | -1): void {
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
    this.total += amount
    if (sum === 0) this.sums.delete(key)
    else this.sums.set(key, sum)
  }
}
