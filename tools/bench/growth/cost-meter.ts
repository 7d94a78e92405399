/** Measures what the event loop of this process does. It goes by processor time, so other processes don't disturb it. */
import { existsSync, openSync, readSync } from 'node:fs'
import { getHeapStatistics } from 'node:v8'

export interface Cost {
  readonly ms: number
  /** The longest turn of the event loop. */
  readonly chunkMs: number
  /** The most memory after a turn, beyond that of the beginning. */
  readonly bytes: number
}

/** @returns ends the measurement */
export function startMeter(): () => Cost {
  const memory = usedMemory()
  const began = threadTime()
  let [last, chunkMs, bytes] = [began, 0, 0]
  const sample = (): void => {
    const now = threadTime()
    chunkMs = Math.max(chunkMs, now - last)
    bytes = Math.max(bytes, usedMemory() - memory)
    last = now
    // Without a reference it runs after each turn, and causes none.
    next = setImmediate(sample).unref()
  }
  let next = setImmediate(sample).unref()
  return () => {
    clearImmediate(next)
    sample()
    clearImmediate(next)
    return { ms: last - began, chunkMs, bytes }
  }
}

function usedMemory(): number {
  const { used_heap_size: heap, external_memory: buffers } = getHeapStatistics()
  return heap + buffers
}

const statistics = '/proc/thread-self/schedstat'
const file = existsSync(statistics) ? openSync(statistics, 'r') : undefined
const line = Buffer.alloc(128)

/** Milliseconds. Outside of Linux, the threads of the compiler and the garbage collector count too. */
function threadTime(): number {
  // This call also brings the thread's statistics up to date.
  const { user, system } = process.cpuUsage()
  if (file === undefined) return (user + system) / 1000
  return parseInt(line.toString('latin1', 0, readSync(file, line, 0, line.length, 0)), 10) / 1e6
}
