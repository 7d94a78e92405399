/**
 * Finds the cycle that ends a liveness counterexample (a lasso). It starts from a state that can't reach the model's goal.
 *
 * A goal is a condition such as "a leader is established". Faults, such as crashes, are left out: the cycle must show that
 * the protocol makes no progress by itself.
 */
import type { AnyModel } from '../model/space.js'
import { canonical } from '../values/canonical.js'

/** `into` has the actions that lead to the cycle, and `around` those of the cycle. */
interface Loop {
  readonly into: readonly unknown[]
  readonly around: readonly unknown[]
}

/** The search gives up after this many states. */
const maxStates = 3000

interface SearchNode {
  readonly state: unknown
  readonly parent: SearchNode | null
  readonly action: unknown
}

/** The loop that is found first, breadth first, by steps that are no faults; null where there is none nearby. */
export function loopFrom(model: AnyModel, start: unknown): Loop | null {
  const first: SearchNode = { state: start, parent: null, action: undefined }
  const seen = new Map([[canonical(start), first]])
  // The map is also the queue, because its iterator visits entries that are added meanwhile.
  for (const from of seen.values()) {
    for (const action of model.actions(from.state)) {
      if (model.goal?.isFault(action, from.state) ?? false) continue
      const state = model.next(from.state, action)
      const key = canonical(state)
      const known = seen.get(key)
      if (known === undefined) seen.set(key, { state, parent: from, action })
      else if (known !== from && isAncestor(known, from))
        return { into: actionsTo(known, null), around: [...actionsTo(from, known), action] }
    }
    if (seen.size > maxStates) return null
  }
  return null
}

function isAncestor(old: SearchNode, young: SearchNode): boolean {
  for (let at: SearchNode | null = young; at !== null; at = at.parent) if (at === old) return true
  return false
}

/** The actions from the ancestor `from` to `end`. Null stands for the start of the search. */
function actionsTo(end: SearchNode, from: SearchNode | null): readonly unknown[] {
  const actions: unknown[] = []
  for (let at = end; at !== from && at.parent !== null; at = at.parent) actions.unshift(at.action)
  return actions
}
