/** The `zoo.cfg` of simulated servers. */
import { digestOf } from '../../../spec/acl/acl-model.js'
import { hierarchical, type QuorumSystem } from '../../../spec/quorum/quorum.js'
import type { Settings } from '../../../spec/tree/tree-types.js'
import { behaviourOf, type ServerConfig, sessionTimeouts } from '../../server/config/config.js'
import { readConfigText } from '../../server/config/dynamic-config.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'

export const clientPort = 2181

/** The password of the superuser, who changes the members. */
export const password = 'secret'
/** The settings for runs with reconfigurations. */
export const changingKeys = {
  reconfigEnabled: true,
  standaloneEnabled: false,
  'DigestAuthenticationProvider.superDigest': digestOf(Buffer.from(`super:${password}`)),
}

/** A `server.N` line. @param isMoved whether a reconfiguration changes its quorum and election ports */
export function memberLine(sid: number, role: 'participant' | 'observer', isMoved = false): string {
  const ports = isMoved ? '2889:3889' : '2888:3888'
  return `server.${sid}=server${sid}:${ports}:${role};${clientPort}`
}

/** A list of version 0, with the usual addresses. */
export function parseLines(voters: readonly number[], observers: readonly number[]): EnsembleConfig {
  const lines = [
    ...voters.map((sid) => memberLine(sid, 'participant')),
    ...observers.map((sid) => memberLine(sid, 'observer')),
  ]
  return readConfigText(lines.join('\n'), 'zoo.cfg')
}

/** The first `voters` servers vote, and `others` overrides settings. Ticks are short, so that more happens in a run. */
export function configFile(
  sids: readonly number[],
  voters: number,
  others: Readonly<Record<string, number | string | boolean>>,
): string {
  const lines = sids.map((sid) => memberLine(sid, sid <= voters ? 'participant' : 'observer'))
  const keys = {
    dataDir: '/data',
    clientPort,
    tickTime: 500,
    initLimit: 6,
    syncLimit: 4,
    snapCount: 200,
    preAllocSize: 64,
    '4lw.commands.whitelist': '*',
    extendedTypesEnabled: true,
    'znode.container.checkIntervalMs': 1000,
    'znode.container.maxNeverUsedIntervalMs': 4000,
    localSessionsUpgradingEnabled: true,
    ...others,
  }
  return [...Object.entries(keys).map(([key, value]) => `${key}=${value}`), ...lines].join('\n')
}

/** The groups and weights for the spec; undefined for majorities. */
export function specGroups({ groups, weights }: EnsembleConfig): QuorumSystem | undefined {
  const weigh = (sid: bigint) => ({ sid: Number(sid), weight: Number(weights.get(sid) ?? 1n) })
  return groups.size === 0 ? undefined : hierarchical([...groups.values()].map((sids) => sids.map(weigh)))
}

/** The same configuration for the spec. */
export function specSettings(config: ServerConfig): Settings {
  const { min, max } = sessionTimeouts(config)
  const { skipAcl, extendedTypes, enforceQuota, superDigest, tickTime, reconfigEnabled } = config
  return {
    skipAcl,
    extendedTypes,
    enforceQuota,
    superDigest,
    tickTime,
    reconfigEnabled,
    ...behaviourOf(config),
    neverUsedInterval: config.containerMaxNeverUsedIntervalMs,
    minSessionTimeout: min,
    maxSessionTimeout: max,
  }
}
