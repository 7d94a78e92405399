/** Each model twice: for the checker, and for the simple explorer. */
import { electionMachine } from '../../../spec/election/election-machine.js'
import { stepOf } from '../../../spec/election/step-election.js'
import type { ComposedLocal } from '../../../spec/ensemble/composed-server.js'
import { serverOf } from '../../../spec/election/vote.js'
import { majority } from '../../../spec/quorum/quorum.js'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { leaderMachine } from '../../../spec/broadcast/leader-machine.js'
import { serverMachine } from '../../../spec/ensemble/server-machine.js'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { changesPing } from '../../../src/check/coverage/changes-ping.js'
import type { Space } from '../../../src/check/model/space.js'
import { networkWithChecks } from '../../../src/check/models/variant-checks.js'
import {
  type BroadcastBounds,
  broadcastNetwork,
} from '../../../src/check/models/broadcast/broadcast-network.js'
import { composedWithin } from '../../../src/check/models/composed-model.js'
import type { ElectionBounds } from '../../../src/check/models/bounded-election.js'
import type { ComposedBounds } from '../../../src/check/models/ensemble-bounds.js'
import { ensembleOf } from '../../../src/check/models/ensemble-model.js'
import { electionWithin } from '../../../src/check/models/election-model.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { byXstate } from './by-xstate.js'
import type { SimpleModel } from './simple-explorer.js'
import { type AnyNetwork, simpleModel, simpleNetwork } from './simple-network.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'

export type Bounds = Readonly<Record<string, number | boolean>>

/** A model's bounds, those that are not given by default. */
export function boundsOf(model: string, given: Bounds): Bounds {
  return { ...defaultsOf(builtInModels.find(({ name }) => name === model)!), ...given }
}

export const spaceOf = (model: string, bounds: Bounds, variant?: Variant): Space =>
  builtInModels.find(({ name }) => name === model)!.make(bounds, variant)

/** @param space the same as the engine takes it: of a model that is no network, its plain functions are taken from there */
export function simpleModelOf(model: string, bounds: Bounds, variant?: Variant, space?: Space): SimpleModel {
  const network = networkOf(model, bounds as never, variant)
  return network === null
    ? simpleModel((space ?? spaceOf(model, bounds, variant)).plain)
    : simpleNetwork(network)
}

/** A model's network, its machines stepped by xstate; null where it is none. */
function networkOf(
  model: string,
  bounds: BroadcastBounds & ComposedBounds & ElectionBounds & { readonly unequal: boolean },
  variant: Variant | undefined,
): AnyNetwork | null {
  const machines = {
    server: byXstate(varied(serverMachine, variant)),
    follower: byXstate(varied(followerMachine, variant)),
    leader: byXstate(varied(leaderMachine, variant)),
    sendsPings: changesPing(variant),
  }
  const stepElection = stepOf(varied(electionMachine, variant))
  const validated = (network: object, of: Parameters<typeof networkWithChecks>[2]) =>
    networkWithChecks(network as never, variant, of) as unknown as AnyNetwork
  switch (model) {
    case 'ensemble':
      return validated(ensembleOf(machines, bounds), { ensemble: (state) => [state] as never })
    case 'broadcast':
      return validated(broadcastNetwork(machines, bounds), { ensemble: (state) => [state] as never })
    case 'composed':
      return validated(composedWithin(machines, stepElection, bounds), {
        composed: (state) => [state] as never,
        ensemble: ({ locals, world }) =>
          [{ locals: (locals as readonly ComposedLocal[]).map(({ server }) => server), world }] as never,
      })
    case 'election': {
      const all = Array.from({ length: bounds.servers + bounds.observers }, (_, at) => at + 1)
      const ensemble = {
        quorums: [majority(all.slice(0, bounds.servers))],
        observers: all.slice(bounds.servers),
      }
      const histories = all.map(() => ({ zxid: 0, peerEpoch: 0 }))
      const servers = all.map((sid) => serverOf(sid, ensemble))
      return validated(electionWithin({ ...bounds, ensemble, histories }, stepElection), {
        election: (state) => [{ servers, ...state }] as never,
      })
    }
    default:
      return null
  }
}
