/**
 * The bounds at which the search follows a lead. A lead is a set of bounds at which a variant leaves the proof, or first differs
 * from the spec. The damage usually shows only with a further server and a further failover.
 */
import type { ModelOption } from '../model/model-options.js'
import { type Bounds, clampBounds, keyOfBounds } from './raise-bounds.js'

type Model = Pick<ModelOption, 'name' | 'bounds'>

/** The state limits of a run with a feature that exercises the variant, near a lead, and at the bounds of a known bug. */
export const leadStates = { withFeature: 200_000, near: 1_000_000, ofBug: 4_000_000 }

/** Only these models explore millions of states within a minute. */
export const followsLeads = ({ name }: Model): boolean => name === 'ensemble' || name === 'reconfiguration'

/** Small bounds with a failover. A history makes the leader synchronize by DIFF, and two writes can overtake each other. */
export function listFailovers(own: Bounds, model: Model): readonly Bounds[] {
  if (model.name !== 'ensemble') return []
  const failover = { servers: 2, epochs: 2, crashes: 1 }
  return [
    { ...failover, transactions: 1, history: 1 },
    { ...failover, transactions: 2 },
  ].map((bounds) => ({ ...own, ...clampBounds(bounds, model) }))
}

/** The lead with three servers, so that a quorum can exclude one, and then with a further crash and election too. */
export function continueFrom(lead: Bounds, model: Model): readonly Bounds[] {
  const more = (name: string) => Number(lead[name]) + 1
  const servers = Math.max(3, Number(lead['servers']))
  return [{ servers }, { servers, epochs: more('epochs'), crashes: more('crashes') }].map((bounds) => ({
    ...lead,
    ...clampBounds(bounds, model),
  }))
}

/** The bounds of known bugs, with the features of `lead`, and without duplicates. */
export function adoptBounds(ofBugs: readonly Bounds[], lead: Bounds, model: Model): readonly Bounds[] {
  const all = ofBugs.map((bounds) => ({ ...lead, ...clampBounds(bounds, model) }))
  return [...new Map(all.map((bounds) => [keyOfBounds(bounds), bounds])).values()]
}
