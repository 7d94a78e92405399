/** Expands a path through a model into a trace for export, with each event and the state after it, as `zoospec traces` writes it. */
import type { AnyModel, Space, Path } from '../model/space.js'
import type { TracedEvent } from '../model/model.js'
import { kindOf, isFields } from '../values/canonical.js'

export interface TracedState {
  /** Null before the first step. */
  readonly event: TracedEvent | null
  readonly text: string
  readonly rules: readonly string[]
  readonly outputs: readonly unknown[]
  readonly state: Readonly<Record<string, unknown>>
}

export function traceOf(space: Space, { start, codes }: Path): readonly TracedState[] {
  const actions = codes.map((code) => space.action(code))
  return tracePath(space.plain, space.decode(start), actions)
}

/** The states of a path, from its first one by its actions. */
export function tracePath(
  plain: AnyModel,
  first: unknown,
  actions: readonly unknown[],
): readonly TracedState[] {
  let at = first
  const states: TracedState[] = [
    { event: null, text: 'the beginning', rules: [], outputs: [], state: viewOf(plain, at) },
  ]
  for (const action of actions) {
    const after = plain.next(at, action)
    const {
      text,
      tracedText = text,
      rules,
      outputs = [],
      event = eventOf(action),
    } = plain.tell(at, action, after)
    states.push({ event, text: tracedText, rules, outputs, state: viewOf(plain, after) })
    at = after
  }
  return states
}

function viewOf(plain: AnyModel, state: unknown): Readonly<Record<string, unknown>> {
  if (plain.view !== undefined) return plain.view(state)
  return isFields(state) ? state : { state }
}

/** The name of an action, if the model has no traced event for it. */
function eventOf(action: unknown): TracedEvent {
  const fields = Object.entries(Object(action)).filter(([name]) => name !== 'type' && name !== 'kind')
  return { name: kindOf(action, 'step'), ...Object.fromEntries(fields) }
}
