/**
 * BROADCAST-100: stores a server's configurations in its data directory, where they are as durable as its log. The files beside
 * `zoo.cfg` get copies. Each change is on disk when its call returns, or the call throws {@link StorageError}.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Logger } from '../../base/platform/logger.js'
import { assert } from '../../core/assert.js'
import { lastCounter, makeZxid } from '../../core/tree/zxid.js'
import type { ConfigError } from '../config/config-error.js'
import { configText, type EnsembleConfig, hasSameServers, versionOf } from '../config/ensemble-config.js'
import { isEverywhere, type Member } from '../config/members.js'
import { type Disk, inFolder } from '../storage/disk.js'
import { adviceFor, reasonOf, StorageError } from '../storage/errors.js'
import { replaceFileSync } from '../storage/replace-file.js'
import { hasAddressOf, isWildcard } from './compare-lists.js'
import { formatListFile, formatOwner, type ListFile, parseListFile } from './list-file.js'
import { describeOverride, overrideRisk, refuseLists } from './list-refusal.js'
import { decideLists, type FoundLists, type ListHistory, type StartingLists } from './starting-lists.js'

export const listFiles = {
  active: 'ensemble.active',
  pending: 'ensemble.next',
  chosen: 'ensemble.override',
} as const

/** The files beside `zoo.cfg`, for Apache and for people. A failed write is only logged. */
export interface ListCopies {
  /** For messages. */
  readonly pendingFile: string
  readPending(): EnsembleConfig | undefined
  writePending(list: EnsembleConfig | undefined): void
  writeActive(list: EnsembleConfig): void
}

interface StoredListsOptions {
  readonly disk: Disk
  readonly dataDir: string
  readonly sid: bigint
  /** The list of `zoo.cfg`, its place for messages, and this server's line. */
  readonly listed: EnsembleConfig
  readonly listedIn: string
  readonly own: Member
  readonly reconfigEnabled: boolean
  readonly copies?: ListCopies | undefined
  readonly logger: Logger
}

/** What a server has read from its snapshot, its log and its epoch files. */
export interface LoadedData {
  readonly logged: EnsembleConfig | undefined
  readonly currentEpoch?: number
  readonly acceptedEpoch: number
}

/** The number of recent lists that a server remembers, beside its first one and that of `zoo.cfg`. */
const maxEarlier = 16

export class StoredLists {
  /** The lists that a restart would find, once `open` has returned. */
  active: EnsembleConfig
  pending: EnsembleConfig | undefined
  /** RECONFIGURATION-57: the line whose addresses this server opens at its start. */
  ownLine: Member
  private history: ListHistory = { earlier: [], overridden: 0n, wasEnabled: false }
  private owner: string
  /** The text of each file, to skip writes that change nothing. */
  private readonly written = new Map<string, string>()
  /** Without `reconfigEnabled`, the files beside `zoo.cfg` belong to the operator alone. */
  private readonly copies: ListCopies | undefined

  constructor(private readonly options: StoredListsOptions) {
    this.active = options.listed
    this.ownLine = options.own
    this.owner = formatOwner(options.sid, options.own)
    this.copies = options.reconfigEnabled ? options.copies : undefined
  }

  get overridden(): Zxid {
    return this.history.overridden
  }

  get pendingFile(): string {
    const copy = this.copies === undefined ? '' : ` and ${this.copies.pendingFile}`
    return this.pathOf(listFiles.pending) + copy
  }

  /** RECONFIGURATION-53, for messages. */
  get howToChoose(): string {
    return `put its lines server.N into ${this.options.listedIn}, without dynamicConfigFile, ${describeOverride(this.pathOf(listFiles.chosen))}`
  }

  /** RECONFIGURATION-57: the way out when the servers that have kept their addresses can't elect a leader. */
  get howToMoveAll(): string {
    return `stop all servers before you start any. On each, ${this.howToChoose}`
  }

