/** Formats the steps and states of the model `replicas`, for counterexamples. */
import { describeZnode } from '../../../../spec/files/recovery-invariants.js'
import { formatServer } from '../../../../spec/files/replicas/replicas-invariants.js'
import type { ReplicasWorld, Restart } from '../../../../spec/files/replicas/replicas-world.js'
import type { Route, Served } from '../../../../spec/files/replicas/serve-replicated.js'
import { emptyTree } from '../../../../spec/tree/tree-model.js'
import type { StepDescription } from '../../model/model.js'
import type { ShownPart, ShownState } from '../../model/shown.js'
import { formatError } from '../format-codes.js'
import { formatTransaction } from '../recovery-model.js'

export function describeSetUp(
  scene: string,
  { servers }: ReplicasWorld,
  isReplayed = false,
): StepDescription {
  const { version, memory } = servers[1]!
  const replay = isReplayed ? '; server 1 restarts with the new version, and replays its whole log' : ''
  const paths = [...memory.tree.keys()].filter((path) => !emptyTree().has(path))
  return {
    text: `two ${version} servers have ${paths.length === 0 ? scene : `${paths.join(', ')} (${scene})`}${replay}`,
    rules: isReplayed ? ['FILES-46'] : [],
  }
}

/** @param isLocal whether the client's server decides without the leader */
export function describeServed(
  call: string,
  { server, leader }: Route,
  isLocal: boolean,
  { world, err, entry }: Served,
): StepDescription {
  const role = isLocal
    ? ''
    : server === leader
      ? ', which leads'
      : `, which follows ${formatServer(world, leader)}`
  const sent = `${call}, at ${formatServer(world, server)}${role}`
  if (entry === undefined)
    return { text: `${sent}: ${err === null ? 'no answer' : formatError(err)}`, rules: [] }
  const effects = entry.effects.map((each) =>
    each.type === 'UPDATE' ? `UPDATE ${each.path}` : formatTransaction(each),
  )
  const types = entry.types.length > 0 ? ` with the type ${entry.types.join(', ')}` : ''
  return {
    text: `${sent}: the leader proposes ${effects.join(', ') || 'no change'}${types}`,
    rules: ['FILES-24'],
  }
}

export function describeRestart(
  world: ReplicasWorld,
  { server, version, saved, early }: Restart,
): StepDescription {
  const replayed = world.past.length - saved
  const clauses = [
    `${formatServer(world, server)} restarts`,
    version !== world.servers[server]!.version && ` with the ${version} version`,
    replayed > 0 && `, and replays the last ${replayed === 1 ? 'write' : `${replayed} writes`}`,
    early !== undefined && ` over a fuzzy snapshot, of which ${early} parts were saved earlier`,
  ]
  return { text: clauses.filter(Boolean).join(''), rules: ['FILES-46'] }
}

/** The versions, and only the fields in which the trees differ. The others would bury those. */
export function showServers({ servers }: ReplicasWorld): ShownState {
  const shown: Record<string, ShownPart> = {}
  for (const [at, { version }] of servers.entries()) shown[`server ${at + 1}`] = { version }
  const differences: string[] = []
  for (const path of new Set(servers.flatMap(({ memory }) => [...memory.tree.keys()]))) {
    const [one, other] = servers.map(({ memory }) => memory.tree.has(path) && describeZnode(memory, path))
    if (!one || !other) differences.push(`only server ${one ? 1 : 2} has ${path}`)
    else
      for (const name of Object.keys(other))
        if (one[name] !== other[name])
          differences.push(`${name} of ${path} is ${one[name]} on server 1, but ${other[name]} on server 2`)
  }
  return differences.length === 0 ? shown : { ...shown, differences }
}
