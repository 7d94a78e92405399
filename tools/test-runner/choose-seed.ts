/** The one seed of a test run. */
import { randomInt } from 'node:crypto'

/** Seeds stay small enough to type, and tests can derive further 32-bit seeds from them. */
const seedLimit = 1_000_000

/** @param given the variable SEED. Without it the seed is random */
export function chooseSeed(given: string | undefined): number {
  if (given === undefined || given === '') return randomInt(seedLimit)
  if (/^\d{1,6}$/.test(given)) return Number(given)
  console.error(`SEED must be a whole number below ${seedLimit}, found ${JSON.stringify(given)}`)
  return process.exit(2)
}