  /** RECONFIGURATION-52: the lists of a start. It changes no file. Throws {@link ConfigError} for a contradiction. */
  decide(logged?: EnsembleConfig, currentEpoch?: number): StartingLists {
    const found = { ...this.find(logged), currentEpoch }
    const decided = decideLists(found)
    if (decided.row !== 'contradicted') return decided
    throw this.contradiction(found, decided.newest)
  }

  /** Decides like `open`, and warns of what that would do. It changes no file. */
  preview(logged: EnsembleConfig | undefined, currentEpoch?: number): void {
    this.report(this.decide(logged, currentEpoch))
  }

  /** Decides the lists of this start, and stores them. A crash in between leads to the same decision. */
  open({ logged, currentEpoch, acceptedEpoch }: LoadedData): void {
    const { disk, dataDir, sid, listed, own } = this.options
    const decided = this.decide(logged, currentEpoch)
    const { row, active, pending, history } = decided
    // After a reset of the data, new reconfigs get the zxids of overridden ones.
    const reached = makeZxid(acceptedEpoch, acceptedEpoch === 0 ? 0 : lastCounter)
    this.history = { ...history, overridden: history.overridden < reached ? history.overridden : reached }
    this.active = active
    this.ownLine = decided.listensBy.members.get(sid) ?? own
    // A killed server may have renamed a file that isn't durable yet.
    if (this.written.size > 0) this.change(listFiles.active, () => disk.fsyncFolder(dataDir))
    // RECONFIGURATION-52: a pending list stays until the newer active one of `zoo.cfg` is stored.
    if (row === 'current' && pending === undefined && versionOf(active) > 0n) this.writeActive(active)
    if (pending === undefined) this.dropSeen()
    else this.writePending(pending)
    if (this.written.size > 0 || this.overridden > 0n || versionOf(active) > 0n) this.writeActive(active)
    // RECONFIGURATION-57: the copy would replace the only line with a moved server's new address.
    const hasMoved = !isWildcard(own) && !hasAddressOf(own, active.members.get(sid) ?? own)
    if (versionOf(active) > versionOf(listed) && !hasMoved) this.copies?.writeActive(active)
    if (row === 'chosen') this.remove(listFiles.chosen)
    this.report(decided)
  }

  /** RECONFIGURATION-22 */
  keepSeen(list: EnsembleConfig): void {
    assert(
      versionOf(list) > versionOf(this.active),
      'RECONFIGURATION-83',
      'a pending configuration is newer than the active one',
    )
    // A list that only `zoo.cfg` has so far is needed with the pending one.
    this.writeActive(this.active)
    this.writePending(list)
  }

  dropSeen(): void {
    this.copies?.writePending(undefined)
    if (this.written.has(listFiles.pending)) this.remove(listFiles.pending)
    this.pending = undefined
  }

  keepActive(list: EnsembleConfig): void {
    assert(
      versionOf(list) > versionOf(this.active),
      'RECONFIGURATION-83',
      'the active configuration never goes back',
    )
    this.writeActive(list)
    this.copies?.writeActive(list)
  }

  /** RECONFIGURATION-55: records that the reconfigs up to a zxid don't count. */
  override(overridden: Zxid): void {
    this.history = { ...this.history, overridden }
    this.writeActive(this.active)
  }

