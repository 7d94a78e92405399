/**
 * The ensemble's configuration as one server knows it (BROADCAST-100 to 105): the active one, and the one that a leader has
 * proposed since, which is called "seen".
 */
import type { Logger } from '../../base/platform/logger.js'
import { counterOf } from '../../core/tree/zxid.js'
import { StorageError } from '../storage/errors.js'
import { ConfigError } from '../config/config-error.js'
import { readConfigText } from '../config/dynamic-config.js'
import { configText, type EnsembleConfig, hasSameVotes } from '../config/ensemble-config.js'
import type { Member } from '../config/members.js'

/** Stores configurations durably. A failed write throws StorageError if the configuration changes the voters. */
export interface ConfigurationFiles {
  /** Stores a proposed configuration for the next start. */
  keepSeen(text: string): void
  keepActive(ensemble: EnsembleConfig): void
  /** The file that has the stored proposal, for messages. */
  readonly seenFile?: string | undefined
  /** Deletes the stored proposal. */
  dropSeen(): void
  /**
   * Whether `leaveToLog` has recorded a failed write, so that a start must recover the configuration from the transaction log.
   */
  readonly isInLog: boolean
  leaveToLog(): void
}

interface ConfigurationOptions {
  /** `reconfigEnabled`: whether newer configurations of other servers are adopted. */
  readonly isVersioned: boolean
  readonly logger: Logger
  /** Undefined if configurations are not stored. */
  readonly files?: ConfigurationFiles | undefined
  /** The active configuration, if it is later than the one in `zoo.cfg`. */
  readonly active?: EnsembleConfig | undefined
  /** A configuration that was proposed but not activated before the restart. */
  readonly seen?: EnsembleConfig | undefined
  /** This server's line, if `zoo.cfg` may lack it (RECONFIGURATION-36). */
  readonly own?: Member | undefined
}

export class Configuration {
  private proposed: EnsembleConfig | undefined
  /** The highest version received from a peer whose voters equal those of the active configuration. */
  private sameVotersVersion = 0n
  /** The last text of each server, to skip repeated ones: every notification has it. */
  private readonly heard = new Map<bigint, string>()

  private current: EnsembleConfig
  private changed: (isActive: boolean) => void = () => {}

  /** @param first the configuration in `zoo.cfg` */
  constructor(
    readonly first: EnsembleConfig,
    private readonly options: ConfigurationOptions,
  ) {
    this.current = options.active ?? first
    this.proposed = options.seen
  }

  /** Sets the callback for changes of the seen or (`isActive`) of the active configuration. */
  watch(changed: (isActive: boolean) => void): void {
    this.changed = changed
  }

  get active(): EnsembleConfig {
    return this.current
  }

  /** BROADCAST-100: the one that was proposed last, if it is newer than the active one; else that. */
  get seen(): EnsembleConfig {
    const { proposed } = this
    return proposed !== undefined && versionOf(proposed) > versionOf(this.current) ? proposed : this.current
  }

  /**
   * This server's line. A server that was removed, or isn't added yet, keeps the one of its start (RECONFIGURATION-34).
   */
  memberOf(sid: bigint): Member | undefined {
    const { current, first } = this
    return current.members.get(sid) ?? first.members.get(sid) ?? this.options.own
  }

  get seenFile(): string | undefined {
    return this.options.files?.seenFile
  }

  /** BROADCAST-94: the version that this server reports to its leader. */
  get version(): bigint {
    return versionOf(this.current)
  }

  /** RECONFIGURATION-46: the active version, if a reconfig has made it and this server adopts configurations. */
  get lastReconfig(): bigint | undefined {
    return this.options.isVersioned && counterOf(this.version) !== 0n ? this.version : undefined
  }

  /** BROADCAST-68, BROADCAST-105: the latest version that a learner may have. Only without reconfiguration do equal voters suffice. */
  get latestWithSameVoters(): bigint {
    return !this.options.isVersioned && this.sameVotersVersion > this.version
      ? this.sameVotersVersion
      : this.version
  }

  /** BROADCAST-101: the text in a leader's NEWLEADER. @param zxid the epoch's */
  ofLeader(zxid: bigint): string {
    const { isVersioned } = this.options
    const version = versionOf(this.seen)
    return configText({ ...this.seen, version: isVersioned && version === 0n ? zxid : version })
  }

  /** RECONFIGURATION-20: this server proposes a configuration. Throws StorageError if it can't be kept. */
  propose(text: string): void {
    this.see(text, (keep) => keep())
  }

