/** The runner that the peer and client suites share. Their cases are async functions ("scripts"), which it runs with bounded concurrency. */
import type { Case } from './case.js'
import { DeviationError, deviationOf } from './oracle/deviation.js'
import { type Result, skipped } from './result.js'
import { notReached, type Skip, unsuitable } from './skip.js'

export interface ScriptedCase {
  /** Unique, for example `ELECTION-40: a better vote replaces the proposal`. */
  readonly name: string
  readonly rules: readonly string[]
  /** The file, from the project's root. */
  readonly file: string
}

export interface RunOptions {
  /** Number of cases at the same time. */
  readonly atOnce: number
  /** Called after each case. */
  readonly ended?: (result: Result) => void
}

/** The case can't be run on this target. The message is the reason. */
export class SkippedCase extends Error {
  override readonly name = 'SkippedCase'
  readonly skip: Skip

  constructor(reason: string | Skip) {
    super(typeof reason === 'string' ? reason : reason.text)
    this.skip = typeof reason === 'string' ? unsuitable(reason) : reason
  }
}

/** A name begins with the case's rules. */
export const rulesOf = (name: string): readonly string[] => name.slice(0, name.indexOf(': ')).split(', ')

/** Results in the order of the cases. If a deviation has a cause, no other case is run. Rejects as soon as `run` does. */
export async function runScriptedCases<Each extends ScriptedCase>(
  cases: readonly Each[],
  { atOnce, ended }: RunOptions,
  run: (each: Each) => Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = []
  /** The fatal failure after which the remaining cases are skipped. */
  let cause: string | undefined
  await severalAtOnce(cases.entries(), atOnce, async ([at, each]) => {
    const result = cause === undefined ? await run(each) : skipped(headingOf(each), notReached(cause))
    cause ??= result.deviation?.cause
    results[at] = result
    ended?.(result)
  })
  return results
}

/**
 * The result of a case.
 * @param run throws `DeviationError` if the target violates a rule
 * @param noted what the case leaves besides its outcome; filled while it is run
 */
export async function resultOf(
  each: ScriptedCase,
  run: () => Promise<void>,
  noted: Pick<Result, 'transcript' | 'choices'>,
): Promise<Result> {
  const began = performance.now()
  const resultWith = (outcome: Partial<Result> & Pick<Result, 'outcome'>): Result => ({
    case: headingOf(each),
    ...noted,
    decided: each.rules,
    seconds: (performance.now() - began) / 1000,
    ...outcome,
  })
  try {
    await run()
    return resultWith({ outcome: 'passed' })
  } catch (error) {
    if (error instanceof SkippedCase) return skipped(headingOf(each), error.skip)
    if (!(error instanceof DeviationError)) throw error
    return resultWith({ outcome: 'failed', deviation: deviationOf(error, undefined) })
  }
}

/** A case as the reports know it. */
export function headingOf({ name, rules, file }: ScriptedCase): Case {
  return { kind: 'steps', name, rules, file, source: undefined, destructive: undefined, steps: [] }
}

/** A pool of `atOnce` workers, which start the items in order. Rejects as soon as `work` does, and then starts no other item. */
export async function severalAtOnce<T>(
  items: Iterable<T>,
  atOnce: number,
  work: (item: T) => Promise<void>,
): Promise<void> {
  const waiting = [...items]
  const worker = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) await work(next)
  }
  try {
    await Promise.all(Array.from({ length: atOnce }, worker))
  } finally {
    waiting.length = 0
  }
}
