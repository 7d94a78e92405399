/** Applications rely on the Essential features, so a server that lacks one fails, unless `--without` declares that. */
import { classOfCase } from './case-class.js'
import { lackedFeatures, type Result } from './result.js'
import { failedProbe } from './target/failed-probe.js'
import type { Feature } from './target/target.js'

/** One failure for each feature that an Essential case lacks, under the rule that those cases name most often. */
export function findMissingFeatures(
  results: readonly Result[],
  without: readonly Feature[],
): readonly Result[] {
  const essential = results.filter(
    (each) => lackedFeatures(each).length > 0 && classOfCase(each.case) === 'Essential',
  )
  return [...new Set(essential.flatMap(lackedFeatures))]
    .filter((feature) => !without.includes(feature))
    .map((feature) => {
      const rules = essential.flatMap((each) =>
        lackedFeatures(each).includes(feature) ? each.case.rules : [],
      )
      const [commonest] = [...Map.groupBy(rules, (id) => id).values()].sort((a, b) => b.length - a.length)
      const why = `the server does not offer ${feature}`
      const allowed = [`the feature (--without ${feature} accepts that it is missing)`]
      const found = { rule: commonest![0]!, code: 'not-offered', why, cause: why, allowed }
      return failedProbe(`${feature} is offered`, 'try-operations', found, [], feature)
    })
}
