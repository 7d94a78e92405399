/** The models that `npm run task bench:check` measures, in a module of their own because a run's threads import it. */
import { networkSpace } from '../../src/check/spaces/network-space.js'
import { sourceOf } from '../../src/check/io/requested-space.js'
import type { Space, SpaceSource } from '../../src/check/model/space.js'
import { links, type LinksBounds } from './links.js'
import { smallElection } from './small-election.js'

/** A model and its module for a run's threads. */
export interface MeasuredModel {
  readonly name: string
  readonly source: SpaceSource
}

/** The model that Spin explores, too. */
export const comparedWithSpin = { name: 'small election, 4 servers', servers: 4 }

const threeProcesses: LinksBounds = { processes: 3, messages: 1, crashes: 1, cuts: 1, opens: 2 }

/** The measured models. */
export const measured: readonly MeasuredModel[] = [
  { name: '3 processes', source: linksSource(threeProcesses, false) },
  { name: '3 processes, symmetry', source: linksSource(threeProcesses, true) },
  { name: '5 processes', source: linksSource({ ...threeProcesses, processes: 5 }, false) },
  { name: 'spec/ensemble, 3 servers', source: ensembleSource(false) },
  { name: 'spec/ensemble, 3 servers, symmetry', source: ensembleSource(true) },
  {
    name: 'spec/recipes/lock, 3 clients',
    source: sourceOf({ model: 'lock', bounds: { clients: 3, calls: 1 } }),
  },
  {
    name: comparedWithSpin.name,
    source: { module: import.meta.url, export: 'makeElection', argument: comparedWithSpin.servers },
  },
]

/** Bounds like those of TLC's runs on Apache's specifications: 3 servers, 2 epochs, a crash and a start, writes. */
function ensembleSource(symmetry: boolean): SpaceSource {
  const bounds = { servers: 3, epochs: 2, transactions: 2, crashes: 2, symmetry }
  return sourceOf({ model: 'ensemble', bounds })
}

/** Creates the space of the artificial network, in this thread and in a run's threads. */
export function makeLinks(argument: unknown): Space {
  const { bounds, symmetry } = argument as { readonly bounds: LinksBounds; readonly symmetry: boolean }
  return networkSpace(links(bounds), { symmetry })
}

/** The same for the small election. */
export const makeElection = (servers: unknown): Space => networkSpace(smallElection(Number(servers)))

function linksSource(bounds: LinksBounds, symmetry: boolean): SpaceSource {
  return { module: import.meta.url, export: 'makeLinks', argument: { bounds, symmetry } }
}
