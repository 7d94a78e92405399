/** Formats larger bounds: the next ones, the result of each, and the largest. */
import type { CheckResult } from '../engine/check-result.js'
import { amount, duration } from '../../base/text/format-numbers.js'
import type { Look } from '../../base/text/colors.js'
import type { Estimated, Explored } from './bounds-search.js'
import { type Bounds, flagsBeyond } from './raise-bounds.js'
import type { Ahead, Beyond, Difference } from './reached-bounds.js'

type Rows = readonly (readonly [name: string, value: string])[]

/** The rows `excluded` and `next` of a summary. */
export function formatBeyond({ leftOut, next }: Beyond, bounds: Bounds): Rows {
  return [
    ...(leftOut.length === 0 ? [] : [['excluded', leftOut.join(', ')] as const]),
    ...(next === null
      ? []
      : [['next', `${flagsBeyond(next.bounds, bounds)}: ${formatEstimate(next)}`] as const]),
  ]
}

const formatEstimate = ({ states, seconds }: Estimated): string =>
  `about ${amount(Number(states.toPrecision(1)))} states, ${duration(seconds)}`

/** The row `beyond`. */
export function formatAhead({ tried, explored, begun, broken }: Ahead, from: Bounds): Rows {
  if (tried.length + explored.length + begun.length === 0) return []
  if (broken !== null) {
    const { violation, request } = broken
    return [['beyond', `${violation.rule} is violated at ${flagsBeyond(request.bounds, from)}: see below`]]
  }
  const searched = [
    ...(explored.length === 0 ? [] : [`at ${flagsOfAll(explored, from)}`]),
    ...(begun.length === 0 ? [] : [`in the first states at ${flagsOfAll(begun, from)}`]),
  ]
  const nothing =
    searched.length === 0
      ? 'random walks at larger bounds found no violation'
      : `no violation ${searched.join(', ')}, nor in random walks at larger bounds`
  return [['beyond', nothing]]
}

const flagsOfAll = (all: readonly Bounds[], from: Bounds): string =>
  all.map((bounds) => flagsBeyond(bounds, from)).join('; ')

/** The row `try`. */
export function formatDifference({ exercise, tried }: Difference, from: Bounds): string {
  if (exercise === null)
    return tried.length === 0
      ? 'larger bounds of your choice: random walks at the next ones took too long or too much memory'
      : `nothing found: random walks at these bounds show no difference either: ${flagsOfAll(tried, from)}`
  const { bounds, breaks } = exercise
  const broken = breaks === undefined ? '' : `, and violate ${breaks}`
  return `${flagsBeyond(bounds, from)}: random walks there show a difference${broken}`
}

/** The result of `--raise-bounds` at one set of larger bounds. */
export function formatRaisedBounds(
  bounds: Bounds,
  result: CheckResult,
  from: Bounds,
  { paint }: Look,
): string {
  const { verdict, distinct, seconds } = result
  const dyed = verdict === 'holds' ? paint.good(verdict) : paint.old(verdict)
  return `  ${flagsBeyond(bounds, from)}: ${dyed}, ${amount(distinct)} distinct states, ${duration(seconds)}\n`
}

/** The largest bounds that were explored. */
export function formatLargest(largest: readonly Explored[], from: Bounds): string {
  const all = largest.map(({ bounds }) => flagsBeyond(bounds, from) || 'those above')
  return `  largest bounds explored completely: ${all.join('; ')}\n`
}
