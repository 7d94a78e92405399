/** Yields to the event loop during long computations. Otherwise the suite's pings would be late, and a correct server would expire its sessions. */
import { setImmediate } from 'node:timers/promises'

/** In milliseconds. A hundred concurrent cases can each take one in the same turn of the event loop. */
const timeSlice = 5

/** Lets timers and sockets run between two items, whenever the caller has used up a time slice. */
export async function* interleaved<T>(items: Iterable<T>): AsyncGenerator<T> {
  let began = performance.now()
  for (const item of items) {
    if (performance.now() - began >= timeSlice) {
      await setImmediate()
      began = performance.now()
    }
    yield item
  }
}
