/** The leader's side of dynamic reconfiguration, for `leader-service.ts`: stores the new configuration, and decides whether it can keep leading. */
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { formatPath } from '../../base/text/format-path.js'
import { assert } from '../../core/assert.js'
import type { LeaderCore } from '../../core/broadcast/leader-core.js'
import { StorageError } from '../storage/errors.js'
import { makeZxid } from '../../core/tree/zxid.js'
import { configText, type EnsembleConfig, verifierOf, versionOf } from '../config/ensemble-config.js'
import type { Reconfiguration } from '../replication/reconfiguration.js'
import type { Configuration } from './configuration.js'
import type { Membership, RoleParts } from './role.js'

export class LeaderConfiguration implements Reconfiguration {
  /** @param parts with the members as they were when the role began */
  constructor(
    private readonly configuration: Configuration,
    private readonly parts: Pick<RoleParts, 'config' | 'members' | 'logger'>,
    private readonly leader: Pick<LeaderCore, 'upToDate'>,
  ) {}

  get standaloneEnabled(): boolean {
    return this.parts.config.standaloneEnabled
  }

  get active(): EnsembleConfig {
    return this.configuration.active
  }

  get isPending(): boolean {
    return this.configuration.seen !== this.configuration.active
  }

  /**
   * Whether the synchronized servers are a quorum of `next`. A follower that was made an observer is excluded: it will reconnect.
   */
  isQuorumSynced(next: EnsembleConfig): boolean {
    const { members } = this.active
    const synced = [...this.leader.upToDate].filter((sid) => members.get(sid)?.role !== 'observer')
    return verifierOf(next).isQuorum(new Set(synced))
  }

  /** RECONFIGURATION-20: stores a proposed configuration. Returns an error code if that fails (RECONFIGURATION-11). */
  propose(next: EnsembleConfig): number {
    assert(!this.isPending, 'RECONFIGURATION-20', 'at most one configuration is pending')
    const { version, howToChoose } = this.configuration
    if (versionOf(next) <= version) {
      this.parts.logger.error(
        {},
        `reconfig is refused: the list of members has version ${version.toString(16)}, but the data has only reached zxid ${versionOf(next).toString(16)}, as after a reset. To reset the list too, stop all servers. On each, ${howToChoose}`,
      )
      return ErrorCode.SystemError
    }
    try {
      this.configuration.propose(configText(next))
      return ErrorCode.Ok
    } catch (error) {
      if (!(error instanceof StorageError)) throw error
      this.parts.logger.error({ file: formatPath(error.file) }, `reconfig is refused: ${error.message}`)
      return ErrorCode.SystemError
    }
  }

  /** BROADCAST-103: the epoch is established, and with it the configuration of NEWLEADER. @returns as `activate` */
  establish(epoch: number): boolean {
    const config = this.configuration.ofLeader(makeZxid(epoch))
    this.configuration.accept(config)
    return this.activate(config)
  }

  /** RECONFIGURATION-23: activates a committed configuration. @returns whether this server can keep leading */
  activate(config: string): boolean {
    this.configuration.activate(config)
    assert(
      !this.isPending || this.configuration.hasFailed,
      'RECONFIGURATION-23',
      'a leader activates the configuration that it commits',
    )
    return this.leadsBy(this.active, this.parts.members.sid)
  }

  /** RECONFIGURATION-30: whether a server could lead once a configuration is active. */
  canLead(sid: bigint, config: string): boolean {
    return this.leadsBy(this.configuration.after(config) ?? this.active, sid)
  }

  /** A leader must be a voter. This server can continue to lead only if its quorum address is unchanged, too. */
  private leadsBy(ensemble: EnsembleConfig, sid: bigint): boolean {
    const { members } = this.parts
    const member = ensemble.members.get(sid)
    if (member?.role !== 'participant') return false
    const addresses = (of: Membership['ownQuorumAddresses']) => of.map(({ host, port }) => `${host} ${port}`)
    return (
      sid !== members.sid || addresses(member.quorum).join() === addresses(members.ownQuorumAddresses).join()
    )
  }
}