  private find(logged: EnsembleConfig | undefined): FoundLists {
    const { disk, dataDir, sid, listed, own, reconfigEnabled, copies } = this.options
    const [active, pending] = [listFiles.active, listFiles.pending].map((name) => {
      const file = readListFile(disk, dataDir, name)
      if (file !== undefined) this.written.set(name, formatListFile(file))
      return file
    })
    // A file of an earlier version has no history of lists, only this server's line. If `zoo.cfg` has the same line, it counts as
    // a list that the server had before. A wildcard address is the same on every machine, so it proves nothing.
    const isOwn = (active ?? pending)?.owner === this.owner && !isEverywhere(own.quorum[0]!.host)
    const earlier = isOwn && reconfigEnabled ? [listed] : []
    // A list with a version comes from a `reconfig`, which may have respelt this server's line. A new container generates the first
    // `zoo.cfg` again, so the file keeps the line by which that one is recognized.
    if (versionOf(listed) > 0n) this.owner = active?.owner ?? this.owner
    const isCopy = active?.history !== undefined && versionOf(listed) <= versionOf(active.list)
    return {
      sid,
      reconfigEnabled,
      listed,
      listedNext: isCopy || versionOf(listed) === 0n ? undefined : copies?.readPending(),
      isChosen: disk.list(dataDir).includes(listFiles.chosen),
      active: active?.list,
      pending: pending?.list,
      history: active?.history ?? { earlier, overridden: 0n, wasEnabled: false },
      logged,
    }
  }

  private contradiction({ active, pending }: FoundLists, found: EnsembleConfig): ConfigError {
    const { sid, listed, listedIn, dataDir } = this.options
    const foundIn =
      found === active
        ? this.pathOf(listFiles.active)
        : found === pending
          ? this.pendingFile
          : `the data of ${dataDir}`
    return refuseLists({ sid, listed, listedIn, found, foundIn, overrideFile: this.pathOf(listFiles.chosen) })
  }

  private report({ row, active }: StartingLists): void {
    const { listed, listedIn, logger } = this.options
    if (row === 'chosen')
      logger.warn(
        {},
        `${this.pathOf(listFiles.chosen)} makes the servers of ${listedIn} the members, and counts for one start`,
      )
    else if (!hasSameServers(active, listed))
      logger.warn(
        {},
        `the members are ${configText(active).replaceAll('\n', ' ')}, from ${this.pathOf(listFiles.active)}, and not those of ${listedIn}. Other servers get a vote only by reconfig. To leave that ensemble for another list, ${this.howToChoose}. ${overrideRisk}`,
      )
  }

  private writePending(list: EnsembleConfig): void {
    this.write(listFiles.pending, { owner: this.owner, list })
    this.pending = list
    this.copies?.writePending(list)
  }

  private writeActive(list: EnsembleConfig): void {
    const { listed } = this.options
    const earlier = [...this.history.earlier, listed, ...(list === this.active ? [] : [this.active])]
      .filter((each, at, all) => all.findIndex((other) => hasSameServers(each, other)) === at)
      .filter((each, at, { length }) => at === 0 || at >= length - maxEarlier || hasSameServers(each, listed))
    const history = { ...this.history, earlier }
    this.write(listFiles.active, { owner: this.owner, list, history })
    this.history = history
    this.active = list
  }

  private write(name: string, file: ListFile): void {
    const text = formatListFile(file)
    if (this.written.get(name) === text) return
    // A failed write may have replaced the file all the same.
    this.written.set(name, '')
    this.change(name, () => replaceFileSync(this.options.disk, this.options.dataDir, name, text))
    this.written.set(name, text)
  }

  private remove(name: string): void {
    const { disk, dataDir } = this.options
    this.change(name, () => {
      disk.remove(this.pathOf(name))
      disk.fsyncFolder(dataDir)
    })
    this.written.delete(name)
  }

  private change(name: string, work: () => void): void {
    try {
      work()
    } catch (error) {
      throw new StorageError(
        this.pathOf(name),
        `can't store the ensemble's members (${reasonOf(error)})`,
        adviceFor(error, `Make room in ${this.options.dataDir}, or let this server write there`),
      )
    }
  }

  private pathOf(name: string): string {
    return inFolder(this.options.dataDir, name)
  }
}

/** Undefined if there is no such file. */
export function readListFile(disk: Disk, dataDir: string, name: string): ListFile | undefined {
  const path = inFolder(dataDir, name)
  return disk.list(dataDir).includes(name) ? parseListFile(disk.read(path), path) : undefined
}
