/** Load balancing for the model checker's search: moves unexpanded states from workers with long queues to those with short ones. */
import type { PoolWorker } from './worker.js'

/** A transfer pays only if a queue exceeds the mean by this many states, and by this fraction of the mean. */
const minSurplus = 500
const minSurplusRatio = 0.02

/** States that change their worker. */
interface Transfer {
  readonly from: number
  readonly to: number
  readonly count: number
}

/** Evens out the queues, whose lengths are `sizes`. Returns the workers that have states afterwards. */
export async function balanceWorkers(
  workers: readonly PoolWorker[],
  sizes: readonly number[],
): Promise<PoolWorker[]> {
  const after = [...sizes]
  for (const { from, to, count } of planTransfers(sizes)) {
    const batch = await workers[from]!.give(count, to)
    await workers[to]!.receive(batch, from)
    after[from]! -= count
    after[to]! += count
  }
  return workers.filter((_, at) => after[at]! > 0)
}

/** The transfers that make sizes about equal: each from one above the mean to one below. */
export function planTransfers(sizes: readonly number[]): Transfer[] {
  const mean = sizes.reduce((sum, size) => sum + size, 0) / sizes.length
  const surplus = sizes.map((size) => Math.round(size - mean))
  const threshold = Math.max(minSurplus, mean * minSurplusRatio)
  if (Math.max(...surplus) < threshold) return []
  const found: Transfer[] = []
  for (;;) {
    const from = surplus.indexOf(Math.max(...surplus))
    const to = surplus.indexOf(Math.min(...surplus))
    const count = Math.min(surplus[from]!, -surplus[to]!)
    if (count <= 0) return found
    found.push({ from, to, count })
    surplus[from]! -= count
    surplus[to]! += count
  }
}
