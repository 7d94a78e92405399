/** Measures memory and throughput for the model checker, so that a run can stop before it runs out of memory. */
import { totalmem } from 'node:os'
import { getHeapStatistics } from 'node:v8'
import type { Thread } from '../engine/explorer.js'

/** The part of a thread's heap at which a run stops, before it crashes. */
const heapFullness = 0.9
/** The part of the machine's memory that a run uses by default. */
const machineShare = 0.85

let asked = 0
let full = false

/** Whether this thread's heap is nearly full. Checked once in several calls, since it takes some microseconds. */
function heapIsFull(): boolean {
  if (++asked % 64 !== 0) return full
  const { used_heap_size, heap_size_limit } = getHeapStatistics()
  full = used_heap_size > heap_size_limit * heapFullness
  return full
}

export const thisThread: Thread = { heapIsFull, now: () => performance.now() }

/** The memory of the process in bytes. */
export function memoryTaken(): number {
  return process.memoryUsage.rss()
}

/** The default memory limit of a run in bytes. */
export function memoryLimitOfMachine(): number {
  const constrained = process.constrainedMemory()
  const total = totalmem()
  return machineShare * (constrained > 0 && constrained < total ? constrained : total)
}

/** @returns a function from a count to its growth per second since the last call */
export function rateMeter(): (count: number) => number {
  let before = { at: performance.now(), count: 0 }
  return (count) => {
    const at = performance.now()
    const rate = ((count - before.count) / (at - before.at)) * 1000
    before = { at, count }
    return rate
  }
}
