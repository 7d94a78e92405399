/** The initial states of generated schedules: the ensemble's size, and disk contents from earlier epochs, which random walks rarely reach. */
import type { Disk, Packet } from '../../../../spec/broadcast/broadcast-types.js'
import type { Sid } from '../../../../spec/broadcast/zxid.js'
import type { Server } from '../../../../spec/ensemble/ensemble-server.js'
import type { World } from '../../../../spec/ensemble/ensemble-world.js'
import type { NetworkState } from '../../../check/model/network.js'
import { networkModel } from '../../../check/spaces/network-model.js'
import {
  firstServer,
  firstWorld,
  type InitialDisks,
  initialDisksOf,
  requestsOf,
} from '../../../check/models/broadcast/initial-disks.js'
import { unboundedEnsemble } from '../../../check/models/ensemble-model.js'
import { canonical } from '../../../check/values/canonical.js'
import { cachedNetwork } from './cached-network.js'
import { knownMistakes } from './mistaken-servers.js'
import type { PeerVariant } from './variant/peer-variant.js'

export type State = NetworkState<Server, Packet, World>

export interface InitialEnsemble {
  readonly servers: number
  /** Undefined for new servers. */
  readonly history: InitialDisks | undefined
  /** Sids of servers that are down. */
  readonly down: readonly Sid[]
  /** The change of the protocol that all servers have. */
  readonly variant?: PeerVariant | undefined
}

/** Disks after epochs with one committed and one uncommitted write. */
const bounds = { committed: 1, uncommitted: 1, saved: true }

export const fresh: InitialEnsemble = { servers: 3, history: undefined, down: [] }

/** The sid of the server under test. Some sids are greater, some less. */
export const testedOf = (servers: number): number => Math.ceil(servers / 2)

type EnsembleModel = ReturnType<typeof makeEnsemble>

const ensembles = new Map<PeerVariant | undefined, Map<number, EnsembleModel>>()

/** The ensemble of the spec or a variant, and the mutants of its servers. */
export const ensembleOf = ({
  servers,
  variant,
}: Pick<InitialEnsemble, 'servers' | 'variant'>): EnsembleModel =>
  ensembles.getOrInsert(variant, new Map()).getOrInsertComputed(servers, () => makeEnsemble(servers, variant))

function makeEnsemble(servers: number, variant: PeerVariant | undefined) {
  const setup = { servers, observers: 0, history: 0, snap: false, anyTie: false }
  const network = cachedNetwork(variant?.createNetwork(setup) ?? unboundedEnsemble(setup))
  const model = networkModel(network)
  const initial: State = model.initial()[0]!
  const omissions = variant?.createOmissions(setup) ?? []
  return {
    network,
    model,
    initial,
    mistakes: knownMistakes(setup, variant?.addMistake.bind(variant)),
    omissions,
  }
}

export function initialOf({ history, down, ...kind }: InitialEnsemble): State {
  const { initial } = ensembleOf(kind)
  if (history === undefined) return initial
  return {
    ...initial,
    locals: initial.locals.map((server, at): Server => {
      const { peer } = firstServer(server, history.disks[at]!)
      return down.includes(at + 1) ? { life: 'down', peer, stuck: false } : { life: 'looking', peer }
    }),
    world: firstWorld(initial.world, history, requestsOf(bounds)),
  }
}

/** Ensembles in which the server under test has the same disk, grouped by size. */
export type EnsemblesWithDisk = readonly (readonly InitialEnsemble[])[]

let byDisk: readonly EnsemblesWithDisk[] | undefined

/** For each possible disk of the server under test. A write on two disks may be lost in an ensemble of five, but not of three. */
export const ensemblesByDisk = (): readonly EnsemblesWithDisk[] => (byDisk ??= groupByDisk())

function groupByDisk(): readonly EnsemblesWithDisk[] {
  const found = new Map<string, InitialEnsemble[][]>()
  for (const servers of [3, 5]) {
    const ofSize = new Map<string, InitialEnsemble[]>()
    const { ensemble } = ensembleOf({ servers }).initial.locals[0]!.peer
    for (const history of initialDisksOf(ensemble, bounds, true))
      for (const [at, disk] of history.disks.entries()) {
        const disks = swapped(history.disks, at, testedOf(servers) - 1)
        const initial = { servers, history: { ...history, disks }, down: [] }
        ofSize.set(canonical(disk), [...(ofSize.get(canonical(disk)) ?? []), initial])
      }
    for (const [disk, ensembles] of ofSize) found.set(disk, [...(found.get(disk) ?? []), ensembles])
  }
  return [...found.values()]
}

function swapped(disks: readonly Disk[], a: number, b: number): readonly Disk[] {
  return disks.map((disk, at) => (at === a ? disks[b]! : at === b ? disks[a]! : disk))
}
