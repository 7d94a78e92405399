/** Starts a thread of the model checker, which may take as much heap as this one. */
import { getHeapStatistics } from 'node:v8'
import { Worker } from 'node:worker_threads'

export function startThread(workerData: unknown): Worker {
  const maxOldGenerationSizeMb = Math.floor(getHeapStatistics().heap_size_limit / 2 ** 20)
  return new Worker(new URL('./worker-thread.js', import.meta.url), {
    workerData,
    resourceLimits: { maxOldGenerationSizeMb },
  })
}
