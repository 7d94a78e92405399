/**
 * One partition of the distributed breadth-first search (`check --cluster`). It stores and expands the states that it owns, and
 * batches other successors into "parcels" for their owners. It does no I/O: `io/cluster/part-tasks.ts` drives it.
 */
import { type CoverageSummary, withWaived } from '../coverage/coverage.js'
import {
  Explorer,
  type RemoteStates,
  type Fingerprint,
  fingerprintOf,
  type Report,
  type Thread,
} from '../engine/explorer.js'
import {
  distinctStates,
  generatedStates,
  makeSharedCounters,
  type SharedCounters,
  total,
} from '../engine/shared-counters.js'
import { BatchUnpacker, BatchPacker } from '../engine/state-batch.js'
import { noParent, VisitedSet } from '../engine/visited.js'
import type { Space } from '../model/space.js'
import { IntLog } from '../values/int-log.js'
import type { Identity, SavedRun, RunTotals } from '../engine/checkpoint-format.js'
import { labelWidth, Outbox, ownerOf, type Parcel } from './parcel.js'

export interface PartOptions {
  /** This process, from 0. */
  readonly number: number
  /** The number of processes. */
  readonly of: number
  readonly thread: Thread
  /** Different violations after which it stops. */
  readonly maxViolations: number
  /** Whether the table may take so many bytes. */
  mayTake(bytes: number): boolean
}

interface AddressedParcel {
  readonly to: number
  readonly parcel: Parcel
}

/** Part of a path, the last state first. */
export interface Trail {
  readonly steps: readonly Fingerprint[]
  /** The next state, which another process knows; null at an initial one. */
  readonly next: Fingerprint | null
}

const initialCapacity = 100_000
/** The maximum capacity of the own table. Greater numbers are states of other processes. */
const maxCapacity = 2 ** 30

export class ClusterPart implements RemoteStates {
  readonly explorer: Explorer
  visited: VisitedSet
  /** Parents that other processes own, as `low, high, depth`. `visited` refers to record r as parent `noParent - 1 - r`. */
  readonly parents = new IntLog()
  readonly elsewhere = new StatesElsewhere()
  /** In the edge log, remote state k of `elsewhere` has the index `first + k`. */
  readonly first = maxCapacity
  private readonly shared: SharedCounters = makeSharedCounters(1)
  private readonly outboxes: readonly Outbox[]
  private readonly unpackers: readonly BatchUnpacker[]
  private readonly full: AddressedParcel[] = []

  constructor(
    readonly space: Space,
    readonly options: PartOptions,
    visitedSet = VisitedSet.make(initialCapacity, false),
  ) {
    const { of, thread, maxViolations } = options
    this.visited = visitedSet
    this.outboxes = Array.from({ length: of }, () => new Outbox(space))
    this.unpackers = Array.from({ length: of }, () => new BatchUnpacker(space))
    const settings = { fingerprintBits: 32, maxStates: Infinity, maxViolations }
    this.explorer = new Explorer(space, visitedSet, settings, this.shared, 0, thread, this)
  }

  get generated(): number {
    return total(this.shared, generatedStates)
  }

  get distinct(): number {
    return total(this.shared, distinctStates)
  }

  /** Sets the counts of an earlier run. */
  count(generated: number, distinct: number): void {
    this.shared.counts[generatedStates] = generated
    this.shared.counts[distinctStates] = distinct
  }

  /** Finds the own initial states. */
  seed(): Report {
    for (;;) {
      const report = this.explorer.seed()
      if (report.status !== 'full' || !this.grow()) return report
    }
  }

  /** Expands waiting states for about this time. `full`: there is no memory for a larger table. */
  explore(milliseconds: number): Report {
    const findings: Report['findings'][number][] = []
    for (;;) {
      const report = this.explorer.explore(milliseconds)
      findings.push(...report.findings)
      if (report.status !== 'full' || !this.grow()) return { ...report, findings }
    }
  }

  /** Begins the next level. @returns the number of its states that are here */
  advance(): number {
    return this.explorer.advance()
  }

  covered(): CoverageSummary {
    return withWaived(this.space.coverage(), this.explorer.edges.waived)
  }

  ownerOfNext(): number | null {
    const { number, of } = this.options
    const owner = ownerOf(this.space.region(), of)
    return owner === number ? null : owner
  }

  take(to: number, parent: number, low: number, high: number): number {
    const { space, visited } = this
    const number = this.elsewhere.add(low, high, to)
    if (number >= 0) return this.first + number
    const outbox = this.outboxes[to]!
    outbox.add(low, high, visited.low(parent), visited.high(parent), space.broken())
    if (outbox.isFull) this.full.push({ to, parcel: outbox.take()! })
    return this.first + ~number
  }

  /** The parcels that are full; at the end of a level, all others too. */
  parcels(isEnd = false): readonly AddressedParcel[] {
    const ready = this.full.splice(0)
    if (!isEnd) return ready
    const rest = this.outboxes.map((outbox, to) => ({ to, parcel: outbox.take() }))
    return [...ready, ...rest.filter((each): each is AddressedParcel => each.parcel !== null)]
  }

