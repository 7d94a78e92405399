/** Generates the lines of a waiver file (a list of expected failures), which the terminal and HTML reports offer for copying. */
import { hasRace } from './case.js'
import { reportedRule } from './oracle/clauses.js'
import { type Result, titleOf } from './result.js'

/** One line of a waiver file for each way of failing. It names a case only if no other fails in that way. */
export function suggestWaivers(failures: readonly Result[]): readonly string[] {
  const coded = failures.filter(({ deviation }) => deviation?.code !== undefined)
  return [...Map.groupBy(coded, (each) => `${reportedRule(each)} ${each.deviation!.code!}`).values()].map(
    (alike) => {
      const { case: of, deviation } = alike[0]!
      const isOne =
        of.isGenerated !== true && !hasRace(of) && alike.every((each) => each.case.name === of.name)
      const place = isOne ? ` in "${titleOf(of.name)}"` : ''
      return `${reportedRule(alike[0]!)}${place} as "${deviation!.code!}": REASON`
    },
  )
}
