/** Loaded by ava before each test file: every property of fast-check draws its cases from the run's seed. */
import * as fc from 'fast-check'
import { seed } from './runs.js'

// A mutant is found by its first counterexample, and nobody reads a shrunk one.
const isMutantRun = process.env['ZOOSPEC_MUTANT'] !== undefined

fc.configureGlobal({ seed, endOnFailure: isMutantRun })

// ava doesn't print an error's cause.
fc.installGlobalPlugin(fc.defaultReporter({ includeErrorInReport: true }))
