/**
 * A member's lists on this machine's disk. Beside `zoo.cfg` are Apache's files (BROADCAST-100): `zoo.cfg.dynamic.VERSION` is
 * active, and `zoo.cfg.dynamic.next` is pending. They are copies of the lists in the data directory.
 */
import { chmodSync, constants, copyFileSync, existsSync, readFileSync, rmSync, statSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import type { Logger } from '../../../base/platform/logger.js'
import { decodeText } from '../../../base/text/decode-text.js'
import type { ServerConfig } from '../../config/config.js'
import { dynamicFileText, readConfigText, withDynamicFile } from '../../config/dynamic-config.js'
import { configText, type EnsembleConfig, versionOf } from '../../config/ensemble-config.js'
import type { Member } from '../../config/members.js'
import { type ListCopies, listFiles, readListFile, StoredLists } from '../../ensemble/stored-lists.js'
import { reasonOf } from '../../storage/errors.js'
import { replaceFileSync } from '../../storage/replace-file.js'
import { FileDisk } from './file-disk.js'
import { findHeir, handOver } from './file-owners.js'

const disk = new FileDisk()

/** @param listed the list of `zoo.cfg` @param zooCfg its path; undefined for a server that has none */
export function listsOnDisk(
  sid: bigint,
  listed: EnsembleConfig,
  zooCfg: string | undefined,
  { dataDir, reconfigEnabled }: Pick<ServerConfig, 'dataDir' | 'reconfigEnabled'>,
  logger: Logger,
): StoredLists {
  return new StoredLists({
    disk,
    dataDir: resolve(dataDir),
    sid,
    listed,
    listedIn: zooCfg ?? 'the environment',
    own: findOwnLine(sid, listed, zooCfg, dataDir)!,
    reconfigEnabled,
    copies: zooCfg === undefined ? undefined : new ConfigurationFolder(resolve(zooCfg), sid, listed, logger),
    logger,
  })
}

/**
 * RECONFIGURATION-36: a server's own line. A server that is being added finds it in a later list than that of `zoo.cfg`.
 * Undefined for a removed server. Throws for invalid text.
 */
export function findOwnLine(
  sid: bigint,
  listed: EnsembleConfig,
  zooCfg: string | undefined,
  dataDir: string,
): Member | undefined {
  if (listed.members.has(sid) || zooCfg === undefined || versionOf(listed) === 0n)
    return listed.members.get(sid)
  const stored = [listFiles.active, listFiles.pending].map((name) => readListFile(disk, dataDir, name)?.list)
  const later = [...stored, readList(nextOf(zooCfg))].filter((list) => versionOf(list) > versionOf(listed))
  return [...later, readList(joiningOf(zooCfg))].find((list) => list?.members.has(sid))?.members.get(sid)
}

class ConfigurationFolder implements ListCopies {
  readonly pendingFile: string
  /** Whether `zoo.cfg` still has the operator's list. */
  private hasFirstList: boolean
  /** The error of which the log has warned. */
  private warnedOf: string | undefined

  constructor(
    private readonly zooCfg: string,
    private readonly sid: bigint,
    listed: EnsembleConfig,
    private readonly logger: Logger,
  ) {
    this.pendingFile = nextOf(zooCfg)
    this.hasFirstList = versionOf(listed) === 0n
  }

  readPending(): EnsembleConfig | undefined {
    return readList(this.pendingFile)
  }

  writePending(list: EnsembleConfig | undefined): void {
    this.attempt(() => {
      if (list !== undefined) replaceKeepingMode(this.pendingFile, configText(list))
      else if (existsSync(this.pendingFile)) rmSync(this.pendingFile)
    })
  }

  writeActive(list: EnsembleConfig): void {
    const { zooCfg: file } = this
    const own = list.members.get(this.sid)
    // RECONFIGURATION-36: until it is added, a server needs its own line in `zoo.cfg`.
    if (own === undefined && this.hasFirstList) return
    this.attempt(() => {
      const dynamic = `${file}.dynamic.${versionOf(list).toString(16)}`
      replaceKeepingMode(dynamic, dynamicFileText(list))
      const zooCfg = decodeText(readFileSync(file))
      if (!/^\s*dynamicConfigFile/m.test(zooCfg)) backUp(file)
      replaceKeepingMode(file, withDynamicFile(zooCfg, dynamic, own))
      this.hasFirstList = false
      if (own !== undefined) rmSync(joiningOf(file), { force: true })
    })
  }

  private attempt(write: () => void): void {
    try {
      write()
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException
      if (code === this.warnedOf) return
      this.warnedOf = code
      // A `zoo.cfg` that is mounted as a single file can't be replaced.
      const advice =
        code === 'EBUSY'
          ? 'mount its directory instead of the file'
          : `let this server write to ${dirname(this.zooCfg)}`
      this.logger.warn(
        {},
        `${this.zooCfg} can't be changed (${reasonOf(error)}), so only dataDir has the ensemble's members. Apache ZooKeeper doesn't read them there: before it takes over, ${advice}, and restart this server`,
      )
    }
  }
}

const nextOf = (zooCfg: string): string => `${zooCfg}.dynamic.next`
/** Folders of earlier releases can have a joiner's first list in this file. */
const joiningOf = (zooCfg: string): string => `${zooCfg}.joining`

const readList = (file: string): EnsembleConfig | undefined =>
  existsSync(file) ? readConfigText(decodeText(readFileSync(file)), file) : undefined

/** The copy gets the original's mode, so an earlier one may be read-only. */
function backUp(zooCfg: string): void {
  rmSync(`${zooCfg}.bak`, { force: true })
  copyFileSync(zooCfg, `${zooCfg}.bak`, constants.COPYFILE_EXCL)
  handOver(`${zooCfg}.bak`, findHeir(zooCfg))
}

/** The old file may have passwords, and be readable for this server alone. */
function replaceKeepingMode(path: string, text: string): void {
  const old = statSync(path, { throwIfNoEntry: false })
  replaceFileSync(disk, dirname(path), basename(path), text, (draft) => {
    if (old === undefined) return
    chmodSync(draft, old.mode)
    if (process.geteuid?.() === 0) handOver(draft, old)
  })
}
