/**
 * This process as Prometheus' Java client describes a JVM, because dashboards ask for those names: V8's heap is the heap, and its spaces are
 * the pools.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { constants, type PerformanceEntry, PerformanceObserver } from 'node:perf_hooks'
import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8'
import { type Family, gauge, type Sample } from '../../metrics/family.js'
import { KeyedValues } from '../../metrics/metric-group.js'
import { Summary } from '../../metrics/summary.js'
import { processInfo } from '../process-info.js'
import { timeOfDay } from '../../../base/io/real-time.js'

const startedAt = timeOfDay() / 1000 - process.uptime()

interface Collection extends PerformanceEntry {
  readonly detail: { readonly kind: number }
}

const collections: Readonly<Record<number, string>> = {
  [constants.NODE_PERFORMANCE_GC_MINOR]: 'minor',
  [constants.NODE_PERFORMANCE_GC_MAJOR]: 'major',
  [constants.NODE_PERFORMANCE_GC_INCREMENTAL]: 'incremental',
  [constants.NODE_PERFORMANCE_GC_WEAKCB]: 'weak callbacks',
}

/** Linux' states of a thread, in Java's words. */
const threadStates: Readonly<Record<string, string>> = { R: 'RUNNABLE', D: 'BLOCKED' }

export class ProcessMetrics {
  private readonly gc = new KeyedValues(() => new Summary())
  private readonly observer = new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) {
      const { kind } = (entry as Collection).detail
      this.gc.of(collections[kind] ?? String(kind)).add(entry.duration / 1000)
    }
  })

  constructor() {
    for (const kind of ['minor', 'major']) this.gc.of(kind)
    this.observer.observe({ entryTypes: ['gc'] })
  }

  close(): void {
    this.observer.disconnect()
  }

  families(): readonly Family[] {
    return [...this.memory(), ...this.system(), ...threads(), this.collections()]
  }

  private memory(): readonly Family[] {
    const heap = getHeapStatistics()
    const outside = heap.external_memory + heap.malloced_memory
    const areas = (inHeap: number, others: number) => [
      { labels: { area: 'heap' }, value: inHeap },
      { labels: { area: 'nonheap' }, value: others },
    ]
    const spaces = getHeapSpaceStatistics()
    const pools = (sizeOf: (space: (typeof spaces)[number]) => number) =>
      spaces.map((space) => ({ labels: { pool: space.space_name }, value: sizeOf(space) }))
    return [
      many('jvm_memory_bytes_used', 'Memory in use', areas(heap.used_heap_size, outside)),
      many(
        'jvm_memory_bytes_committed',
        'Memory taken from the system',
        areas(heap.total_heap_size, outside),
      ),
      many('jvm_memory_bytes_max', 'The limit of memory; -1 for none', areas(heap.heap_size_limit, -1)),
      many(
        'jvm_memory_pool_bytes_used',
        'Memory in use',
        pools((space) => space.space_used_size),
      ),
      many(
        'jvm_memory_pool_bytes_committed',
        'Memory taken from the system',
        pools((space) => space.space_size),
      ),
    ]
  }

  private system(): readonly Family[] {
    const { open, max } = processInfo.fileDescriptors()
    const { user, system } = process.cpuUsage()
    const labels = { version: process.version, vendor: 'Node.js', runtime: `V8 ${process.versions.v8}` }
    return [
      {
        name: 'process_cpu_seconds_total',
        type: 'counter',
        help: 'CPU time',
        samples: [{ labels: {}, value: (user + system) / 1e6 }],
      },
      gauge('process_start_time_seconds', startedAt, 'Start, in seconds since 1970'),
      gauge('process_open_fds', open, 'Open files and connections'),
      gauge('process_max_fds', max, 'Files and connections that may be open'),
      gauge('process_resident_memory_bytes', process.memoryUsage.rss(), 'Memory in RAM'),
      gauge('process_virtual_memory_bytes', virtualMemory(), 'Address space'),
      many('jvm_info', 'The runtime', [{ labels, value: 1 }]),
    ]
  }

  private collections(): Family {
    const samples = [...this.gc.entries()].map(([gc, value]) => ({ labels: { gc }, value }))
    return {
      name: 'jvm_gc_collection_seconds',
      type: 'summary',
      help: 'Time of garbage collections',
      samples,
      detail: 'none',
    }
  }
}

function many(name: string, help: string, samples: readonly Sample<number>[]): Family {
  return { name, type: 'gauge', help, samples }
}

function threads(): readonly Family[] {
  const states = { RUNNABLE: 0, WAITING: 0, BLOCKED: 0 } as Record<string, number>
  const ids = taskIds()
  for (const id of ids) states[threadStates[stateOf(id)] ?? 'WAITING']!++
  const samples = Object.entries(states).map(([state, value]) => ({ labels: { state }, value }))
  return [
    gauge('jvm_threads_current', ids.length, 'Threads'),
    many('jvm_threads_state', 'Threads by state', samples),
  ]
}

/** None where the system has no `/proc`. */
function taskIds(): readonly string[] {
  try {
    return readdirSync('/proc/self/task')
  } catch {
    return []
  }
}

/** The letter after the name, which may have parentheses itself. */
function stateOf(task: string): string {
  try {
    const text = readFileSync(`/proc/self/task/${task}/stat`, 'latin1')
    return text.charAt(text.lastIndexOf(')') + 2)
  } catch {
    return '' // it has ended
  }
}

/** In bytes; -1 where the system doesn't report it. */
function virtualMemory(): number {
  try {
    const [, kilobytes] = /^VmSize:\s+(\d+) kB$/m.exec(readFileSync('/proc/self/status', 'latin1')) ?? []
    return kilobytes === undefined ? -1 : Number(kilobytes) * 1024
  } catch {
    return -1
  }
}
