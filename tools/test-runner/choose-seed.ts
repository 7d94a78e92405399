/** The one seed of a test run. */

/** fast-check and the simulator take seeds of 32 bits. */
const maxSeed = 2 ** 31 - 1

/** A newcomer's first run must be the run that the gate has passed. */
const fixedSeed = 1

/** @param given the variable SEED */
export function chooseSeed(given: string | undefined): number {
  if (given === undefined || given === '') return fixedSeed
  if (/^\d+$/.test(given) && Number(given) <= maxSeed) return Number(given)
  console.error(`SEED must be a whole number from 0 to ${maxSeed}, found ${JSON.stringify(given)}`)
  return process.exit(2)
}
