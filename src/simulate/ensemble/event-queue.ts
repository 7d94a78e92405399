/** The scheduler of the discrete-event simulation: a binary heap of callbacks by virtual time. Ties run in the order of insertion. */
interface ScheduledAction {
  readonly time: number
  readonly order: number
  readonly action: () => void
}

/** The `setImmediate` callbacks that are queued at once. Each runs one event, and Node settles promises between them. */
const batchSize = 64

export class EventQueue {
  /** Milliseconds since the simulation's start. */
  now = 0
  /** How many events have happened. */
  happened = 0
  private readonly heap: ScheduledAction[] = []
  private order = 0

  /** Schedules an action `delay` milliseconds from now. */
  after(delay: number, action: () => void): void {
    this.at(this.now + Math.max(0, delay), action)
  }

  /** Schedules an action. `time` must not be in the past. */
  at(time: number, action: () => void): void {
    this.heap.push({ time, order: this.order++, action })
    this.siftUp(this.heap.length - 1)
  }

  /** Runs until a time or until `isOver`. Promises of an event settle before the next one. */
  runUntil(end: number, isOver: () => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      let isDone = false
      const finish = (settle: () => void) => {
        isDone = true
        settle()
      }
      let left = 0
      const next = () => {
        left--
        if (isDone) return
        try {
          if (isOver()) return finish(resolve)
          const first = this.heap[0]
          if (first === undefined || first.time > end) {
            this.now = end
            return finish(resolve)
          }
          this.takeFirst()
          this.now = first.time
          this.happened++
          first.action()
        } catch (error) {
          return finish(() => reject(error as Error))
        }
        if (left === 0) scheduleBatch()
      }
      const scheduleBatch = () => {
        for (left = 0; left < batchSize; left++) setImmediate(next)
      }
      scheduleBatch()
    })
  }

  private takeFirst(): void {
    const { heap } = this
    const last = heap.pop()!
    if (heap.length === 0) return
    heap[0] = last
    this.sink()
  }

  private siftUp(from: number): void {
    const { heap } = this
    const item = heap[from]!
    let at = from
    while (at > 0) {
      const above = (at - 1) >> 1
      if (!isBefore(item, heap[above]!)) break
      heap[at] = heap[above]!
      at = above
    }
    heap[at] = item
  }

  private sink(): void {
    const { heap } = this
    const item = heap[0]!
    let at = 0
    for (;;) {
      const left = 2 * at + 1
      if (left >= heap.length) break
      const right = left + 1
      const below = right < heap.length && isBefore(heap[right]!, heap[left]!) ? right : left
      if (!isBefore(heap[below]!, item)) break
      heap[at] = heap[below]!
      at = below
    }
    heap[at] = item
  }
}

function isBefore(a: ScheduledAction, b: ScheduledAction): boolean {
  return a.time < b.time || (a.time === b.time && a.order < b.order)
}
