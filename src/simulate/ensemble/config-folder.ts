/** A simulated machine's configuration folder: the list of its `zoo.cfg`, and the pending one beside it. Both survive crashes. */
import { type EnsembleConfig, versionOf } from '../../server/config/ensemble-config.js'
import type { ListCopies } from '../../server/ensemble/stored-lists.js'

export class ConfigFolder {
  active: EnsembleConfig
  pending: EnsembleConfig | undefined
  isReadOnly = false

  /** @param first the list of its first `zoo.cfg` */
  constructor(
    private readonly sid: bigint,
    private readonly first: EnsembleConfig,
  ) {
    this.active = first
  }

  /** Whether an operator has written the list, as in `relistIfRemoved`. */
  get isEdited(): boolean {
    return versionOf(this.active) === 0n && this.active !== this.first
  }

  /** The folder is lost, and `zoo.cfg` is generated again. */
  regenerate(): void {
    this.active = this.first
    this.pending = undefined
  }

  /**
   * RECONFIGURATION-36: a removed server doesn't start. As its error advises, an operator writes the members to `zoo.cfg`, with this
   * server as an observer.
   * @param stored the lists in its data directory
   */
  relistIfRemoved(stored: readonly (EnsembleConfig | undefined)[]): void {
    const { sid, active } = this
    const later = [...stored, this.pending].filter((list) => versionOf(list) > versionOf(active))
    if ([active, ...later].some((list) => list!.members.has(sid))) return
    this.active = { ...this.withOwnLine(active), version: 0n }
  }

  /** RECONFIGURATION-86: an operator copies another server's active list with its version, and adds a removed server's line. */
  install(list: EnsembleConfig): void {
    this.active = list.members.has(this.sid) ? list : this.withOwnLine(list)
  }

  /** @param isRunning false once the process has crashed, since its current step still runs to the end */
  openCopies(isRunning: () => boolean): ListCopies {
    const isWritable = () => isRunning() && !this.isReadOnly
    return {
      pendingFile: 'zoo.cfg.dynamic.next',
      readPending: () => this.pending,
      writePending: (list) => {
        if (isWritable()) this.pending = list
      },
      writeActive: (list) => {
        // RECONFIGURATION-36: until it is added, a server needs its own line in `zoo.cfg`.
        if (isWritable() && (list.members.has(this.sid) || versionOf(this.active) > 0n)) this.active = list
      },
    }
  }

  private withOwnLine(list: EnsembleConfig): EnsembleConfig {
    const own = [this.sid, { ...this.first.members.get(this.sid)!, role: 'observer' }] as const
    return { ...list, members: new Map([...list.members, own].sort(([a], [b]) => Number(a - b))) }
  }
}
