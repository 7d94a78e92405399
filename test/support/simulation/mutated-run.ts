/** Runs a schedule under the proof, on servers that have a mutant of `tools/mutants`. */
import type { Schedule } from '../../../src/simulate/ensemble/fault.js'
import type { RunOptions, RunResult, runSchedule } from '../../../src/simulate/ensemble/run-schedule.js'
import { importMutated } from '../../../tools/mutants/import-mutated.js'
import { mutants } from '../../../tools/mutants/list/index.js'

export async function runWith(mistake: string, schedule: Schedule, options?: RunOptions): Promise<RunResult> {
  const mutant = mutants.find(({ id }) => id === mistake)!
  const broken = await importMutated('dist/src/simulate/ensemble/run-schedule.js', mutant)
  return (broken as { runSchedule: typeof runSchedule }).runSchedule(schedule, {
    followsProof: true,
    ...options,
  })
}
