/** A simulated operator copies the active configuration to a server whose voters have all moved away (RECONFIGURATION-86). */
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import { machineOf } from './addresses.js'
import { DurableData } from './oracle/durable-data.js'
import type { SimulatedEnsemble } from './simulated-ensemble.js'
import type { SimulatedMember } from './simulated-member.js'

/** Milliseconds between two looks at the servers. */
const interval = 20_000

const durable = new DurableData()

type EnsembleParts = Pick<SimulatedEnsemble, 'members' | 'network' | 'queue' | 'operator'>

/** Checks the servers periodically, as long as the simulation runs. */
export function copyFilesRegularly(ensemble: EnsembleParts): void {
  ensemble.queue.after(interval, () => {
    ensemble.operator?.updateStragglers()
    copyFiles(ensemble)
    copyFilesRegularly(ensemble)
  })
}

function copyFiles({ members, network }: EnsembleParts): void {
  for (const member of members) {
    // `kept` has the configurations on disk: `active`, and the last proposed one. A server with a `core` is serving.
    const { kept, server } = member
    if (server?.isStarted !== true || server.core !== undefined) continue
    const active = newestActive(members)
    const isNewer = versionOf(active) > versionOf(kept.active) && versionOf(active) > kept.overridden
    const isLost = isNewer && !knowsAnyVoter(member, network)
    if (!isLost) continue
    member.crash('kill')
    member.zooCfg.install(active)
    member.start()
  }
}

/** Among configurations with the same version, prefers the one without lines that an operator has added. */
function newestActive(members: readonly SimulatedMember[]): EnsembleConfig {
  // A process that crashed while it stored a list has that list only in its memory.
  const lists = members.map(({ disk, zooCfg }) => durable.lists(disk).active ?? zooCfg.active)
  const isBetter = (one: EnsembleConfig, other: EnsembleConfig) =>
    versionOf(one) === versionOf(other)
      ? one.members.size < other.members.size
      : versionOf(one) > versionOf(other)
  return lists.reduce((best, list) => (isBetter(list, best) ? list : best))
}

/** Whether another voter listens where a server's files say. */
function knowsAnyVoter({ sid, kept }: SimulatedMember, network: SimulatedEnsemble['network']): boolean {
  return [kept.active, kept.pending].some((list) =>
    [...(list?.members ?? [])].some(
      ([of, { role, election }]) =>
        of !== sid &&
        role === 'participant' &&
        election.some((address) => network.isOpen({ ...address, host: machineOf(address.host) })),
    ),
  )
}

const versionOf = (ensemble: EnsembleConfig | undefined): bigint => ensemble?.version ?? 0n
