/** Counters and flags that the model checker's threads share. */

/** Memory that all threads see. */
export interface SharedCounters {
  /** The stop flag: not 0 if every thread must stop. */
  readonly stop: Int32Array
  /** Not 0 if a thread has no states left to expand. Threads with many states then pause, so that these are redistributed. */
  readonly needsWork: Int32Array
  /** Counters, at {@link counterAt}. Each has one writer. */
  readonly counts: Float64Array
  /**
   * For each thread, at `counterAt(thread, 0)`: the table index of the state that it expands, or {@link idle}.
   * `stuck-threads.ts` reads it to detect a function of the model that never returns.
   */
  readonly expanding: Int32Array
}

/** The value for a thread that expands nothing. */
export const idle = -1

/** Each thread has two counters. Random walks use the second for the number of walks. */
export const generatedStates = 0
export const distinctStates = 1
export type Counter = typeof generatedStates | typeof distinctStates

/** Counters of different threads lie apart, so that no two processors fight for a cache line. */
const stride = 16

/** Memory for several threads. In a browser page without it, there is only one thread. */
export const sharedMemory = (bytes: number): ArrayBufferLike =>
  typeof SharedArrayBuffer === 'undefined' ? new ArrayBuffer(bytes) : new SharedArrayBuffer(bytes)

export const isShared = (buffer: ArrayBufferLike): boolean =>
  typeof SharedArrayBuffer !== 'undefined' && buffer instanceof SharedArrayBuffer

/** Allocates the counters and flags of a run. */
export function makeSharedCounters(threads: number): SharedCounters {
  return {
    stop: new Int32Array(sharedMemory(4)),
    needsWork: new Int32Array(sharedMemory(4)),
    counts: new Float64Array(sharedMemory(8 * stride * threads)),
    expanding: new Int32Array(sharedMemory(4 * stride * threads)).fill(idle),
  }
}

/** The index of a thread's counter. */
export function counterAt(thread: number, counter: Counter): number {
  return thread * stride + counter
}

/** The sum of a counter over all threads. */
export function total({ counts }: SharedCounters, counter: Counter): number {
  let sum = 0
  for (let at: number = counter; at < counts.length; at += stride) sum += counts[at]!
  return sum
}

/** The number of threads that share the counters. */
export function threads({ counts }: SharedCounters): number {
  return counts.length / stride
}

/** Tells all threads to stop. */
export function stopAll({ stop }: SharedCounters): void {
  Atomics.store(stop, 0, 1)
}