  /** Adds a parcel's states to the next level. @param depth the depth of their parents @returns false if out of memory */
  arrive({ labels, ...batch }: Parcel, from: number, depth: number): boolean {
    const rows = this.unpackers[from]!.unpack(batch)
    const { slots } = this.space
    const count = labels.length / labelWidth
    while (this.distinct + count >= this.visited.growthThreshold) if (!this.grow()) return false
    for (let state = 0; state < count; state++) {
      // A label is the state's fingerprint (2 ints), its parent's (2 ints), and 1 if the state violates an invariant.
      const at = state * labelWidth
      const row = rows.subarray(state * slots, (state + 1) * slots)
      const fingerprint = { low: labels[at]!, high: labels[at + 1]! }
      const parent = noParent - 1 - this.parents.length
      if (this.explorer.arrive(row, fingerprint, parent, labels[at + 4] === 1))
        this.parents.push(labels[at + 2]!, labels[at + 3]!, depth)
    }
    return true
  }

  /** One of the states found last. */
  sample(): Fingerprint | undefined {
    const row = this.explorer.last('found')
    if (row === null) return undefined
    this.space.load(row, 0)
    return fingerprintOf(this.space, -1)
  }

  /** The way back from a state, as far as this process knows it; null if the state is not its own. */
  trail({ low, high }: Fingerprint): Trail | null {
    const steps: Fingerprint[] = []
    let index = this.visited.find(low, high)
    if (index < 0) return null
    for (; index > noParent; index = this.visited.parent(index))
      steps.push({ low: this.visited.low(index), high: this.visited.high(index) })
    if (index === noParent) return { steps, next: null }
    const record = noParent - 1 - index
    return { steps, next: { low: this.parents.get(record, 0), high: this.parents.get(record, 1) } }
  }

  /** Steps from an initial state to the one at an index. */
  depthOf(index: number): number {
    let depth = 0
    for (let at = this.visited.parent(index); ; at = this.visited.parent(at)) {
      if (at === noParent) return depth
      if (at < noParent) return depth + 1 + this.parents.get(noParent - 1 - at, 2)
      depth++
    }
  }

  private grow(): boolean {
    const { capacity, bytesGrown } = this.visited
    if (capacity === maxCapacity || !this.options.mayTake(bytesGrown * 1.2)) return false
    const { visited, moved } = this.visited.grow()
    this.visited = visited
    this.explorer.regrow(visited, moved)
    return true
  }
}

const free = -1
const maxLoadFactor = 0.75

/**
 * The states of other processes to which this one has found steps: fingerprints and owners, numbered from 0. Each is sent to its
 * owner only once.
 */
class StatesElsewhere {
  /** Records of a fingerprint's halves and the owner. */
  readonly records = new IntLog()
  /** The states' numbers, by open addressing. */
  private buckets = new Int32Array(1 << 16).fill(free)

  get length(): number {
    return this.records.length
  }

  /** The number of a known state, or the complement (`~number`) of a new one's. */
  add(low: number, high: number, owner: number): number {
    if (this.length >= this.buckets.length * maxLoadFactor) this.grow()
    const { buckets, records } = this
    const mask = buckets.length - 1
    for (let at = bucketHash(low, high) & mask; ; at = (at + 1) & mask) {
      const number = buckets[at]!
      if (number === free) return ~(buckets[at] = records.push(low, high, owner))
      if (records.get(number, 0) === low && records.get(number, 1) === high) return number
    }
  }

  /** Adds what another table had. */
  restore(words: Int32Array): void {
    for (let at = 0; at < words.length; at += 3) this.add(words[at]!, words[at + 1]!, words[at + 2]!)
  }

  private grow(): void {
    const { records } = this
    const buckets = new Int32Array(this.buckets.length * 2).fill(free)
    const mask = buckets.length - 1
    for (let number = 0; number < this.length; number++) {
      let at = bucketHash(records.get(number, 0), records.get(number, 1)) & mask
      while (buckets[at] !== free) at = (at + 1) & mask
      buckets[at] = number
    }
    this.buckets = buckets
  }
}

const bucketHash = (low: number, high: number): number => low ^ (high << 5)

// A process's part of a run as a checkpoint, between two levels.

export function savedPart(part: ClusterPart, identity: Identity, standing: RunTotals): SavedRun {
  const { explorer, space, visited, parents, elsewhere } = part
  return {
    identity,
    standing,
    visited,
    waiting: [],
    found: [new BatchPacker(space).pack(explorer.copy('found'))],
    edges: explorer.edges.words(),
    others: { parents: parents.words(), states: elsewhere.records.words() },
  }
}

export function restoredPart(space: Space, options: PartOptions, run: SavedRun): ClusterPart {
  const { visited, found, edges, others, standing } = run
  const part = new ClusterPart(space, options, visited)
  for (const batch of found) part.explorer.receive(new BatchUnpacker(space).unpack(batch), 'found')
  for (const chunk of edges) part.explorer.edges.append(chunk)
  for (const chunk of others!.parents) part.parents.append(chunk)
  for (const chunk of others!.states) part.elsewhere.restore(chunk)
  part.count(standing.generated, standing.distinct)
  return part
}
