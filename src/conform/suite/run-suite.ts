/** Runs cases on a target, many at once. */
import type { Case } from './case.js'
import { interrupted, type Result, skipped } from './result.js'
import { needsTargetAlone } from './cases-on-target.js'
import { severalAtOnce } from './played-cases.js'
import type { Address, Target } from './target/target.js'
import type { VisitOptions } from './visit-options.js'
import { Interrupted, visitTarget } from './visit-target.js'

export interface SuiteOptions extends VisitOptions {
  /** Number of cases at the same time. Each has up to three connections, and servers allow 60 from one address. */
  readonly atOnce?: number
  /** Called after each case. */
  readonly ended?: (result: Result) => void
}

/** The suite's results, in the order of its cases. */
export interface SuiteRun {
  readonly target: Target
  /** Operations that fail when tried alone; cases that need them are skipped. */
  readonly faults: readonly Result[]
  readonly results: readonly Result[]
}

/** Throws `UnusableTarget` if there is no server, and `Interrupted` with the results so far. */
export async function runSuite(
  addresses: Address | readonly Address[],
  cases: readonly Case[],
  { atOnce = 12, ended, ...options }: SuiteOptions = {},
): Promise<SuiteRun> {
  const results: Result[] = []
  let known: readonly Result[] = []
  try {
    return await visitTarget(addresses, { ...options, cases }, async ({ target, faults, play }) => {
      known = faults
      for (const each of faults) ended?.(each)
      const all = [...cases.entries()]
      const alone = all.filter(([, each]) => needsTargetAlone(each, options))
      const together = all.filter((each) => !alone.includes(each))
      const width = Math.min(atOnce, fitting(target), together.length)
      const again: typeof all = []
      const playOne = async (entry: [number, Case], isAlone: boolean): Promise<void> => {
        const result = await play(entry[1], isAlone)
        if (options.signal?.aborted === true) return
        if (result.countsZxids === true && !isAlone) return void again.push(entry)
        results[entry[0]] = result
        ended?.(result)
      }
      await severalAtOnce(together, width, (entry) => playOne(entry, width === 1))
      await severalAtOnce([...again, ...alone], 1, (entry) => playOne(entry, true))
      return { target, faults, results }
    })
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error
    const played = cases.map((each, at) => results[at] ?? skipped(each, interrupted))
    throw new Interrupted(error.message, [...known, ...played])
  }
}

/** How many cases a target has connections for: each may have three, and one that has just ended may still count. */
const fitting = ({ connections }: Target): number => Math.max(1, Math.floor(connections / 4))
