/** The leader's side of dynamic reconfiguration, for `leader-service.ts`: stores the new configuration, and decides whether it can keep leading. */
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import type { LeaderCore } from '../../core/broadcast/leader-core.js'
import { StorageError } from '../storage/errors.js'
import { makeZxid } from '../../core/tree/zxid.js'
import { configText, type EnsembleConfig, verifierOf } from '../config/ensemble-config.js'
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

  /** A follower that has become an observer counts no more: it is about to return as one. */
  isQuorumSynced(next: EnsembleConfig): boolean {
    const { members } = this.active
    const synced = [...this.leader.upToDate].filter((sid) => members.get(sid)?.role !== 'observer')
    return verifierOf(next).isQuorum(new Set(synced))
  }

  /** RECONFIGURATION-20; RECONFIGURATION-11 if this server can't store it */
  propose(next: EnsembleConfig): number {
    try {
      this.configuration.propose(configText(next))
      return ErrorCode.Ok
    } catch (error) {
      if (!(error instanceof StorageError)) throw error
      this.parts.logger.error({ file: error.file }, `reconfig is refused: ${error.message}`)
      return ErrorCode.SystemError
    }
  }

  /** BROADCAST-103: the epoch is established, and with it the configuration of NEWLEADER. @returns as `activate` */
  establish(epoch: number): boolean {
    const config = this.configuration.ofLeader(makeZxid(epoch))
    this.configuration.accept(config)
    return this.activate(config)
  }

  /** RECONFIGURATION-23 @returns whether this server can lead by it */
  activate(config: string): boolean {
    this.configuration.activate(config)
    return this.leadsBy(this.active, this.parts.members.sid)
  }

  /** RECONFIGURATION-30: whether a server could lead once a configuration is active. */
  canLead(sid: bigint, config: string): boolean {
    return this.leadsBy(this.configuration.after(config) ?? this.active, sid)
  }

  /** It votes; this server also has to keep its quorum address. */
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
