/** Finds the known bugs that change the same transitions as a variant. A new bug there probably needs similar bounds. */
import type { Variant } from '../../../spec/variants/variant.js'
import { Coverage, type CoverageSummary } from '../coverage/coverage.js'
import type { Bounds } from '../larger-bounds/raise-bounds.js'
import { defaultBounds } from '../models/ensemble-bounds.js'
import { machinesOf } from '../models/ensemble-model.js'
import * as knownBugs from './known-bugs.js'

const ensembleMachines = ['server', 'leader', 'follower']

/** The bounds at which the model `ensemble` finds these bugs. The most similar bug comes first, and then the cheapest. */
export function findBoundsOfRelatedBugs(covered: CoverageSummary): readonly Bounds[] {
  const changed = new Set(listChanged(covered))
  return Object.values<Variant>(knownBugs)
    .filter((bug) => isOfEnsemble(bug) && ensembleMachines.some((id) => id in bug.machines))
    .map((bug) => ({
      bounds: boundsOf(bug),
      similarity: compare(changed, new Set(listChanged(coverageOf(bug)))),
    }))
    .filter(({ similarity }) => similarity > 0)
    .sort((a, b) => b.similarity - a.similarity || estimateCost(a.bounds) - estimateCost(b.bounds))
    .map(({ bounds }) => bounds)
}

/** The Jaccard index: 0 for disjoint sets, and 1 for equal ones. */
const compare = (one: ReadonlySet<string>, other: ReadonlySet<string>): number =>
  [...one].filter((each) => other.has(each)).length / new Set([...one, ...other]).size

/** A further election adds fewer states than a further write, and a further crash adds the most. */
const estimateCost = ({ epochs, transactions, crashes }: Bounds): number =>
  2 * Number(epochs) + 3 * Number(transactions) + 4 * Number(crashes)

const boundsOf = ({ bounds }: Variant): Bounds => ({
  servers: defaultBounds.servers,
  ...Object.fromEntries(Object.entries(bounds).filter(([name]) => name !== 'model')),
})

const isOfEnsemble = ({ bounds }: Variant): boolean =>
  Object.entries(bounds).every(([name, value]) => name in defaultBounds || value === 'ensemble')

function coverageOf(bug: Variant): CoverageSummary {
  const coverage = new Coverage()
  machinesOf(bug, coverage)
  return coverage.covered()
}

const listChanged = ({ transitions }: CoverageSummary): readonly string[] =>
  transitions.flatMap(({ change, machine, source, event }) => (change ? `${machine} ${source} ${event}` : []))
