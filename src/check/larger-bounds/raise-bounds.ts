/** Helpers for the model checker's bounds, such as `{ servers: 3, crashes: 1 }`: raise one, compare two sets, format them as flags. */
import type { ModelRequest } from '../model/counterexample.js'
import type { BoundOption, ModelOption } from '../model/model-options.js'

export type Bounds = ModelRequest['bounds']

export interface RaisedBounds {
  /** The bound that is raised. */
  readonly raised: string
  readonly bounds: Bounds
}

/** Every set of bounds in which exactly one is raised by one step. */
export function boundsAbove(
  bounds: Bounds,
  { bounds: options }: Pick<ModelOption, 'bounds'>,
): readonly RaisedBounds[] {
  return Object.entries(options).flatMap(([raised, option]) => {
    const value = raisedOnce(bounds[raised], option)
    return value === null ? [] : [{ raised, bounds: { ...bounds, [raised]: value } }]
  })
}

/**
 * A bound's next value, or null if none allows more behaviour: at `max`, or at a 0 that means unlimited (`zeroIsAny`). A switch
 * is turned on, unless it prunes states (`reduces`) or adds a requirement (`demands`).
 */
function raisedOnce(
  value: Bounds[string] | undefined,
  { max = Infinity, reduces, zeroIsAny, demands }: BoundOption,
) {
  if (demands) return null
  if (value === 0 && zeroIsAny) return null
  if (typeof value === 'number') return value < max ? value + 1 : null
  return value === false && !reduces ? true : null
}

/** Raises each number that is below the model's default. */
export function raiseToDefaults(bounds: Bounds, { bounds: options }: Pick<ModelOption, 'bounds'>): Bounds {
  const raised = Object.entries(options).flatMap(([name, { default: usual, max = Infinity }]) =>
    typeof usual === 'number' && Number(bounds[name]) < usual ? [[name, Math.min(usual, max)] as const] : [],
  )
  return { ...bounds, ...Object.fromEntries(raised) }
}

/** Moves each number into the range that its model allows. */
export function clampBounds(bounds: Bounds, { bounds: options }: Pick<ModelOption, 'bounds'>): Bounds {
  const clamped = Object.entries(bounds).map(([name, value]) => {
    const { min = 0, max = Infinity } = options[name]!
    return [name, typeof value === 'number' ? Math.max(min, Math.min(max, value)) : value] as const
  })
  return Object.fromEntries(clamped)
}

/** The bounds that are 0 or off. */
export function leftOut(bounds: Bounds, { bounds: options }: Pick<ModelOption, 'bounds'>): readonly string[] {
  return Object.entries(options).flatMap(([name, { reduces, zeroIsAny, demands }]) =>
    !reduces && !zeroIsAny && !demands && (bounds[name] === 0 || bounds[name] === false) ? [name] : [],
  )
}

/** Whether `outer` allows everything that `inner` allows. */
export function isWithin(inner: Bounds, outer: Bounds): boolean {
  return Object.entries(inner).every(
    ([name, value]) => value === outer[name] || Number(value) <= Number(outer[name]),
  )
}

/** The bounds that differ from `usual`, as flags: `--crashes 2 --snap`. */
export function flagsBeyond(bounds: Bounds, usual: Bounds): string {
  return Object.entries(bounds)
    .filter(([name, value]) => value !== usual[name])
    .map(([name, value]) =>
      value === true ? `--${name}` : value === false ? `--no-${name}` : `--${name} ${value}`,
    )
    .join(' ')
}

/** The same bounds with every reduction, such as symmetry, turned off. */
export const withoutReductions = (bounds: Bounds, { bounds: options }: Pick<ModelOption, 'bounds'>): Bounds =>
  Object.fromEntries(
    Object.entries(bounds).map(([name, value]) => [name, options[name]?.reduces ? false : value]),
  )

/** The bounds on which the result of a step can depend. */
export const withoutBudgets = (bounds: Bounds, { bounds: options }: Pick<ModelOption, 'bounds'>): Bounds =>
  Object.fromEntries(Object.entries(bounds).filter(([name]) => !options[name]?.isBudget))

/** The number of bounds that differ from `usual`. */
export const countChanges = (bounds: Bounds, usual: Bounds): number =>
  Object.keys(bounds).filter((name) => bounds[name] !== usual[name]).length

/** Equal bounds have equal keys. */
export const keyOfBounds = (bounds: Bounds): string =>
  JSON.stringify(Object.entries(bounds).toSorted(([a], [b]) => (a < b ? -1 : 1)))

/** Whether a run at `own` has all behaviours of `bounds`. A larger ensemble doesn't include a smaller one: its quorums are others. */
export const isIncluded = (bounds: Bounds, own: Bounds): boolean =>
  bounds['servers'] === own['servers'] && isWithin(bounds, own)
