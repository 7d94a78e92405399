/** Finds the Essential features that a server lacks. Their cases are skipped and reports list them among the problems. */
import { groupBy } from '../../../base/collections/group-by.js'
import { classOfCase } from '../case-class.js'
import { lackedFeatures, notOffered, type Result } from '../result.js'

export interface MissingFeature {
  readonly feature: string
  readonly text: string
  /** The rule that its cases name most often. */
  readonly rule: string
  /** The Essential cases that need it. */
  readonly results: readonly Result[]
}

export function findMissingFeatures(all: readonly Result[]): readonly MissingFeature[] {
  const essential = all.filter(
    (each) => lackedFeatures(each).length > 0 && classOfCase(each.case, each.suite) === 'Essential',
  )
  return [...new Set(essential.flatMap(lackedFeatures))].map((feature) => {
    const results = essential.filter((each) => lackedFeatures(each).includes(feature))
    const rules = results.flatMap((each) => each.case.rules)
    const [commonest] = [...groupBy(rules, (id) => id).values()].sort((a, b) => b.length - a.length)
    return { feature, text: `${notOffered} ${feature}`, rule: commonest?.[0] ?? '', results }
  })
}
