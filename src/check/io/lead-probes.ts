/** Plans the probes that follow a lead: a departure from the proof, or the first difference of a variant that wasn't exercised. */
import { featuresToAdd } from '../larger-bounds/demanded-bounds.js'
import type { Bounds } from '../larger-bounds/raise-bounds.js'
import { adoptBounds, continueFrom, followsLeads, leadStates, listFailovers } from '../larger-bounds/leads.js'
import { firstWalks, isBroken, maxServers } from './prober.js'
import { isDifferent, type SearchState, serversIn, type Task } from './search-state.js'

const asLead = (task: Task): Task => ({ ...task, isLead: true })

/** Several features may exercise a change, such as partitions and disk errors, while only one of them makes it fail. */
export function withEachFeature(search: SearchState): readonly Task[] {
  const { model } = search.run
  if (!search.isUnexercised || !followsLeads(model)) return []
  return search.features
    .filter((bounds) => search.probesAt(bounds).some(isDifferent))
    .map((feature) => continueFrom(feature, model)[0]!)
    .filter((bounds) => serversIn(bounds) < maxServers)
    .map((bounds) => asLead(search.states(bounds, leadStates.withFeature)))
}

/** Some changes differ from the spec only if a feature and a failover come together. */
export function featuresInFailover(search: SearchState): readonly Task[] {
  const { request, model } = search.run
  const failover = listFailovers(request.bounds, model).at(-1)
  if (!search.isUnexercised || failover === undefined || search.probes.some(isDifferent)) return []
  return search.walk(featuresToAdd(continueFrom(failover, model)[0]!, model), firstWalks).map(asLead)
}

export function nearDeparture(search: SearchState): readonly Task[] {
  const { departure, run } = search
  return departure
    ? longRuns(search, continueFrom(departure, run.model), leadStates.near, 'its departure')
    : []
}

/** Moves a variant that its own bounds don't exercise to the smallest bounds that do, and continues from there. */
export async function nearDifference(search: SearchState): Promise<readonly Task[]> {
  const { model } = search.run
  const found = search.isUnexercised && followsLeads(model) && !search.departure && search.findDifference()
  if (!found) return []
  search.nearest = await search.prober.nearestDifference(found)
  if (isBroken(search.nearest)) search.probes.push(search.nearest)
  return longRuns(search, continueFrom(search.nearest.bounds, model), leadStates.near, 'its first difference')
}

export async function likeKnownBugs(search: SearchState): Promise<readonly Task[]> {
  const { request, model, result } = search.run
  if (model.name !== 'ensemble' || !(search.departure || search.isUnexercised)) return []
  // Loaded on demand, because it imports every known bug.
  const { findBoundsOfRelatedBugs } = await import('../variants/related-bugs.js')
  const lead = search.departure ?? search.nearest?.bounds ?? request.bounds
  const all = adoptBounds(findBoundsOfRelatedBugs(result.covered), lead, model)
  return longRuns(search, all, leadStates.ofBug, 'related bugs')
}

/** Long runs take turns, because two of them might not fit into memory. */
function longRuns(
  search: SearchState,
  all: readonly Bounds[],
  states: number,
  lead: string,
): readonly Task[] {
  const feasible = all.filter((bounds) => serversIn(bounds) < maxServers)
  const onBegin = (bounds: Bounds) =>
    search.options.onProbe?.(`following ${lead}, at ${search.placeOf(bounds)}`)
  const run = (stop: AbortSignal) =>
    search.prober.exploreInTurn(feasible, search.probes, { states, stop, onBegin })
  return [{ place: `the bounds of ${lead}`, method: 'states', isLead: true, run }]
}
