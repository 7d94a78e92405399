/** Works through a list, several items at once. */

/** Starts the items in their order. Rejects as soon as `work` does, and starts no other item then. */
export async function severalAtOnce<T>(
  items: Iterable<T>,
  atOnce: number,
  work: (item: T) => Promise<void>,
): Promise<void> {
  const waiting = [...items]
  const worker = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) await work(next)
  }
  try {
    await Promise.all(Array.from({ length: atOnce }, worker))
  } finally {
    waiting.length = 0
  }
}
