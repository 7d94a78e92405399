/**
 * The ensemble's configuration as one server knows it (BROADCAST-100 to 105): the active one, and the one that a leader has
 * proposed since, which is called "seen".
 */
import type { Logger } from '../../base/platform/logger.js'
import { assert } from '../../core/assert.js'
import { StorageError } from '../storage/errors.js'
import { ConfigError } from '../config/config-error.js'
import { readConfigText, readServersText } from '../config/dynamic-config.js'
import {
  configText,
  type EnsembleConfig,
  hasSameServers,
  hasSameVotes,
  isFromReconfig,
  serversText,
  verifierOf,
  versionOf,
} from '../config/ensemble-config.js'
import type { Member } from '../config/members.js'
import { agrees, hasAddressOf, isWildcard } from './compare-lists.js'
import type { LoadedData, StoredLists } from './stored-lists.js'

interface ConfigurationOptions {
  /** `reconfigEnabled`: whether first lists get a version, and are adopted from other servers. */
  readonly isVersioned: boolean
  readonly logger: Logger
  /** Undefined if configurations are not stored. */
  readonly files?: StoredLists | undefined
  /** This server's line, if `zoo.cfg` may lack it (RECONFIGURATION-36). */
  readonly own?: Member | undefined
}

/** The lists by which a server counts. `seen` is the proposed configuration, or else `active`. */
export type CountedLists = Pick<Configuration, 'active' | 'seen' | 'previous'>

const noLists: readonly EnsembleConfig[] = []

export class Configuration {
  private proposed: EnsembleConfig | undefined
  /** The highest version received from a peer whose voters equal those of the active configuration. */
  private sameVotersVersion = 0n
  /** The last text of each server, to skip repeated ones: every notification has it. */
  private readonly heard = new Map<bigint, string>()

  /** HISTORY-30: the lists of this server's last leaders. */
  private remembered: readonly EnsembleConfig[] = []
  /** The same lists, unless they all have the votes of this server's own. */
  private unlike = noLists

  private current: EnsembleConfig
  /** The active configuration at the start, if configurations are stored. */
  private opened: EnsembleConfig | undefined
  private changed: (isActive: boolean) => void = () => {}
  private failed: (error: StorageError) => void = () => {}
  /** RECONFIGURATION-22: a configuration couldn't be stored. The server must send nothing more. */
  hasFailed = false

  /** @param first the configuration in `zoo.cfg` */
  constructor(
    readonly first: EnsembleConfig,
    private readonly options: ConfigurationOptions,
  ) {
    this.current = first
  }

  /** RECONFIGURATION-52: decides the lists of this start, once the data is loaded. Throws if the server must not start. */
  open(data: LoadedData): void {
    const { files } = this.options
    if (files === undefined) return
    files.open(data)
    this.current = this.opened = files.active
    this.proposed = files.pending
  }

  /** HISTORY-33: whether an operator has chosen the list of this start, or it replaces a reconfig with the same voters. */
  isChosen({ logged, currentEpoch }: LoadedData): boolean {
    const row = this.options.files?.decide(logged, currentEpoch).row
    return row === 'chosen' || row === 'static'
  }

  /** @param lines lists from `toRemembered` */
  remember(lines: readonly string[]): void {
    this.remembered = lines.map((line) => readServersText(line, 'a list in the file history'))
    const before = this.unlike.map(serversText).join()
    const isAlike = this.remembered.every((list) => hasSameVotes(list, this.current))
    this.unlike = isAlike ? noLists : this.remembered
    if (!this.hasLeadersVersion && this.unlike.map(serversText).join() !== before) this.changed(false)
  }

  /** A leader's configuration as one line. A leader that sends none is taken to have this server's. */
  toRemembered(text: string | undefined): string {
    return serversText((text ? this.read(text, 'the leader') : undefined) ?? this.current)
  }

  /** HISTORY-31: the remembered lists, if any of them differs from this server's own. A leader needs a quorum of each of them too. */
  get previous(): readonly EnsembleConfig[] {
    return this.hasLeadersVersion ? noLists : this.unlike
  }

  /** HISTORY-32: whether no write was committed without a server. Returns undefined if this server knows of no leader. */
  isInEveryQuorum(sid: bigint): boolean | undefined {
    const needs = (list: EnsembleConfig) => {
      const verifier = verifierOf(list)
      return !verifier.isQuorum(verifier.voters.difference(new Set([sid])))
    }
    const lists = this.hasLeadersVersion ? [this.current, this.seen] : this.remembered
    return lists.length === 0 ? undefined : lists.every(needs)
  }

