/** Starts the model checker's extra worker threads lazily, after a number of states. A short run would end before they are ready. */
import type { VisitedSet } from '../engine/visited.js'
import type { PoolWorker } from '../engine/worker.js'

interface StartedWorker {
  readonly worker: PoolWorker
  /** The table of visited states when the worker started. It may have been resized since. */
  readonly table: VisitedSet
}

export class LateWorkers {
  private started: readonly StartedWorker[] | null = null
  private readonly ready: StartedWorker[] = []
  private failure: unknown

  /** @param after distinct states of the run at which the workers start @param start starts them with a table */
  constructor(
    private readonly after: number,
    private readonly start: (table: VisitedSet) => readonly PoolWorker[],
  ) {}

  /** The workers that are ready to join. Throws the error of one that failed. */
  async joining(distinct: number, table: VisitedSet): Promise<readonly PoolWorker[]> {
    if (this.failure !== undefined) throw this.failure
    if (this.started === null) {
      if (distinct < this.after) return []
      this.started = this.start(table).map((worker) => ({ worker, table }))
      for (const each of this.started)
        // `covered` serves as a ping: a worker answers only after it has built its model.
        each.worker.covered().then(
          () => this.ready.push(each),
          (error: unknown) => (this.failure = error),
        )
    }
    const ready = this.ready.splice(0)
    for (const { worker, table: given } of ready)
      // The worker has no states yet, so the map from old to new table indexes is empty.
      if (given !== table) await worker.regrow(table.buffer, new Int32Array(0))
    return ready.map(({ worker }) => worker)
  }

  async end(): Promise<void> {
    await Promise.all((this.started ?? []).map(({ worker }) => worker.end()))
  }
}
