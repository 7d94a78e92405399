/**
 * The methods that the model checker's coordinator calls on each thread of its breadth-first search. A worker wraps an
 * `Explorer`, and serializes the states that move between threads. A level is the set of states at one depth.
 *
 * The coordinator calls `seed` once, and then `advance` and `explore` for each level. After the last level comes the
 * liveness check: every state must have a path to the model's goal, such as an established leader. It uses `reach` and
 * `hasServedAllRequests`.
 */
import { type CoverageSummary, withWaived } from '../coverage/coverage.js'
import type { Aim } from './edge-log.js'
import { Explorer, type ExplorerOptions, type Queue, type Report, type Thread } from './explorer.js'
import { BatchPacker, type StateBatch, BatchUnpacker } from './state-batch.js'
import type { SharedCounters } from './shared-counters.js'
import type { Space } from '../model/space.js'
import { VisitedSet } from './visited.js'

/** An asynchronous proxy for an {@link ExplorerWorker}, which may run in another thread. */
export type PoolWorker = {
  readonly [Name in keyof ExplorerWorker]: (
    ...args: Parameters<ExplorerWorker[Name]>
  ) => Promise<ReturnType<ExplorerWorker[Name]>>
} & { end(): Promise<void> }

/** The functions of a worker, in its own thread. */
export class ExplorerWorker {
  private readonly explorer: Explorer
  /**
   * One serializer for each other worker, by its number. Each remembers the parts of states that it has already
   * transferred.
   */
  private readonly packers = new Map<number, BatchPacker>()
  private readonly unpackers = new Map<number, BatchUnpacker>()

  /** @param table the memory of the table of visited states, which all workers share */
  constructor(
    private readonly space: Space,
    table: ArrayBufferLike,
    options: ExplorerOptions,
    shared: SharedCounters,
    threadNumber: number,
    thread: Thread,
  ) {
    this.explorer = new Explorer(space, new VisitedSet(table), options, shared, threadNumber, thread)
  }

  /** Finds the initial states. */
  seed(): Report {
    return this.explorer.seed()
  }

  /** Continues the level for at most this time. */
  explore(milliseconds: number): Report {
    return this.explorer.explore(milliseconds)
  }

  /** Begins the next level. @returns its number of states */
  advance(): number {
    return this.explorer.advance()
  }

  /** Switches to a larger table of visited states. `moved` maps old indexes to new ones. */
  regrow(table: ArrayBufferLike, moved: Int32Array): void {
    this.explorer.regrow(new VisitedSet(table), moved)
  }

  /** Removes waiting states, for another worker. */
  give(count: number, to: number): StateBatch {
    const packer = this.packers.get(to) ?? new BatchPacker(this.space)
    this.packers.set(to, packer)
    return packer.pack(this.explorer.give(count))
  }

  /** A self-contained copy of the queue of this level (`waiting`) or of the next (`found`), for a checkpoint. */
  copy(which: Queue): StateBatch {
    return new BatchPacker(this.space).pack(this.explorer.copy(which))
  }

  /** Adds states from another worker, whose batches must come in order. */
  receive(batch: StateBatch, from: number): void {
    const unpacker = this.unpackers.get(from) ?? new BatchUnpacker(this.space)
    this.unpackers.set(from, unpacker)
    this.explorer.receive(unpacker.unpack(batch), 'waiting')
  }

  /** Adds states from a copy. */
  restore(batch: StateBatch, which: Queue): void {
    this.explorer.receive(new BatchUnpacker(this.space).unpack(batch), which)
  }

  /** The transitions taken, and the exemptions that the liveness check has needed so far. */
  covered(): CoverageSummary {
    return withWaived(this.space.coverage(), this.explorer.edges.waived)
  }

  /** The edges of the state graph that this worker has logged for the liveness check. */
  edges(): readonly Int32Array[] {
    return this.explorer.edges.words()
  }

  /** Adds the edges of an earlier run. */
  takeEdges(words: readonly Int32Array[]): void {
    for (const chunk of words) this.explorer.edges.append(chunk)
  }

  /** Whether this worker has expanded a state in which the modelled clients have had all their requests served. */
  hasServedAllRequests(): boolean {
    return this.explorer.edges.hasServedAllRequests()
  }

  /**
   * One pass of the liveness check over this worker's edges. It discards the edges that it no longer needs. The
   * coordinator goes through the aims in this order, and repeats the first three until no worker marks a new state:
   * 1. `goal` marks the states where the goal holds, or that have a marked successor.
   * 2. `last try` marks the states that miss the goal only because the model is bounded. For example, the leader of the
   *    last election that the bounds allow gives up. A real ensemble would elect again, so this is no violation.
   * 3. `not asked` marks the states outside the goal's `from`.
   * 4. `standstill` finds dead ends among the remaining states, which are violations, for the counterexample.
   * @param results the marks: one byte for each visited state, shared by all workers
   * @returns the number of newly marked states
   */
  reach(results: Uint8Array, aim: Aim): number {
    return this.explorer.edges.reach(results, aim)
  }
}
