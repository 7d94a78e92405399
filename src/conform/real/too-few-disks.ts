/**
 * Turns a write that was committed without a quorum of disks into visible data loss, for `real-servers.ts`. The servers that lack the write
 * crash, and a client reads it from its `holders`. Then the holders crash, and the others restart and elect a leader.
 */
import { isQuorum } from '../../../spec/broadcast/ensemble-quorums.js'
import type { BrokenRule } from '../../simulate/on-servers/follow-path.js'
import type { WalkedStep } from '../../simulate/on-servers/walked-path.js'
import type { ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { untilServing } from './until-serving.js'
import type { ScenarioWriters } from './writers.js'

/** The servers with the last committed write on disk, if one of them leads and the others are a quorum. */
export function serversWithLastWrite({ after }: WalkedStep): readonly number[] {
  const { committed, established } = after.world
  const last = committed.at(-1)
  const holders = after.locals.flatMap(({ peer: { disk } }, at) =>
    [...disk.snapshot.txns, ...disk.log].some(({ request }) => request === last?.request) ? [at + 1] : [],
  )
  const leads = holders.includes(established.at(-1)?.leader ?? 0)
  const { ensemble } = after.locals[0]!.peer
  const others = ensemble.participants.filter((sid) => !holders.includes(sid))
  return leads && isQuorum(ensemble, others) ? holders : []
}

/** Crashes the others, and then the holders. */
export async function crashAround(
  { names, server }: ProxiedEnsemble,
  writers: ScenarioWriters,
  holders: readonly number[],
): Promise<void> {
  const others = names.filter((name) => !holders.includes(name))
  await Promise.all(others.map((name) => server(name).kill()))
  for (const name of holders) if (server(name).isRunning) await writers.readWrites(server(name).clientPort)
  await Promise.all(holders.map((name) => server(name).kill()))
}

/** The others elect a leader without them. */
export function electWithout(
  ensemble: ProxiedEnsemble,
  holders: readonly number[],
): Promise<BrokenRule | undefined> {
  return untilServing(
    ensemble,
    ensemble.names.filter((name) => !holders.includes(name)),
  )
}
