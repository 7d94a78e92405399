/** Builds the model of `zoospec check --model broadcast` (one epoch of Zab) from the spec's machines, or from a user's variant of them. */
import {
  broadcastNetwork,
  defaultBroadcastBounds,
  type BroadcastBounds,
  type BroadcastEvent,
} from './broadcast/broadcast-network.js'
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import type { Seen } from '../../../spec/ensemble/ensemble-network.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import type { View } from '../../../spec/ensemble/ensemble-world.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Coverage } from '../coverage/coverage.js'
import type { Network } from '../model/network.js'
import type { BudgetedWorld } from './ensemble-bounds.js'
import { withSymmetryCheck } from './symmetry-check.js'
import { machinesOf, uncountedMachines } from './ensemble-model.js'
import { variedQuorums } from './varied-quorums.js'

type BroadcastNetwork = Network<Server, BroadcastEvent, Packet, BudgetedWorld, Seen, View>

export function broadcast(bounds: Partial<BroadcastBounds> = {}, variant?: Variant): BroadcastNetwork {
  const coverage = new Coverage()
  const usual = { ...defaultBroadcastBounds, ...bounds }
  const all = { ...usual, ...variedQuorums(variant, usual, coverage) }
  const network = { ...broadcastNetwork(machinesOf(variant, coverage), all), coverage }
  return variant === undefined
    ? network
    : withSymmetryCheck(
        network,
        broadcastNetwork(uncountedMachines(variant), all),
        variant.quorums !== undefined,
      )
}
