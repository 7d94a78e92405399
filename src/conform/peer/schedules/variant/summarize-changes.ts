/** Sums up for the report which changes of a variant the schedules have observed in the server. */
import type { VariantSummary } from '../../../suite/report/variant-summary.js'
import type { Result } from '../../../suite/result.js'
import { entireChange } from './differences.js'
import type { PeerVariant } from './peer-variant.js'

export function summarizeChanges(
  { variant, changes }: PeerVariant,
  results: readonly Result[],
): VariantSummary {
  const count = (effect: 'visible' | 'batched', name: string) =>
    results.filter((each) => each.changes?.[effect].includes(name)).length
  return {
    id: variant.id,
    title: variant.title,
    changedCases: count('visible', entireChange),
    fixedCases: results.filter((each) => each.changes === undefined && each.outcome !== 'skipped').length,
    notSent: [],
    transitions: changes.map(({ name }) => ({
      name,
      observedIn: count('visible', name),
      dependsOnBatches: count('batched', name) > 0,
    })),
  }
}
