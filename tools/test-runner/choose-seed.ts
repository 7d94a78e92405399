/** The one seed of a test run, and the number that chooses its samples of long lists. */
import { hashTree } from './tree-hash.js'

/** fast-check and the simulator take seeds of 32 bits. */
const maxSeed = 2 ** 31 - 1

/** A newcomer's first run must be the run that the gate has passed. */
const fixedSeed = 1

/** @param given the variable SEED */
export const chooseSeed = (given: string | undefined): number => parseVariable('SEED', given) ?? fixedSeed

/**
 * Each commit has a sample of its own, which stays while its files are edited.
 * @param given the variable SAMPLE
 */
export const chooseSample = (given: string | undefined): number =>
  parseVariable('SAMPLE', given) ?? Number.parseInt(hashTree().slice(0, 5), 16)

function parseVariable(name: string, given: string | undefined): number | undefined {
  if (given === undefined || given === '') return undefined
  if (/^\d+$/.test(given) && Number(given) <= maxSeed) return Number(given)
  console.error(`${name} must be a whole number from 0 to ${maxSeed}, found ${JSON.stringify(given)}`)
  return process.exit(2)
}
