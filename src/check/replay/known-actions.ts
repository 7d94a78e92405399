/** Diagnoses an action that `zoospec replay` can't take: is it mistyped in the counterexample's file, or valid but not enabled? */
import { isTimer } from '../../../spec/ensemble/timers.js'
import { didYouMean } from '../model/input-error.js'
import type { NetworkAction } from '../model/network.js'
import type { AnyModel } from '../model/space.js'
import { canonical, isFields } from '../values/canonical.js'

/** A model's `vocabulary` lists the names of its actions. Without one, up to this many states are searched for them. */
const maxSearchedStates = 20_000
const maxListed = 100

/**
 * The mistake in an action that no state could allow; null if a state could. @param allowed the actions that the
 * refusing state allows, which show the fields of an action
 */
export function unknownAction(
  model: AnyModel,
  action: unknown,
  allowed: readonly unknown[] = [],
): string | null {
  const { vocabulary } = model
  if (vocabulary === undefined) return unseen(model, action)
  const { nameOf } = vocabulary
  const alike = allowed.filter((each) => nameOf(each) === nameOf(Object(action)))
  return unnamed(vocabulary, model.processes.length, action) ?? incomplete(action, alike)
}

function unnamed(
  { stages, nameOf }: NonNullable<AnyModel['vocabulary']>,
  processes: number,
  action: unknown,
): string | null {
  const names = Object.keys(stages)
  const name = nameOf(Object(action))
  // Only a variant has timers, and without it they are refused like any other of its steps.
  if (!names.includes(name) && !isTimer({ type: name }))
    return `there is no action ${name}; there are ${listed(names, name)}`
  return strangeProcess(Object(action) as NetworkAction<unknown>, processes)
}

/** Fields with the index of a process, and fields with a sid, which counts from 1. */
const numbered = ['process', 'from', 'to']
const bySid = ['server', 'leader']

function strangeProcess(action: NetworkAction<unknown>, processes: number): string | null {
  const inner: unknown = action.kind === 'world' ? action.action : action
  for (const [field, value] of Object.entries(Object(inner) as Record<string, unknown>)) {
    const first = numbered.includes(field) ? 0 : bySid.includes(field) ? 1 : null
    if (first === null) continue
    const isOne = Number.isInteger(value) && Number(value) >= first && Number(value) < first + processes
    if (!isOne) return `there is no ${field} ${String(value)}; there are ${first} to ${first + processes - 1}`
  }
  return null
}

/** Whether an action lacks a field that all others of its name have. */
function incomplete(action: unknown, alike: readonly unknown[]): string | null {
  const [first, ...more] = alike.map(fieldsOf)
  const missing = first?.find(
    (field) => more.every((fields) => fields.includes(field)) && !fieldsOf(action).includes(field),
  )
  return missing === undefined
    ? null
    : `the action ${canonical(action)} has no ${missing}; one of its kind is ${canonical(alike[0])}`
}

/** Names of all fields, those of fields too: `action.server`. */
function fieldsOf(value: unknown): readonly string[] {
  if (!isFields(value)) return []
  return Object.entries(value).flatMap(([name, inner]) => [
    name,
    ...fieldsOf(inner).map((each) => `${name}.${each}`),
  ])
}

/** For a model without a vocabulary: searches the first states for an action of the same form. */
function unseen(model: AnyModel, action: unknown): string | null {
  const wanted = formOf(action)
  const forms = new Set<string>()
  const queue = [...model.initial()]
  const seen = new Set(queue.map(canonical))
  for (let at = 0; at < queue.length; at++) {
    // `actions` may be pruned for the search. `allActions` also has the omitted ones, which a replay accepts.
    const all = model.allActions?.(queue[at])
    if (all?.some((each) => formOf(each) === wanted)) return null
    for (const each of (at === 0 && all) || model.actions(queue[at])) {
      const form = formOf(each)
      if (form === wanted) return null
      forms.add(form)
      const after = model.next(queue[at], each)
      const key = canonical(after)
      if (seen.size >= maxSearchedStates || seen.has(key)) continue
      seen.add(key)
      queue.push(after)
    }
  }
  return `no state has an action like ${canonical(action)}; there are ${listed([...forms], wanted)}`
}

/** An action without its numbers: `{"by":0,"does":"read"}` for every process. */
function formOf(action: unknown): string {
  return JSON.stringify(
    JSON.parse(canonical(action), (_, value: unknown) => (typeof value === 'number' ? 0 : value)),
  )
}

function listed(names: readonly string[], wanted: string): string {
  return (names.length > maxListed ? `${names.length} others` : names.join(', ')) + didYouMean(wanted, names)
}
