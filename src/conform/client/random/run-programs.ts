/** Property-based testing for `zoospec conform client`: runs random programs until the time is up or one fails, which fast-check shrinks. */
import * as fc from 'fast-check'
import { numbered } from '../../../base/text/format-numbers.js'
import type { RandomOptions } from '../../suite/random-programs.js'
import { choicesOf, type Result } from '../../suite/result.js'
import { runProperty } from '../../suite/run-property.js'
import { waiverOf } from '../../suite/verdict.js'
import type { ClientCase } from '../client-case.js'
import { runClientCase } from '../run-client-case.js'
import { type ClientSuiteOptions, reportedRules, withFindings } from '../run-client-suite.js'
import { runProgram } from './run-one-program.js'
import { programs, type ProgramStep } from './program.js'
import { unsuitable } from '../../suite/skip.js'

const file = 'src/conform/client/random/program.ts'

/** The programs of every run. Their seed is fixed, so that runs can be compared. */
export const defaultPrograms: readonly ClientCase[] = (
  await fc.sample(programs(25), { seed: 1, numRuns: 6 })
).map((steps, at) => ({
  name: `random program ${at + 1}`,
  rules: [],
  file,
  run: (stage) => runProgram(stage, steps),
}))

/** Time limit for shrinking, in milliseconds: a client that hangs takes the whole reply timeout in each attempt. */
const shrinkLimitMs = 120_000

/**
 * Returns the shrunk failing program's result, or else one summary. Concurrent workers use consecutive seeds.
 * @param ofCases the results of the cases: a mistake that they report doesn't end the run if the client still works after it
 */
export async function runClientPrograms(
  options: ClientSuiteOptions,
  { seed, milliseconds, waivers = new Map(), ended }: RandomOptions,
  ofCases: readonly Result[] = [],
): Promise<Result> {
  const began = performance.now()
  const executed: Result[] = []
  const reported = reportedRules(ofCases)
  let end = began + milliseconds
  let failure: { readonly seed: number; readonly result: Result } | undefined
  const run = async (own: number): Promise<void> => {
    const property = fc.property(programs(), async (steps) => {
      // The first worker that fails shrinks its program, and the others stop. `PreconditionFailure(true)` interrupts fast-check.
      const isOver = () => failure !== undefined && failure.seed !== own
      if (isOver() || performance.now() > end) throw new fc.PreconditionFailure(true)
      const result = withFindings(await runClientCase(caseOf(steps, own), options), (rule) =>
        reported.has(rule),
      )
      ended?.(executed.push({ ...result, transcript: [] }))
      if (result.deviation === undefined || waiverOf(result, waivers) || isOver()) return true
      // A shorter program that breaks another rule shows another mistake.
      if (failure === undefined) end = performance.now() + shrinkLimitMs
      else if (failure.result.deviation?.rule !== result.deviation.rule) return true
      failure = { seed: own, result }
      return false
    })
    const { errorInstance } = await runProperty(property, { seed: own, numRuns: 1_000_000_000 })
    if (failure === undefined && errorInstance instanceof Error) throw errorInstance
  }
  await Promise.all(Array.from({ length: options.atOnce }, (_, at) => run(seed + at)))
  if (failure !== undefined) return failure.result
  const passed = executed.filter(({ outcome }) => outcome === 'passed').length
  const broken = executed.filter(({ outcome }) => outcome === 'failed').length
  const waived = broken === 0 ? '' : `, and ${broken} that break waived rules`
  const name = `${numbered(passed, 'random program')} of seed ${seed}${waived}`
  const seconds = (performance.now() - began) / 1000
  const [{ case: each }] = executed as [Result]
  const skip = executed[0]!.skip ?? unsuitable(name)
  const outcome =
    passed > 0 ? { outcome: 'passed' as const } : { outcome: 'skipped' as const, skip, why: skip.text }
  return {
    case: { ...each, name },
    ...outcome,
    transcript: [],
    decided: [],
    choices: choicesOf(executed),
    seconds,
  }
}

const caseOf = (steps: readonly ProgramStep[], seed: number): ClientCase => ({
  name: `a random program of seed ${seed}, ${numbered(steps.length, 'step')}`,
  rules: [],
  file,
  run: (stage) => runProgram(stage, steps),
})
