/** The output of each block of a scenario, as the spec plays it. */
import { playElection } from '../../../src/check/scenario/run-election.js'
import { playEnsemble } from '../../../src/check/scenario/run-ensemble.js'

export const runElectionScenario = (...args: Parameters<typeof playElection>) =>
  playElection(...args).blocks.map(({ lines }) => lines)

export const runEnsembleScenario = (...args: Parameters<typeof playEnsemble>) =>
  playEnsemble(...args).blocks.map((steps) => steps.flatMap(({ lines }) => lines))
