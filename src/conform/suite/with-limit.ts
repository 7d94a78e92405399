/** Promise helpers of the conformance suites: timeouts, and success as a boolean. */

/** A promise's value; undefined if it takes longer than the given number of milliseconds. */
export async function withLimit<T>(wanted: Promise<T>, ms: number): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<undefined>((resolve) => (timer = setTimeout(resolve, Math.max(0, ms), undefined)))
  try {
    return await Promise.race([wanted, late])
  } finally {
    clearTimeout(timer)
  }
}

/** A promise's value, which may be undefined. Throws the error of `late` if it takes longer than the given number of milliseconds. */
export async function inTime<T>(wanted: Promise<T>, ms: number, late: () => Error): Promise<T> {
  const boxed = wanted.then((value) => ({ value }))
  const settled = await withLimit(boxed, ms)
  if (settled === undefined) throw late()
  return settled.value
}

/** Whether a promise is fulfilled. */
export const succeeds = (work: Promise<unknown>): Promise<boolean> =>
  work.then(
    () => true,
    () => false,
  )
