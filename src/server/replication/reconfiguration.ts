/** Validates a `reconfig` request on the leader, and computes the configuration to propose. */
import { ErrorCode, type Zxid } from '../../../spec/vocabulary/index.js'
import type { EnsembleConfig } from '../config/ensemble-config.js'
import { nextConfiguration, type ReconfigRequest } from '../config/next-configuration.js'

export interface Reconfiguration {
  /** The leader's active configuration. */
  readonly active: EnsembleConfig
  /** Whether a newer configuration was proposed and is not active yet. */
  readonly isPending: boolean
  /** The key `standaloneEnabled` of `zoo.cfg`. */
  readonly standaloneEnabled: boolean
  /** RECONFIGURATION-11: whether the leader and its synchronized followers make a quorum of a new configuration. */
  isQuorumSynced(next: EnsembleConfig): boolean
  /**
   * RECONFIGURATION-20: the next proposal carries this configuration, whose version is that proposal's zxid. Called while the
   * transaction is built, so both are proposed in one step. @returns 0, or the code of the error that prevents it
   */
  propose(next: EnsembleConfig): number
}

/**
 * RECONFIGURATION-11: the configuration that a leader may propose, or the error's code. A `curConfigId` of -1 accepts any
 * version.
 */
export function acceptedConfiguration(
  leader: Reconfiguration,
  request: ReconfigRequest,
  zxid: Zxid,
): EnsembleConfig | number {
  const { active, isPending, standaloneEnabled } = leader
  // Only one change may be pending, because commits and elections consult two configurations at most.
  if (isPending) return ErrorCode.ReconfigInProgress
  const { curConfigId } = request
  if (curConfigId !== -1n && curConfigId !== (active.version ?? 0n)) return ErrorCode.BadVersion
  const next = nextConfiguration(active, request, { standaloneEnabled, zxid })
  if (typeof next === 'number') return next
  // Without a quorum of the new configuration, neither this change nor any later write could be committed.
  return leader.isQuorumSynced(next) ? next : ErrorCode.NewConfigNoQuorum
}