  /**
   * BROADCAST-102, RECONFIGURATION-22: a leader has proposed a configuration. It replaces the seen one, even if that is newer: an
   * earlier leader proposed that, and never committed it (RECONFIGURATION-41).
   */
  accept(text: string): void {
    this.see(text, (keep) => this.isKept(keep))
  }

  /** At the start, recovers a configuration that only the log has. @param text `/zookeeper/config` after the log's replay */
  recall(text: string): void {
    if (this.options.files?.isInLog !== true || text === '') return
    const logged = this.read(text, 'the log')
    if (logged !== undefined && versionOf(logged) > versionOf(this.seen)) this.accept(text)
  }

  /** Records a proposal. @param write runs the disk write `keep`, and decides whether its failure throws */
  private see(text: string, write: (keep: () => void) => void): void {
    const sent = this.read(text, 'the leader')
    if (sent === undefined) return
    this.compare(sent)
    const { files, isVersioned } = this.options
    if (!isVersioned || configText(sent) === configText(this.seen)) return
    if (versionOf(sent) > this.version) write(() => files?.keepSeen(text))
    else files?.dropSeen()
    this.proposed = sent
    this.changed(false)
  }

  /** BROADCAST-103, RECONFIGURATION-24: a proposed configuration is committed. A newer one that was proposed since stays pending. */
  activate(text: string): void {
    const next = this.after(text)
    if (next !== undefined && next !== this.current) this.take(next)
  }

  /** The active configuration once a proposed one is committed; undefined if this server adopts none. */
  after(text: string): EnsembleConfig | undefined {
    if (!this.options.isVersioned) return undefined
    const sent = this.read(text, 'the leader')
    return sent !== undefined && versionOf(sent) > this.version ? sent : this.current
  }

  /** ELECTION-77: another server has sent its configuration. @returns whether this server has other servers in its list now */
  received(from: bigint, text: string | null, isLooking: boolean): boolean {
    if (text === null || text === '' || this.heard.get(from) === text) return false
    const sent = this.read(text, `server ${from}`)
    const isNewer = sent !== undefined && versionOf(sent) > this.version
    // A newer configuration is adopted only during an election. Until then its text isn't cached, so it is examined again.
    if (!isNewer || isLooking || !this.options.isVersioned) this.heard.set(from, text)
    if (!isNewer) return false
    this.compare(sent)
    if (!this.options.isVersioned) {
      if (versionOf(sent) > this.latestWithSameVoters) this.warn(from, sent)
      return false
    }
    if (!isLooking) return false
    const before = this.current
    this.take(sent)
    return serversOf(before) !== serversOf(sent)
  }

  private take(ensemble: EnsembleConfig): void {
    const { files, logger } = this.options
    const isKept = this.isKept(() => files?.keepActive(ensemble))
    this.current = ensemble
    logger.info({}, `ensemble configuration ${this.version.toString(16)} activated`)
    if (isKept && this.seen === ensemble) files?.dropSeen()
    this.changed(true)
  }

  /** RECONFIGURATION-22: tries a disk write. A failure doesn't stop the server, whose log has the configuration too. */
  private isKept(keep: () => void): boolean {
    const { files, logger } = this.options
    try {
      keep()
      return true
    } catch (error) {
      if (!(error instanceof StorageError)) throw error
      logger.error({ file: error.file }, `${error.message}; until then only its log has the configuration`)
      files?.leaveToLog()
      return false
    }
  }

  private compare(sent: EnsembleConfig): void {
    if (versionOf(sent) > this.sameVotersVersion && hasSameVotes(sent, this.current))
      this.sameVotersVersion = versionOf(sent)
  }

  private warn(from: bigint, sent: EnsembleConfig): void {
    const lines = configText(sent).replaceAll('\n', ' ')
    this.options.logger.warn(
      { from: String(from) },
      `server ${from} has configuration ${versionOf(sent).toString(16)} with other voters, and reconfigEnabled is not set; put these lines into this server's zoo.cfg and restart it: ${lines}`,
    )
  }

  private read(text: string, from: string): EnsembleConfig | undefined {
    try {
      return readConfigText(text, `the configuration of ${from}`)
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error
      this.options.logger.warn({}, `${error.message}; ignored`)
      return undefined
    }
  }
}

function versionOf({ version = 0n }: EnsembleConfig): bigint {
  return version
}

function serversOf(ensemble: EnsembleConfig): string {
  return configText({ ...ensemble, version: 0n })
}
