/** The one seed of a test run. */
import { randomInt } from 'node:crypto'

/** fast-check and the simulator take seeds of 32 bits. */
const largest = 2 ** 31 - 1

/** @param given the variable SEED. Without it the seed is random, and short enough to type */
export function chooseSeed(given: string | undefined): number {
  if (given === undefined || given === '') return randomInt(1_000_000)
  if (/^\d+$/.test(given) && Number(given) <= largest) return Number(given)
  console.error(`SEED must be a whole number from 0 to ${largest}, found ${JSON.stringify(given)}`)
  return process.exit(2)
}
