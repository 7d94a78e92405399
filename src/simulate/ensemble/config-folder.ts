/** A simulated machine's configuration folder: the list of its `zoo.cfg`, and the pending one beside it. Both survive crashes. */
import { type EnsembleConfig, versionOf } from '../../server/config/ensemble-config.js'
import type { Member } from '../../server/config/members.js'
import type { ListCopies } from '../../server/ensemble/stored-lists.js'
import { withOwnLine, withoutVersion } from './edit-list.js'

export class ConfigFolder {
  active: EnsembleConfig
  pending: EnsembleConfig | undefined
  isReadOnly = false
  /** Whether an operator's edit has left `reconfigEnabled` in `zoo.cfg`. */
  hasKey = true
  /** Whether an operator has written the list, and not merely generated the first one again. */
  isEdited = false
  /** Whether the server has written the list, or could have replaced its first one at any time. */
  isMaintained = true

  /** @param first the list of its first `zoo.cfg` */
  constructor(
    private readonly sid: bigint,
    private readonly first: EnsembleConfig,
  ) {
    this.active = first
  }

  get ownLine(): Member {
    return this.active.members.get(this.sid) ?? this.first.members.get(this.sid)!
  }

  /** An operator replaces the list. */
  write(list: EnsembleConfig): void {
    this.active = list
    this.isEdited = true
    this.isMaintained = false
  }

  /** The server runs, but doesn't write here. A file that it has written earlier is still its own. */
  missWrites(): void {
    if (versionOf(this.active) === 0n) this.isMaintained = false
  }

  /** The folder is lost, and `zoo.cfg` is generated again. */
  regenerate(): void {
    this.active = this.first
    this.pending = undefined
    this.hasKey = true
    this.isEdited = this.isMaintained = false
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
    this.write(withoutVersion(withOwnLine(sid, active)))
  }

  /** RECONFIGURATION-86: an operator copies another server's active list with its version, and adds a removed server's line. */
  install(list: EnsembleConfig): void {
    this.active = withOwnLine(this.sid, list)
    this.isEdited = false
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
        if (this.isReadOnly) this.missWrites()
        // RECONFIGURATION-36: until it is added, a server needs its own line in `zoo.cfg`.
        if (!isWritable() || !(list.members.has(this.sid) || versionOf(this.active) > 0n)) return
        this.active = list
        this.isEdited = false
        this.isMaintained = true
      },
    }
  }
}
