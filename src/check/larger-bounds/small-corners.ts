/**
 * The small corners: for two and three servers, every combination of epochs, writes and crashes that has at most `smallStates`
 * states. The checker explores them completely. A variant's own runs decide which combinations fit, since its features and a mix of
 * versions multiply the states.
 */
import type { ModelOption } from '../model/model-options.js'
import { type Bounds, isIncluded } from './raise-bounds.js'

export const smallStates = 100_000

type Range = readonly [from: number, to: number]

/**
 * The bounds that are combined. They need an upper end, because a further crash of an idle server adds only a few states.
 * A run with more of the first bound includes those with less.
 */
export const smallRanges: Readonly<Record<string, Readonly<Record<string, Range>>>> = {
  ensemble: { epochs: [1, 4], transactions: [0, 9], crashes: [0, 4] },
  broadcast: { transactions: [0, 5], committed: [0, 6], uncommitted: [0, 5] },
  election: { rounds: [1, 4], epochs: [0, 3], crashes: [0, 3] },
  composed: { rounds: [1, 5], transactions: [0, 9], crashes: [0, 4] },
  answers: { epochs: [0, 4], requests: [1, 6], crashes: [0, 4] },
  reconfiguration: { epochs: [0, 4], transactions: [0, 9], crashes: [0, 4] },
  restoration: { epochs: [1, 4], transactions: [0, 9], crashes: [0, 4] },
}

/** An exploration of up to `smallStates` states. */
export interface SmallRun {
  readonly bounds: Bounds
  readonly complete: boolean
}

/**
 * All combinations, whether they fit or not. The bounds rise, but the first one tries its largest value first: then `isDecided`
 * saves most runs. A variant's own goal may need the servers and writes of `own`, so its combinations begin there.
 */
export function combinationsAround(
  own: Bounds,
  model: Pick<ModelOption, 'name' | 'bounds'>,
): readonly Bounds[] {
  const ranges = smallRanges[model.name]
  if (ranges === undefined) return []
  const hasGoal = 'goal' in own
  const valuesOf = (name: string, [from, to]: Range): number[] => {
    const { min = 0, max = Infinity } = model.bounds[name]!
    const clamp = (value: number) => Math.max(hasGoal ? Number(own[name]) : min, Math.min(max, value))
    return Array.from({ length: clamp(to) - clamp(from) + 1 }, (_, at) => clamp(from) + at)
  }
  const [first, ...others] = Object.entries(ranges).map(([name, range]) => ({
    name,
    values: valuesOf(name, range),
  }))
  const axes = [
    { name: 'servers', values: hasGoal ? [Number(own['servers'])] : valuesOf('servers', [2, 3]) },
    ...others,
    { name: first!.name, values: [first!.values.at(-1)!, ...first!.values.slice(0, -1)] },
  ]
  return axes.reduce<readonly Bounds[]>(
    (all, { name, values }) => all.flatMap((bounds) => values.map((value) => ({ ...bounds, [name]: value }))),
    [own],
  )
}

/** Whether a combination needs no run after these: a complete one includes it, or a smaller one didn't fit. */
export const isDecided = (bounds: Bounds, runs: readonly SmallRun[]): boolean =>
  runs.some((run) => (run.complete ? isIncluded(bounds, run.bounds) : isIncluded(run.bounds, bounds)))

/** The complete runs that no other one includes. */
export function findLargest(runs: readonly SmallRun[]): readonly Bounds[] {
  const all = runs.filter(({ complete }) => complete).map(({ bounds }) => bounds)
  return all.filter((bounds) => !all.some((other) => other !== bounds && isIncluded(bounds, other)))
}
