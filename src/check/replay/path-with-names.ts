/** Translates a path of a model with symmetry, where names change between states, to the model without symmetry. */
import type { Model } from '../model/model.js'
import { canonical } from '../values/canonical.js'

interface NamedPath<State, Action> {
  readonly bounds: Readonly<Record<string, boolean>>
  readonly model: Model<State, Action>
  readonly first: State
  readonly actions: readonly Action[]
  readonly end: State
}

/** The path in the model without symmetry; null if the model has no symmetry, or doesn't allow an action. */
export function pathWithNames<State, Action>(
  reduced: Model<State, Action>,
  from: State,
  actions: readonly unknown[],
): NamedPath<State, Action> | null {
  const unreduced = reduced.unreduced?.()
  if (unreduced === undefined) return null
  const { model, key, bounds } = unreduced
  const first = model.initial().find((state) => key(state) === key(from))
  if (first === undefined) return null
  let at = from
  let end = first as State
  const taken: Action[] = []
  for (const action of actions as readonly Action[]) {
    at = reduced.next(at, action)
    const aim = key(at)
    const after = new Map(model.actions(end).map((each) => [each, model.next(end, each)]))
    const same = [...after].filter(([, state]) => key(state) === aim)
    const [found] = same.toSorted(([one], [other]) => unlike(one, action) - unlike(other, action))
    if (found === undefined) return null
    taken.push(found[0])
    end = found[1]
  }
  return { bounds, model, first, actions: taken, end }
}

/** How many fields differ. Several actions can lead to the same state; the nearest one is described. */
function unlike(one: unknown, other: unknown): number {
  const a: Readonly<Record<string, unknown>> = Object(one)
  const b: typeof a = Object(other)
  return Object.keys({ ...a, ...b }).filter(
    (name) => canonical(a[name] ?? null) !== canonical(b[name] ?? null),
  ).length
}
