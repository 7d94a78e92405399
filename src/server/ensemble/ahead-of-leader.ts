/** Warns that this server can't follow its leader, because of the leader's epoch or history (BROADCAST-26, BROADCAST-67, RESTORATION-46, HISTORY-24). */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Clock } from '../../base/platform/clock.js'
import type { Logger } from '../../base/platform/logger.js'
import { formatPath } from '../../base/text/format-path.js'
import { epochOf, formatHex } from '../../core/tree/zxid.js'
import type { ServerConfig } from '../config/config.js'
import { RepeatLimit } from '../repeat-limit.js'
import type { MemberData } from './member-data.js'

/** Refusals before the first warning. One or two are normal, if the leader is about to give up. */
const maxTries = 3
/** Milliseconds between two warnings. */
const period = 60_000

export class EpochRefusals {
  /** Whether the next attempt would end in the same refusal. */
  isLasting = false
  private offered = 0
  private times = 0
  private readonly warnings: RepeatLimit

  constructor(
    private readonly config: Pick<ServerConfig, 'dataDir' | 'dataLogDir'>,
    private readonly clock: Clock,
    logger: Logger,
  ) {
    this.warnings = new RepeatLimit((fields, message) => logger.warn(fields, message), 1, period)
  }

  /** The server has paused for this refusal, and pauses again only after another one. */
  endPause(): void {
    this.isLasting = false
  }

  /** A leader proposes an epoch. */
  proposed(epoch: number, leader: bigint, { epochs, tree }: Pick<MemberData, 'epochs' | 'tree'>): void {
    this.times = epoch === this.offered ? this.times + 1 : 1
    this.offered = epoch
    this.isLasting = epoch < epochs.accepted && this.times >= maxTries
    if (!this.isLasting) return
    const zxid = tree.lastProcessedZxid
    this.warn(
      'ahead',
      { leader: String(leader), epoch, acceptedEpoch: epochs.accepted, zxid: formatHex(zxid) },
      epochOf(zxid) > epoch ? this.ofData(leader) : ofEpoch(leader),
    )
  }

  /** This server has left its leader at a packet with a zxid. */
  leftAt(zxid: Zxid, leader: bigint): void {
    if (epochOf(zxid) <= this.offered) return
    this.warn(
      'behind',
      { leader: String(leader), epoch: this.offered, zxid: formatHex(zxid) },
      `this server can't follow the leader, server ${leader}, because the leader's data are of a later epoch than the one that it leads. ` +
        'Probably a backup was restored on a running Apache server. Save the leader’s data with zoospec backup, stop all servers, and run zoospec restore in the dataDir of each',
    )
  }

  /** The leader's history lacks a change that this server has committed. */
  lacksCommitted(explanation: string): void {
    this.warn('history', {}, explanation)
  }

  private warn(kind: string, fields: Readonly<Record<string, unknown>>, message: string): void {
    const now = this.clock.elapsed()
    this.isLasting = true
    this.warnings.tick(now)
    this.warnings.write(kind, now, fields, message)
  }

  private ofData(leader: bigint): string {
    const { dataDir, dataLogDir } = this.config
    const folders = [dataDir, ...(dataLogDir === null ? [] : [dataLogDir])].map((dir) =>
      formatPath(`${dir}/version-2`),
    )
    return (
      `this server can't follow the leader, server ${leader}, because its own data are of a later epoch. Probably a backup was restored in its directory alone. ` +
      'If not, it may have the only copy of some writes: first run zoospec postmortem on the directories of all servers. ' +
      `To keep the leader's data, stop this server, delete ${folders.join(' and ')}, and start it again. ` +
      'To restore the backup on all servers, do that too, and then run zoospec restore with the address of the leader'
    )
  }
}

const ofEpoch = (leader: bigint): string =>
  `this server can't follow the leader, server ${leader}, because it has accepted a later epoch, of a leader that failed. ` +
  `It can after the next election: restart server ${leader}`
