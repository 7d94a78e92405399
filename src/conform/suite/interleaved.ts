/** Keeps long computations from delaying the suite's pings. Its sessions would expire, and a correct server would be blamed. */
import { setImmediate } from 'node:timers/promises'

/** Lets timers and sockets run after each item. */
export async function* interleaved<T>(items: Iterable<T>): AsyncGenerator<T> {
  for (const item of items) {
    yield item
    await setImmediate()
  }
}
