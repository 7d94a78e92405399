/**
 * Memoizes the enabled actions of the ensemble model's environment (its "world": crashes, elections, clients). They depend on one `view` of
 * each server. The schedule generator asks several times for each state, and successive states differ in few fields.
 */
import type { UnboundedEnsemble } from '../../../check/models/ensemble-model.js'
import { readOf, watched } from '../../../check/values/watched.js'
import { isSameValue } from '../../../core/machine/same-value.js'

type WorldSteps = UnboundedEnsemble['worldSteps']
type World = Parameters<WorldSteps>[0]
type Views = Parameters<WorldSteps>[1]
type Part = NonNullable<WorldSteps['parts']>[number]

export function cachedNetwork(network: UnboundedEnsemble): UnboundedEnsemble {
  const known = new WeakMap<object, Views[number]>()
  const parts = (network.worldSteps.parts ?? []).map(cachedPart)
  return {
    ...network,
    view(process, server) {
      const view = known.get(server) ?? network.view(process, server)
      known.set(server, view)
      return view
    },
    worldSteps: (world, views) => parts.flatMap((part) => part(world, views)),
  }
}

/** Memoizes one group of actions with dependency tracking. `read` has the fields that it has read of each view, or null for all. */
function cachedPart(part: Part): WorldSteps {
  let latest: {
    readonly world: World
    readonly views: Views
    readonly read: readonly (Set<string> | null)[]
    readonly steps: ReturnType<WorldSteps>
  }
  return (world, views) => {
    const isSame = (view: Views[number], at: number): boolean => {
      const [before, fields] = [latest.views[at], latest.read[at]!]
      return view === before || isSameValue(readOf(view, fields), readOf(before, fields))
    }
    if (latest?.world === world && views.every(isSame)) {
      latest = { ...latest, views }
      return latest.steps
    }
    const read: (Set<string> | null)[] = views.map(() => new Set<string>())
    const watchedViews = views.map((view, at) =>
      watched(view, (field) => {
        if (field === null) read[at] = null
        else read[at]?.add(field)
      }),
    )
    latest = { world, views, read, steps: part.steps(world, watchedViews as unknown as Views) }
    return latest.steps
  }
}
