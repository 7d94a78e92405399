/** Plays random programs on a client until the time is up or one fails. fast-check shortens that one. */
import fc from 'fast-check'
import { numbered } from '../../../base/text/format-numbers.js'
import type { RandomOptions } from '../../suite/random-programs.js'
import { choicesOf, type Result } from '../../suite/result.js'
import { waiverOf } from '../../suite/verdict.js'
import type { ClientCase } from '../client-case.js'
import { type ClientSuiteOptions, playClientCase } from '../run-client-suite.js'
import { playProgram } from './play-program.js'
import { programs, type Step } from './program.js'

/** Milliseconds for shortening a program: a client that hangs takes all the patience each time. */
const shortening = 120_000

/** The result of the shortest program that fails, or of all together. Each of the concurrent runs has the next seed. */
export async function runClientPrograms(
  options: ClientSuiteOptions,
  { seed, milliseconds, waivers = new Map(), ended }: RandomOptions,
): Promise<Result> {
  const began = performance.now()
  const played: Result[] = []
  let end = began + milliseconds
  let failure: { readonly seed: number; readonly result: Result } | undefined
  const run = async (own: number): Promise<void> => {
    const property = fc.asyncProperty(programs, async (steps) => {
      const isOver = () => failure !== undefined && failure.seed !== own
      if (isOver() || performance.now() > end) throw new fc.PreconditionFailure(true)
      const result = await playClientCase(caseOf(steps, own), options)
      if (result.outcome === 'skipped') throw new Error(`${result.case.name} was not played: ${result.why}`)
      ended?.(played.push({ ...result, transcript: [] }))
      if (result.deviation === undefined || waiverOf(result, waivers) || isOver()) return true
      // A shorter program that breaks another rule shows another mistake.
      if (failure === undefined) end = performance.now() + shortening
      else if (failure.result.deviation?.rule !== result.deviation.rule) return true
      failure = { seed: own, result }
      return false
    })
    const { errorInstance } = await fc.check(property, { seed: own, numRuns: 1_000_000_000 })
    if (failure === undefined && errorInstance instanceof Error) throw errorInstance
  }
  await Promise.all(Array.from({ length: options.atOnce }, (_, at) => run(seed + at)))
  if (failure !== undefined) return failure.result
  const passed = played.filter(({ outcome }) => outcome === 'kept').length
  const waived = passed === played.length ? '' : `, and ${played.length - passed} that break waived rules`
  const name = `${numbered(passed, 'random program')} of seed ${seed}${waived}`
  const seconds = (performance.now() - began) / 1000
  const [{ case: each }] = played as [Result]
  const outcome = passed > 0 ? { outcome: 'kept' as const } : { outcome: 'skipped' as const, why: name }
  return {
    case: { ...each, name },
    ...outcome,
    transcript: [],
    decided: [],
    choices: choicesOf(played),
    seconds,
  }
}

const caseOf = (steps: readonly Step[], seed: number): ClientCase => ({
  name: `a random program of seed ${seed}, ${numbered(steps.length, 'step')}`,
  rules: [],
  file: 'src/conform/client/random/program.ts',
  play: (stage) => playProgram(stage, steps),
})
