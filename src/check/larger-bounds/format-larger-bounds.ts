/** Formats the rows of the model checker's summary about larger bounds: which were searched, their results, and which to try next. */
import { amount, duration } from '../../base/text/format-numbers.js'
import type { ModelRequest } from '../model/counterexample.js'
import { searchRanges } from './search-ranges.js'
import { type Bounds, flagsBeyond } from './raise-bounds.js'
import type {
  LargerBoundsResult,
  BoundsAdvice,
  DifferenceSearch,
  EstimatedBounds,
  ExploredCorner,
} from './reached-bounds.js'

type Rows = readonly (readonly [name: string, value: string])[]

/** Formats the flags with which a user gets to some bounds. */
export type Hint = (bounds: Bounds) => string

const hintFrom =
  (from: Bounds): Hint =>
  (bounds) =>
    flagsBeyond(bounds, from)

/** The rows `excluded` (bounds that were 0 or off) and `next` (bounds to try). `from` has the finished run's bounds. */
export function formatBeyond({ leftOut, next }: BoundsAdvice, from: Bounds, hint = hintFrom(from)): Rows {
  return [
    ...(leftOut.length === 0 ? [] : [['excluded', leftOut.join(', ')] as const]),
    ...(next === null ? [] : [['next', `${hint(next.bounds)}: ${formatEstimate(next)}`] as const]),
  ]
}

const formatEstimate = ({ states, seconds }: EstimatedBounds): string =>
  `about ${amount(Number(states.toPrecision(1)))} states, ${duration(seconds)}`

/** The rows `beyond` (larger bounds without a violation) and `budget` (what the search had to skip). */
export function formatAhead(
  { tried, explored, begun, broken, overBudget }: LargerBoundsResult,
  from: Bounds,
  hint = hintFrom(from),
): Rows {
  if (broken !== null) return []
  const searched = [
    ...(explored.length === 0 ? [] : [`at ${flagsOfAll(explored, from)}`]),
    ...(begun.length === 0 ? [] : [`in the first states at ${flagsOfAll(begun, from)}`]),
  ]
  const nothing =
    searched.length === 0
      ? 'random walks at larger bounds found no violation'
      : `no violation ${searched.join(', ')}${tried.length === 0 && overBudget ? '' : ', nor in random walks at larger bounds'}`
  const beyond: Rows = tried.length + searched.length === 0 ? [] : [['beyond', nothing]]
  if (!overBudget?.states.length) return beyond
  const walks = overBudget.walks.length === 0 ? '' : `, and walks at ${overBudget.walks.length} of these`
  const left = `left out states at ${overBudget.states.map(hint).join('; ')}${walks}. These flags, or --raise-bounds, explore them`
  return [...beyond, ['budget', left]]
}

const flagsOfAll = (all: readonly Bounds[], from: Bounds): string =>
  all.map((bounds) => flagsBeyond(bounds, from)).join('; ')

/** The row `try`, for a user's variant that behaved like the spec: the bounds at which the two differ. */
export function formatDifference(
  { exercise, tried }: DifferenceSearch,
  from: Bounds,
  hint = hintFrom(from),
): string {
  if (exercise === null)
    return tried.length === 0
      ? 'larger bounds of your choice: random walks at the next ones took too long or too much memory'
      : `nothing found: random walks at these bounds show no difference either: ${flagsOfAll(tried, from)}`
  return `${hint(exercise.bounds)}: the variant differs from the spec there`
}

/** The table of corners (bounds that are large in one dimension only). Its columns are the bounds that all corners set. */
export function cornerTable(
  explored: readonly ExploredCorner[],
  { model, bounds: own }: ModelRequest,
): readonly (readonly string[])[] {
  if (explored.length === 0) return []
  const all = searchRanges[model]!.corners!
  const names = Object.keys(all[0]!.bounds).filter((name) => all.every(({ bounds }) => name in bounds))
  const rows = explored.map((corner) => {
    const { bounds } = corner
    const others = flagsBeyond(bounds, {
      ...own,
      ...Object.fromEntries(names.map((name) => [name, bounds[name]!])),
    })
    return [
      ...names.map((name) => `${bounds[name]}`),
      `${formatCorner(corner)}${others && `, with ${others}`}`,
    ]
  })
  return [[...names, 'explored'], ...rows]
}

function formatCorner({ complete, states, walks, guidedSteps, differs, violates }: ExploredCorner): string {
  if (violates !== null) return `violates ${violates}`
  const parts = [
    ...(complete ? ['all states'] : states === 0 ? [] : [`first ${amount(states)} states`]),
    ...(walks === 0 || complete ? [] : [`${amount(walks)} walks`]),
    ...(guidedSteps === 0 || complete ? [] : [`${amount(guidedSteps)} guided steps`]),
  ]
  if (parts.length === 0) return 'nothing: its walks ran out of memory or time'
  return [...parts, ...(differs ? [] : ['no difference'])].join(', ')
}

/** The row `small`: the largest small corners, by their number of servers. */
export function formatSmallCorners({ small }: Pick<LargerBoundsResult, 'small'>, model: string): Rows {
  if (small.length === 0) return []
  const names = Object.keys(searchRanges[model]!.ranges!)
  const lists = [...new Set(small.map(({ servers }) => servers))].map((size) => {
    const ofSize = small.filter(({ servers }) => servers === size)
    return `with ${size} servers ${ofSize.map((bounds) => names.map((name) => bounds[name]).join('/')).join(', ')}`
  })
  return [['small', `all states up to these ${names.join('/')}: ${lists.join('; ')}`]]
}
