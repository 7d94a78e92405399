/**
 * Backup and restore on an ensemble member, for `ensemble-server.ts`. Only the leader restores: it replaces its data, and the others receive
 * that data after a new election. `spec/restoration` defines the reported outcomes.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import { inBackground } from '../storage/background-disk.js'
import { sorted } from '../storage/names.js'
import { epochOf, formatHex, lastCounter, lastEpoch, makeZxid } from '../../core/tree/zxid.js'
import type { Clock } from '../../base/platform/clock.js'
import { BackupError } from '../backup/backup.js'
import type { BackupHost } from '../backup/backup-service.js'
import type { ServerConfig } from '../config/config.js'
import type { MemberData } from './member-data.js'
import type { Role } from './role.js'

/** The member as its backup needs it. */
export interface BackupMember {
  role(): Role | undefined
  leader(): bigint
}

/** The outcome of the election that a restore forces. `late`: no leader was established within the timeout. */
type ElectionOutcome = 'leads' | 'follows' | 'stops' | 'late'

export class MemberBackup implements BackupHost {
  private awaited: ((outcome: ElectionOutcome) => void) | undefined

  /** Milliseconds that an election and the synchronization of a quorum may take. */
  private readonly timeout: number

  constructor(
    private readonly clock: Clock,
    { initLimit, syncLimit, tickTime }: ServerConfig,
    private readonly data: MemberData,
    private readonly member: BackupMember,
  ) {
    this.timeout = Math.max(10_000, 2 * (initLimit + syncLimit) * tickTime)
  }

  restoreRefusal(): string | undefined {
    const role = this.member.role()
    if (role?.core === undefined) return 'this server has no leader now'
    // RESTORATION-10
    if (role.name !== 'leading')
      return `only the leader can restore a snapshot, for all servers: ask server ${this.member.leader()}`
    // RESTORATION-12
    const keeping = (role.learners ?? []).filter(({ dropsLog }) => !dropsLog).map(({ sid }) => sid)
    if (keeping.length === 0) return undefined
    return (
      `server ${keeping.join(' and ')} would keep the earlier log, and could bring its data back: Apache's servers do so. ` +
      'Stop all servers, restore the backup in the dataDir of each, then start them'
    )
  }

  async takeSnapshot(): Promise<string | undefined> {
    return this.member.role()?.core === undefined
      ? undefined
      : this.data.directory.housekeeping.takeSnapshot()
  }

  /**
   * The restored tree gets the last zxid of the leader's epoch, which no transaction uses. If the snapshot (`newest`) is from a
   * later epoch, the leader first accepts that epoch and forces an election, which yields a higher one.
   */
  async nextZxid(newest: Zxid): Promise<Zxid> {
    const { epochs } = this.data
    const epoch = epochOf(newest)
    if (epoch >= lastEpoch - 1)
      throw new BackupError('invalid', `no epoch is left after zxid ${formatHex(newest)}`)
    if (epoch > epochs.current) {
      this.checkLeads()
      const accepted = epochs.writeAccepted(Math.max(epochs.accepted, epoch)) // RESTORATION-20
      this.data.busy(accepted.catch(() => {}))
      await accepted
      this.checkLeads()
      const outcome = await this.roleAfter(async () => this.data.endEpoch())
      if (outcome !== 'leads') throw this.unchanged(outcome)
    }
    return makeZxid(epochs.current, lastCounter)
  }

  async replaceTree(tree: DataTree, draft: string): Promise<Zxid> {
    this.checkLeads()
    const { data } = this
    const restored = tree.lastProcessedZxid
    if (epochOf(restored) !== data.epochs.current)
      throw new BackupError(
        'unavailable',
        'there was another election meanwhile; nothing is restored, try again',
      )
    const outcome = await this.roleAfter(() => data.restore(tree, draft)) // RESTORATION-21
    if (outcome !== 'stops' && outcome !== 'late' && (await this.hasSnapshot(restored)))
      return data.tree.lastProcessedZxid // RESTORATION-30
    throw outcome === 'leads' ? this.unchanged(outcome) : this.unknown(outcome)
  }

  /** The server serves, and a quorum has its data. */
  established(isOwn: boolean): void {
    this.awaited?.(isOwn ? 'leads' : 'follows')
  }

  /** The server stops. */
  ended(): void {
    this.awaited?.('stops')
  }

  private checkLeads(): void {
    const refusal = this.restoreRefusal()
    if (refusal !== undefined) throw new BackupError('unavailable', refusal)
  }

  /** Whether the disk still has a restored snapshot: another leader's replaces it. */
  private async hasSnapshot(restored: Zxid): Promise<boolean> {
    const { disk, folder } = this.data.directory.place
    return sorted('snapshot', await inBackground(disk).list(folder)).some(({ zxid }) => zxid === restored)
  }

  /** RESTORATION-31, RESTORATION-33: the error for a restore that certainly had no effect. */
  private unchanged(outcome: ElectionOutcome): BackupError {
    const why = {
      leads: 'another server led meanwhile, with the earlier data',
      follows: `server ${this.member.leader()} leads now`,
      stops: 'the server stops',
      late: `no leader was elected in ${this.timeout} ms`,
    }[outcome]
    return new BackupError('unavailable', `nothing is restored, because ${why}; try again on the leader`)
  }

  /** RESTORATION-32: the error for a restore whose outcome is unknown. */
  private unknown(outcome: ElectionOutcome): BackupError {
    const why = {
      leads: '',
      follows: `server ${this.member.leader()} was elected, with the restored data or with the earlier`,
      stops: 'the server stops before a quorum has the restored data; it may still take them over',
      late: `no quorum has taken the restored data over in ${this.timeout} ms; it may still do so`,
    }[outcome]
    return new BackupError('unknown', `${why}. Check the data before you retry`)
  }

  /** Resigns, and resolves with the next election's outcome. @param last runs before the learners are disconnected */
  private roleAfter(last: () => Promise<void>): Promise<ElectionOutcome> {
    const { clock, timeout } = this
    return new Promise((resolve) => {
      const settle = (outcome: ElectionOutcome) => {
        cancel()
        this.awaited = undefined
        resolve(outcome)
      }
      const cancel = clock.every(timeout, () => settle('late'))
      this.awaited = settle
      this.member.role()!.retire('a snapshot is restored', last)
    })
  }
}
