/** Replays a model checker's counterexample on the real server code in the simulation, for `zoospec replay`, and checks the final state. */
import type { Disk, Txn } from '../../../spec/broadcast/broadcast-types.js'
import type { Logger } from '../../base/platform/logger.js'
import type { DiskContent } from '../steered/found-disk.js'
import { SteeredEnsemble, type SteeredOptions } from '../steered/steered-ensemble.js'
import type { Counterexample } from '../../check/model/counterexample.js'
import { InputError } from '../../check/model/input-error.js'
import type { AnyModel } from '../../check/model/space.js'
import { ModelWalk } from '../../check/replay/model-walk.js'
import { defaultComposedBounds } from '../../check/models/ensemble-bounds.js'
import { type PathOutcome, followPath } from './follow-path.js'
import { SimulatedServers } from './simulated-servers.js'
import { transactionOf } from './spec-packets.js'
import { type EnsembleWalk, postponed, type WalkedStep, walkPath } from './walked-path.js'

/** The models whose steps servers can follow. */
export const steeredModels: readonly string[] = ['ensemble', 'broadcast', 'composed']

type Options = Pick<SteeredOptions, 'notifications' | 'logger'>

/**
 * The spec's leader receives a late learner's ACKEPOCH in one step, and synchronizes it in a later one. A real leader does both
 * at once. So the first attempt postpones such ACKEPOCHs to the later step, and the second delivers them on time. Returns the
 * attempt that violates an invariant (`broken`), or else the one that matched more steps.
 */
export async function followCounterexample(
  counterexample: Counterexample,
  spec: AnyModel,
  logger?: (sid: bigint) => Logger,
): Promise<PathOutcome> {
  const { model, bounds } = counterexample.request
  if (!steeredModels.includes(model))
    throw new InputError(
      `servers can replay only scenarios of ${steeredModels.join(' and ')}; this one is of ${model}`,
    )
  const path = walkPath(counterexample, new ModelWalk(spec) as unknown as EnsembleWalk)
  const [first] = path
  if (first === undefined) throw new InputError('the spec does not allow the first step of this scenario')
  const postponedAcks = postponed(path)
  // Only `composed` elects message by message. `notifications` is its channels' capacity; without it, an election is one step.
  const { capacity = defaultComposedBounds.capacity } = bounds
  const options = { notifications: model === 'composed' ? Number(capacity) : undefined, logger }
  const late = await followPath(path, postponedAcks, await beginAt(first, options))
  if (postponedAcks.size === 0 || late.broken !== null) return late
  const early = await followPath(path, new Map(), await beginAt(first, options))
  return early.broken !== null || early.matched > late.matched ? early : late
}

/** Starts simulated servers with the disks that the spec's servers (`locals`) have at the path's first step. */
async function beginAt({ action, before, after }: WalkedStep, options: Options): Promise<SimulatedServers> {
  const { participants, observers, forceSnapSync } = before.locals[0]!.peer.ensemble
  const servers = new SteeredEnsemble({
    servers: participants.length,
    observers: observers.length,
    forceSnapshotSync: forceSnapSync,
    ...options,
  })
  // In the model `broadcast`, the first step (`find`) chooses the disks. `servers.find` installs them, and starts the servers.
  const choosesDisks = action.kind === 'world' && (action.action as { readonly do: string }).do === 'find'
  const { locals, world } = choosesDisks ? after : before
  await servers.find(
    locals.map(({ peer }) => toServerDisk(peer.disk)),
    world.committed.map(transactionOf),
  )
  return new SimulatedServers(servers)
}

function toServerDisk({ acceptedEpoch, currentEpoch, snapshot, log }: Disk): DiskContent {
  const transactions = (txns: readonly Txn[]) => txns.map(transactionOf)
  return {
    acceptedEpoch,
    currentEpoch,
    snapshot: { zxid: BigInt(snapshot.zxid), transactions: transactions(snapshot.txns) },
    log: transactions(log),
  }
}
