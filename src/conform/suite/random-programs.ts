/**
 * Runs random programs of several clients as cases. fast-check shortens those that fail, and the result can be pasted into a file of cases.
 */
import fc from 'fast-check'
import { parseRequest } from '../../compare/scenario/scenario-command.js'
import type { Case } from './case.js'
import { parseCases } from './case-file.js'
import { featuresOfRequest } from './target/features-of.js'
import { request } from './random-requests.js'
import type { Result } from './result.js'
import type { Target } from './target/target.js'
import type { Waivers } from './verdict.js'
import type { Visit } from './visit-target.js'

const client = fc.constantFrom('a', 'b', 'c')

/** Other clients' watches affect its result (WATCHER-52), so it can't be predicted during concurrent cases. */
const seesOthers = /^checkWatches/
/** Apache may return MarshallingError instead while any client of the server has a recursive watch. */
const unpredictable = /^(check|remove)Watches [^/]/

/** Programs without requests that the target lacks. */
function programsFor({ missing }: Target): fc.Arbitrary<readonly (readonly string[])[]> {
  const isOffered = (text: string) => !featuresOfRequest(parseRequest(text)).some((each) => missing.has(each))
  const offered = request.filter((text) => !unpredictable.test(text) && isOffered(text))
  const line = ([who, what]: readonly [string, string]) => `${who}: ${what}`
  const asked = fc.tuple(client, offered).map(line)
  const together = fc
    .tuple(
      client,
      offered.filter((text) => !seesOthers.test(text)),
    )
    .map(line)
  /** Lines of a case. */
  const step: fc.Arbitrary<readonly string[]> = fc.oneof(
    { weight: 20, arbitrary: asked.map((line) => [line]) },
    {
      weight: 10,
      arbitrary: fc
        .array(together, { minLength: 2, maxLength: 8 })
        .map((lines) => lines.map((line, at) => (at === 0 ? line : `  ${line}`))),
    },
    { weight: 1, arbitrary: client.map((who) => [`${who}: closeSession`]) },
    { weight: 1, arbitrary: client.map((who) => [`${who}: disconnect`]) },
    { weight: 1, arbitrary: client.map((who) => [`${who}: connect`]) },
    {
      weight: 3,
      arbitrary: fc
        .tuple(client, client, fc.constantFrom('', '', '', ' passwd=wrong'))
        .map(([who, whose, oddity]) => [`${who}: connect session=${whose}${oddity}`]),
    },
  )
  return fc.array(step, { minLength: 3, maxLength: 30 })
}

export interface RandomOptions {
  readonly seed: number
  readonly milliseconds: number
  /** Known deviations of the target don't end the run. */
  readonly waivers?: Waivers
  /** Called with the number of programs so far. */
  readonly ended?: (programs: number) => void
}

/** Plays programs until the time is up or one breaks a rule: the result of the shortest that does, or of all together. */
export async function runRandomPrograms(
  { target, play }: Visit,
  { seed, milliseconds, waivers = new Map(), ended }: RandomOptions,
): Promise<Result> {
  const began = performance.now()
  let programs = 0
  let broken: Result | undefined
  const property = fc.asyncProperty(programsFor(target), async (steps) => {
    const result = await play(caseOf(steps, seed))
    if (result.outcome === 'skipped') throw new Error(`${result.case.name} was not played: ${result.why!}`)
    programs++
    ended?.(programs)
    if (result.deviation === undefined || waivers.has(result.deviation.rule)) return true
    broken = result // the last failure is the shortest
    return false
  })
  const limits = { interruptAfterTimeLimit: milliseconds, markInterruptAsFailure: false }
  const { errorInstance } = await fc.check(property, { seed, numRuns: 1_000_000_000, ...limits })
  if (broken !== undefined) return broken
  if (errorInstance instanceof Error) throw errorInstance
  const name = `${programs} random programs of seed ${seed}`
  const seconds = (performance.now() - began) / 1000
  return { case: { ...caseOf([], seed), name }, outcome: 'kept', transcript: [], decided: [], seconds }
}

function caseOf(steps: readonly (readonly string[])[], seed: number): Case {
  const text = ['# SERVICE-22: a random program', ...steps.flat()].join('\n')
  return { ...parseCases(text, `seed ${seed}`)[0]!, name: `a random program of seed ${seed}` }
}