  /** HISTORY-31: whether the list has changed by a restart, and a server had no vote in any list of an earlier leader. */
  isNewVoter(sid: bigint): boolean {
    return this.previous.length > 0 && !this.previous.some((list) => verifierOf(list).isVoter(sid))
  }

  /** A configuration with a version comes from a leader, so the stored ones tell by which lists that leader has counted. */
  private get hasLeadersVersion(): boolean {
    return versionOf(this.seen) > 0n
  }

  /** Sets the callbacks for changes of the seen or (`isActive`) of the active configuration, and for a failed write. */
  watch(changed: (isActive: boolean) => void, failed: (error: StorageError) => void): void {
    this.changed = changed
    this.failed = failed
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

  /** RECONFIGURATION-57: the line whose election port this server opens at its start. */
  startingLine(sid: bigint): Member {
    return this.options.files?.ownLine ?? this.memberOf(sid)!
  }

  /** RECONFIGURATION-57: whether the starting line has a wildcard. The active list may name a host that isn't local. */
  listensEverywhere(sid: bigint): boolean {
    return isWildcard(this.startingLine(sid))
  }

  /** RECONFIGURATION-57c: whether this server has started at another address than the one that the ensemble still has. */
  hasMovedUnannounced(sid: bigint): boolean {
    const own = this.memberOf(sid)!
    // After an override on this server alone, it adopts the overridden list again from the others.
    const atStart = (this.version === this.overridden ? this.current : this.opened)?.members.get(sid)
    return atStart !== undefined && hasAddressOf(own, atStart) && !hasAddressOf(own, this.startingLine(sid))
  }

  /** RECONFIGURATION-57b: whether this server starts at its stored address, although `zoo.cfg` has another one. */
  ignoresListedAddress(sid: bigint): boolean {
    const listed = this.first.members.get(sid)
    return listed !== undefined && !hasAddressOf(listed, this.startingLine(sid))
  }

  get seenFile(): string | undefined {
    return this.options.files?.pendingFile
  }

  get howToMoveAll(): string | undefined {
    return this.options.files?.howToMoveAll
  }

  get howToChoose(): string | undefined {
    return this.options.files?.howToChoose
  }

  /** RECONFIGURATION-54: without `reconfigEnabled`, a server adopts only the reconfigs after this zxid. */
  get overridden(): bigint {
    return this.options.files?.overridden ?? 0n
  }

  /** BROADCAST-94: the version that this server reports to its leader. */
  get version(): bigint {
    return versionOf(this.current)
  }

  /** RECONFIGURATION-46: the active version, if a reconfig has made it. */
  get lastReconfig(): bigint | undefined {
    return isFromReconfig(this.current) ? this.version : undefined
  }

  /** BROADCAST-68, BROADCAST-105: the latest version that a learner may have. */
  get latestWithSameVoters(): bigint {
    return this.sameVotersVersion > this.version ? this.sameVotersVersion : this.version
  }

  /** RECONFIGURATION-46: whether a server's notifications show a list of version 0 with the votes of the last reconfig. */
  hasStaticCopy(sid: bigint): boolean {
    const text = this.lastReconfig === undefined ? undefined : this.heard.get(sid)
    const sent = text === undefined ? undefined : this.read(text, `server ${sid}`)
    return sent !== undefined && versionOf(sent) === 0n && hasSameVotes(sent, this.current)
  }

  /** RECONFIGURATION-22: a restart would find the configurations by which this server acts. */
  assertStored(): void {
    const { files } = this.options
    const isStored =
      files === undefined || (files.active === this.current && (files.pending ?? files.active) === this.seen)
    assert(isStored, 'RECONFIGURATION-22', 'a server acts only by configurations that are on disk')
  }

  /** BROADCAST-101: the text in a leader's NEWLEADER. @param zxid the epoch's */
  ofLeader(zxid: bigint): string {
    const { isVersioned } = this.options
    const version = versionOf(this.seen)
    return configText({ ...this.seen, version: isVersioned && version === 0n ? zxid : version })
  }

  /** RECONFIGURATION-20: this server proposes a configuration. Throws StorageError if it can't be kept. */
  propose(text: string): void {
    try {
      this.see(text)
    } catch (error) {
      // The file may be in place, although its zxid now goes to the refusal.
      this.store(() => this.options.files?.dropSeen())
      throw error
    }
  }

  /**
   * BROADCAST-102, RECONFIGURATION-22: a leader has proposed a configuration. It replaces the seen one, even if that is newer: an
   * earlier leader proposed that, and never committed it (RECONFIGURATION-41).
   */
  accept(text: string): void {
    this.store(() => this.see(text))
  }

  private see(text: string): void {
    const sent = this.read(text, 'the leader')
    if (sent === undefined) return
    this.compare(sent)
    const next = this.adopts(sent) && versionOf(sent) > this.version ? sent : this.current
    if (configText(next) === configText(this.seen)) return
    const { files } = this.options
    if (next === this.current) files?.dropSeen()
    else files?.keepSeen(next)
    this.proposed = next
    this.changed(false)
  }

  /**
   * RECONFIGURATION-55: the history of an established leader has a reconfig that the leader hasn't announced.
   * @param text the configuration of NEWLEADER
   */
  reconcile(sid: bigint, logged: EnsembleConfig, text: string): void {
    if (versionOf(logged) <= versionOf(this.seen) || versionOf(logged) <= this.overridden) return
    const { files, isVersioned } = this.options
    const sent = text === '' ? undefined : this.read(text, 'the leader')
    const isStatic = !isVersioned && this.version === 0n
    // The history may be a copy of another ensemble's.
    const isOwn = sent !== undefined && agrees(sid, [sent], [logged])
    if (!isStatic && isOwn && !hasSameVotes(sent, this.current)) this.take(logged)
    else this.store(() => files?.override(versionOf(logged)))
  }

  /** BROADCAST-103, RECONFIGURATION-24: a proposed configuration is committed. A newer one that was proposed since stays pending. */
  activate(text: string): void {
    const next = this.after(text)
    if (next !== undefined && next !== this.current) this.take(next)
  }

  /** The active configuration once a proposed one is committed; undefined if this server doesn't adopt it. */
  after(text: string): EnsembleConfig | undefined {
    const sent = this.read(text, 'the leader')
    if (sent === undefined || !this.adopts(sent)) return undefined
    return versionOf(sent) > this.version ? sent : this.current
  }

  /** ELECTION-77: another server has sent its configuration. @returns whether this server has other servers in its list now */
  received(from: bigint, text: string | null, isLooking: boolean): boolean {
    if (text === null || text === '' || this.heard.get(from) === text) return false
    const sent = this.read(text, `server ${from}`)
    const isNewer = sent !== undefined && versionOf(sent) > this.version
    // A newer configuration is adopted only during an election. Until then its text isn't cached, so it is examined again.
    if (!isNewer || isLooking || !this.adopts(sent)) this.heard.set(from, text)
    if (!isNewer) return false
    this.compare(sent)
    if (!this.adopts(sent)) {
      if (versionOf(sent) > this.latestWithSameVoters) this.warn(from, sent)
      return false
    }
    // RECONFIGURATION-52: a list of version 0 that overrides a reconfig is also later than all before it.
    if (!isLooking || versionOf(sent) < this.overridden) return false
    const before = this.current
    this.take(sent)
    return !hasSameServers(before, this.current)
  }

  /** RECONFIGURATION-54 */
  private adopts(sent: EnsembleConfig): boolean {
    return this.options.isVersioned || (isFromReconfig(sent) && versionOf(sent) > this.overridden)
  }

  private take(ensemble: EnsembleConfig): void {
    const { files, logger, isVersioned } = this.options
    this.store(() => {
      files?.keepActive(ensemble)
      if (versionOf(ensemble) >= versionOf(this.seen)) files?.dropSeen()
      this.current = ensemble
      this.sameVotersVersion = 0n
      logger.info({}, `ensemble configuration ${this.version.toString(16)} activated`)
      if (!isVersioned)
        logger.warn(
          {},
          `a reconfig has replaced the members of zoo.cfg by ${serversText(ensemble)}; set reconfigEnabled=true, or this server refuses reconfig whenever it leads`,
        )
      this.changed(true)
    })
  }

  /** RECONFIGURATION-22: a failed write stops the server. */
  private store(change: () => void): void {
    if (this.hasFailed) return
    try {
      change()
    } catch (error) {
      if (!(error instanceof StorageError)) throw error
      this.hasFailed = true
      this.failed(error)
    }
  }

  private compare(sent: EnsembleConfig): void {
    if (!this.adopts(sent) && versionOf(sent) > this.sameVotersVersion && hasSameVotes(sent, this.current))
      this.sameVotersVersion = versionOf(sent)
  }

  private warn(from: bigint, sent: EnsembleConfig): void {
    this.options.logger.warn(
      { from: String(from) },
      `server ${from} has configuration ${versionOf(sent).toString(16)} with other voters, and reconfigEnabled is not set; put these lines into this server's zoo.cfg and restart it: ${serversText(sent)}`,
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
