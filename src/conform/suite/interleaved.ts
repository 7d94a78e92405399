/** Yields to the event loop during long computations. Otherwise the suite's pings would be late, and a correct server would expire its sessions. */
import { setImmediate } from 'node:timers/promises'

/** Lets timers and sockets run after each item. */
export async function* interleaved<T>(items: Iterable<T>): AsyncGenerator<T> {
  for (const item of items) {
    yield item
    await setImmediate()
  }
}
