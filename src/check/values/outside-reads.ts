/**
 * Notices when a user's function reads a clock or a source of randomness. Repeating the function can't show that reliably, because a
 * rare outcome is missed, and the verdict would then be about one lucky run. `io/watch-globals.ts` reports the reads.
 */

let read: string | undefined

export function noteOutsideRead(source: string): void {
  read = source
}

/** Calls a function, and throws the error that `refuse` makes if the function has read something other than its arguments. */
export function withoutOutsideReads<Result>(call: () => Result, refuse: (source: string) => Error): Result {
  read = undefined
  const result = call()
  if (read !== undefined) throw refuse(read)
  return result
}
