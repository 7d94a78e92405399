/** Replays a model checker's counterexample on the real server code in the simulation, for `zoospec replay`, and checks the final state. */
import type { Disk, Txn } from '../../../spec/broadcast/broadcast-types.js'
import type { Logger } from '../../base/platform/logger.js'
import type { Found } from '../steered/found-disk.js'
import { SteeredEnsemble, type SteeredOptions } from '../steered/steered-ensemble.js'
import type { Counterexample } from '../../check/model/counterexample.js'
import { InputError } from '../../check/model/input-error.js'
import type { AnyModel } from '../../check/model/space.js'
import { ModelWalk } from '../../check/replay/model-walk.js'
import { defaultComposedBounds } from '../../check/systems/ensemble-bounds.js'
import { type Followed, followPath } from './follow-path.js'
import { SimulatedServers } from './simulated-servers.js'
import { transactionOf } from './spec-packets.js'
import { type EnsembleWalk, postponed, type WalkedStep, walkPath } from './walked-path.js'

/** The models whose steps servers can follow. */
export const steeredModels: readonly string[] = ['ensemble', 'broadcast', 'composed']

type Options = Pick<SteeredOptions, 'notifications' | 'logger'>

/**
 * Servers may take two steps of the scenario at once, so both orders are tried. @returns the attempt with a violation,
 * else the longer one
 */
export async function followCounterexample(
  counterexample: Counterexample,
  spec: AnyModel,
  logger?: (sid: bigint) => Logger,
): Promise<Followed> {
  const { model, bounds } = counterexample.request
  if (!steeredModels.includes(model))
    throw new InputError(
      `servers can be led along scenarios of ${steeredModels.join(' and ')}; this one is of ${model}`,
    )
  const path = walkPath(counterexample, new ModelWalk(spec) as unknown as EnsembleWalk)
  const [first] = path
  if (first === undefined) throw new InputError('the spec allows not even the first step of this scenario')
  const later = postponed(path)
  const { capacity = defaultComposedBounds.capacity } = bounds
  const options = { notifications: model === 'composed' ? Number(capacity) : undefined, logger }
  const late = await followPath(path, later, await beginAt(first, options))
  if (later.size === 0 || late.broken !== null) return late
  const early = await followPath(path, new Map(), await beginAt(first, options))
  return early.broken !== null || early.matched > late.matched ? early : late
}

/** Servers with the disks of the spec's servers. */
async function beginAt({ action, before, after }: WalkedStep, options: Options): Promise<SimulatedServers> {
  const { participants, observers, forceSnapSync } = before.locals[0]!.peer.ensemble
  const servers = new SteeredEnsemble({
    servers: participants.length,
    observers: observers.length,
    forceSnapshotSync: forceSnapSync,
    ...options,
  })
  const choosesDisks = action.kind === 'world' && (action.action as { readonly do: string }).do === 'find'
  const { locals, world } = choosesDisks ? after : before
  await servers.find(
    locals.map(({ peer }) => foundOf(peer.disk)),
    world.committed.map(transactionOf),
  )
  return new SimulatedServers(servers)
}

function foundOf({ acceptedEpoch, currentEpoch, snapshot, log }: Disk): Found {
  const transactions = (txns: readonly Txn[]) => txns.map(transactionOf)
  return {
    acceptedEpoch,
    currentEpoch,
    snapshot: { zxid: BigInt(snapshot.zxid), transactions: transactions(snapshot.txns) },
    log: transactions(log),
  }
}
