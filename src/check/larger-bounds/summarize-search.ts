/** Sums up a model's search at larger bounds for the report, and advises on the bounds to check next. */
import { usualDepth } from '../engine/walker.js'
import type { ModelSearch } from './model-search.js'
import { type CompleteRun, findLargest, isBroken, type ProbeResult } from './probe.js'
import { type Bounds, boundsAbove, isIncluded, keyOfBounds, leftOut } from './raise-bounds.js'
import type { BoundsAdvice, ExploredCorner, LargerBounds, LargerBoundsResult } from './reached-bounds.js'
import { growthOf } from './state-growth.js'

/** @param isFinished whether corners that no probe has reached are listed too */
export function summarize(search: ModelSearch, isFinished: boolean): LargerBoundsResult {
  const { outcomes, searchRanges, run, next } = search
  const { waived } = search.covered
  const isProbed = (bounds: Bounds) => search.outcomesAt(bounds).length > 0
  // The ranges with a further feature count as bounds near the variant's own.
  const inRange = ['servers', ...Object.keys(searchRanges.ranges ?? {})]
  const isSmall = ({ method, bounds }: ProbeResult) =>
    method === 'range' &&
    Object.keys(bounds).every((name) => inRange.includes(name) || bounds[name] === run.request.bounds[name])
  const near = outcomes.filter((each) => each.walks === 0 && !isSmall(each) && !search.isCorner(each.bounds))
  const open = next.filter((bounds) => !search.isExplored(bounds))
  const overBudget = {
    states: open,
    walks: open.filter((bounds) => search.outcomesAt(bounds).some(({ isCut }) => isCut)),
  }
  return {
    tried: search.walkSteps === 0 ? [] : search.everywhere.filter(isProbed),
    ranked: search.rankNext(),
    explored: findLargest(near),
    begun: near.flatMap((each) =>
      each.complete || each.broken || each.method === 'range' ? [] : [each.bounds],
    ),
    corners: search
      .rankCorners()
      .filter(({ bounds }) => isFinished || isProbed(bounds))
      .map(({ bounds }) => summarizeCorner(search, bounds)),
    small: findLargest(outcomes.filter(isSmall)),
    ...(search.walkSteps < Infinity && { overBudget }),
    ...(waived && { waived }),
    broken: null,
  }
}

function summarizeCorner(search: ModelSearch, bounds: Bounds): ExploredCorner {
  const outcomes = search.outcomesAt(bounds)
  const maxOf = (count: (outcome: ProbeResult) => number) => Math.max(0, ...outcomes.map(count))
  return {
    bounds,
    complete: search.isExplored(bounds),
    states: maxOf(({ states }) => states),
    walks: maxOf(({ walks, guided }) => (guided ? 0 : walks)),
    guidedSteps: maxOf(({ walks, guided }) => (guided ? walks * usualDepth : 0)),
    differs: outcomes.some(({ covered }) => covered.exercised),
    violates: outcomes.find(isBroken)?.broken?.violation.rule ?? null,
  }
}

/** What a complete run didn't cover, and the next bounds that can tell more: the most useful, or else the cheapest. */
export function adviseOnBounds(
  { request, model, result }: CompleteRun,
  { ahead, exercise }: LargerBounds = {},
): BoundsAdvice {
  const { ranked = [], explored = [], small = [] } = ahead ?? {}
  const canHelp = (bounds: Bounds): boolean =>
    result.verdict === 'not exercised'
      ? Boolean(exercise && isIncluded(exercise.bounds, bounds))
      : ![...explored, ...small].some((complete) => isIncluded(bounds, complete))
  // A short run measures a lower rate, because of its start. Each step of `service` runs the entire service.
  const rate = Math.max(model.name === 'service' ? 1000 : 30_000, result.distinct / result.seconds)
  const rankOf = (bounds: Bounds) => ranked.findIndex((each) => keyOfBounds(each) === keyOfBounds(bounds))
  const [next = null] = boundsAbove(request.bounds, model)
    .filter(({ bounds }) => canHelp(bounds))
    .map((larger) => ({ ...larger, states: result.distinct * growthOf(model.name, larger.raised) }))
    .map((larger) => ({ ...larger, seconds: larger.states / rate }))
    .sort((a, b) => rankOf(a.bounds) - rankOf(b.bounds) || a.states - b.states)
  return { leftOut: leftOut(request.bounds, model), next }
}
