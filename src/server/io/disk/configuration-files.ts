/**
 * Stores the ensemble's configuration beside `zoo.cfg` as Apache does (BROADCAST-100): `zoo.cfg.dynamic.VERSION` is active,
 * `zoo.cfg.dynamic.next` is only proposed. Where that fails, the data directory has it. `zoo.cfg.joining` is our own addition: the
 * first list of a server that no active configuration has listed yet.
 */
import {
  accessSync,
  constants,
  copyFileSync,
  existsSync,
  readFileSync,
  rmSync,
  writeFileSync,
  chmodSync,
  statSync,
} from 'node:fs'
import { dirname, resolve, join } from 'node:path'
import type { Logger } from '../../../base/platform/logger.js'
import { dynamicFileText, readConfigText, withDynamicFile } from '../../config/dynamic-config.js'
import { configText, type EnsembleConfig, hasSameVotes } from '../../config/ensemble-config.js'
import type { ConfigurationFiles } from '../../ensemble/configuration.js'
import { reasonOf, StorageError } from '../../storage/errors.js'
import { decodeText } from '../../../base/text/decode-text.js'
import { type Member, memberText } from '../../config/members.js'
import { FileDisk } from './file-disk.js'

interface ConfigurationPlaces {
  /** Its path; undefined for a server that has none. */
  readonly zooCfg: string | undefined
  readonly dataDir: string
}

/**
 * RECONFIGURATION-36: a server's own line. A server that is being added finds it in its pending configuration, or in its first
 * list. Undefined for a removed server. Throws ConfigError for invalid text.
 */
export function findOwnLine(
  sid: bigint,
  listed: EnsembleConfig,
  zooCfg: string | undefined,
): Member | undefined {
  if (listed.members.has(sid) || zooCfg === undefined || versionOf(listed) === 0n)
    return listed.members.get(sid)
  const next = readList(nextOf(zooCfg))
  const pending = versionOf(next) > versionOf(listed) ? next : undefined
  return pending?.members.get(sid) ?? readList(joiningOf(zooCfg))?.members.get(sid)
}

export class ConfigurationFolder implements ConfigurationFiles {
  private readonly zooCfg: string | undefined
  private readonly inData: ConfigurationInData
  /** The configuration that a restart finds. */
  private kept: EnsembleConfig
  /** The error of which the log has warned. */
  private warnedOf: string | undefined

  /** @param sid this server @param listed the configuration of `zoo.cfg` */
  constructor(
    { zooCfg, dataDir }: ConfigurationPlaces,
    private readonly sid: bigint,
    private readonly listed: EnsembleConfig,
    private readonly logger: Logger,
  ) {
    this.zooCfg = zooCfg && resolve(zooCfg)
    const own = findOwnLine(sid, listed, this.zooCfg)!
    this.inData = new ConfigurationInData(resolve(dataDir), sid, own, logger)
    this.kept = listed
  }

  /** The active configuration at the start: that of `zoo.cfg`, or a later one. Throws ConfigError for invalid text. */
  active(): EnsembleConfig {
    this.checkFolder()
    const other = this.inData.read('active')
    if (other === undefined || versionOf(other) <= versionOf(this.listed)) return this.listed
    const file = this.inData.fileOf('active')
    this.logger.warn(
      {},
      `the ensemble's servers are those of ${file}, which are later than those of ${this.zooCfg ?? 'the environment'}; to start with the latter, remove ${file}`,
    )
    return (this.kept = other)
  }

  /** The configuration that was proposed before the last stop, and is not active. Throws ConfigError for invalid text. */
  seen(): EnsembleConfig | undefined {
    const [beside, other] = [
      this.zooCfg === undefined ? undefined : readList(nextOf(this.zooCfg)),
      this.inData.read('next'),
    ]
    return versionOf(other) > versionOf(beside) ? other : beside
  }

  get seenFile(): string | undefined {
    const beside = this.zooCfg === undefined ? [] : [nextOf(this.zooCfg)]
    return [this.inData.fileOf('next'), ...beside].find((file) => existsSync(file))
  }

  /** RECONFIGURATION-22 */
  keepSeen(text: string): void {
    this.keep('next', readConfigText(text, 'the proposed configuration'), (zooCfg) =>
      writeWhole(nextOf(zooCfg), text),
    )
  }

  keepActive(ensemble: EnsembleConfig): void {
    this.keep('active', ensemble, (file) => {
      const dynamic = `${file}.dynamic.${versionOf(ensemble).toString(16)}`
      writeWhole(dynamic, dynamicFileText(ensemble))
      const zooCfg = decodeText(readFileSync(file), file)
      if (!/^\s*dynamicConfigFile/m.test(zooCfg)) copyFileSync(file, `${file}.bak`)
      const own = ensemble.members.get(this.sid)
      if (own === undefined && versionOf(this.kept) === 0n) writeWhole(joiningOf(file), configText(this.kept))
      writeWhole(file, withDynamicFile(zooCfg, dynamic, own))
      if (own !== undefined) rmSync(joiningOf(file), { force: true })
    })
    this.kept = ensemble
  }

  dropSeen(): void {
    try {
      if (this.zooCfg !== undefined) rmSync(nextOf(this.zooCfg), { force: true })
      this.inData.remove('next')
      this.inData.remove('logged')
    } catch (error) {
      this.logger.error(
        {},
        `a file with servers that were only proposed can't be removed: ${reasonOf(error)}`,
      )
    }
  }

  get isInLog(): boolean {
    return this.inData.isInLog
  }

  leaveToLog(): void {
    try {
      this.inData.leaveToLog()
    } catch (error) {
      this.logger.error({}, `a restart forgets the ensemble's configuration: ${reasonOf(error)}`)
    }
  }

  /**
   * Throws {@link StorageError} if no place can be written, and the configuration changes the voters: after a restart this
   * server would count the wrong votes.
   */
  private keep(state: State, ensemble: EnsembleConfig, writeBeside: (zooCfg: string) => void): void {
    const { inData } = this
    const file = inData.fileOf(state)
    try {
      if (this.isWritten(writeBeside)) inData.remove(state)
      else inData.write(state, configText(ensemble))
      if (state === 'next') inData.remove('logged')
    } catch (error) {
      const problem = `the ensemble's configuration can't be written (${reasonOf(error)})`
      if (!hasSameVotes(ensemble, this.kept))
        throw new StorageError(file, problem, wayOut(error, dirname(file)))
      this.logger.error({}, `${file}: ${problem}; after a restart this server has the one from before`)
    }
  }

  private isWritten(writeBeside: (zooCfg: string) => void): boolean {
    if (this.zooCfg === undefined) return false
    try {
      writeBeside(this.zooCfg)
      return true
    } catch (error) {
      this.warn(this.zooCfg, error)
      return false
    }
  }

  /** Warns early about a read-only folder. A `zoo.cfg` that is mounted as a single file fails only later, with EBUSY. */
  private checkFolder(): void {
    const { zooCfg } = this
    if (zooCfg === undefined) return
    try {
      accessSync(dirname(zooCfg), constants.W_OK)
    } catch (error) {
      this.warn(zooCfg, error)
    }
  }

  private warn(zooCfg: string, error: unknown): void {
    const { code = '' } = error as NodeJS.ErrnoException
    if (code === this.warnedOf) return
    this.warnedOf = code
    const file = this.inData.fileOf('active')
    const advice =
      code === 'EBUSY'
        ? `mount its folder instead of the file`
        : `${isFull(error) ? 'make room in' : 'let this server write to'} ${dirname(zooCfg)}`
    const warning = `reconfigEnabled: ${zooCfg} can't be changed (${reasonOf(error)}), so the ensemble's servers are kept in ${file}, which Apache ZooKeeper doesn't read; ${advice}, or keep that file with the data`
    this.logger.warn({}, warning)
  }
}

const isFull = (error: unknown): boolean =>
  ['ENOSPC', 'EDQUOT'].includes((error as NodeJS.ErrnoException).code ?? '')

const wayOut = (error: unknown, folder: string): string =>
  `${isFull(error) ? 'Make room in' : 'Let this server write to'} ${folder}`

const nextOf = (zooCfg: string): string => `${zooCfg}.dynamic.next`
const joiningOf = (zooCfg: string): string => `${zooCfg}.joining`

const readList = (file: string): EnsembleConfig | undefined =>
  existsSync(file) ? readConfigText(decodeText(readFileSync(file), file), file) : undefined

const versionOf = (ensemble: EnsembleConfig | undefined): bigint => ensemble?.version ?? 0n

type State = 'active' | 'next'

/**
 * The ensemble's configuration in the data directory, for a server that can't write beside its `zoo.cfg`, or has none:
 * `ensemble.active`, and `ensemble.next` for one that is only proposed. An empty file `ensemble.logged` means that the disk was
 * full, and the log has a later one.
 */
class ConfigurationInData {
  /** The first line. On another machine, a copy of the directory must not join this server's ensemble. */
  private readonly heading: string

  constructor(
    private readonly dataDir: string,
    sid: bigint,
    { quorum, election }: Member,
    private readonly logger: Logger,
  ) {
    this.heading = `# of server.${sid}=${memberText({ role: 'participant', quorum, election, client: undefined })}`
  }

  /** Throws ConfigError for invalid text. */
  read(state: State): EnsembleConfig | undefined {
    const file = this.fileOf(state)
    if (!existsSync(file)) return undefined
    const text = decodeText(readFileSync(file), file)
    if (text.split('\n')[0] === this.heading) return readConfigText(text, file)
    this.logger.warn({}, `${file} is ignored: it begins with "${text.split('\n')[0]}", not "${this.heading}"`)
    return undefined
  }

  write(state: State, text: string): void {
    writeWhole(this.fileOf(state), `${this.heading}\n${text}\n`)
  }

  remove(state: State | 'logged'): void {
    rmSync(this.fileOf(state), { force: true })
  }

  get isInLog(): boolean {
    return existsSync(this.fileOf('logged'))
  }

  /** A full disk has room for an empty file. */
  leaveToLog(): void {
    writeFileSync(this.fileOf('logged'), '', { flush: true })
    new FileDisk().fsyncFolder(this.dataDir)
  }

  fileOf(state: State | 'logged'): string {
    return join(this.dataDir, `ensemble.${state}`)
  }
}

const disk = new FileDisk()

/** Replaces a file durably: a crash leaves the old one or the new one. */
function writeWhole(path: string, text: string): void {
  const temporary = `${path}.tmp`
  try {
    const file = disk.create(temporary)
    try {
      // The old file may have passwords, and be readable for this server alone.
      const old = statSync(path, { throwIfNoEntry: false })
      if (old !== undefined) chmodSync(temporary, old.mode)
      file.append(Buffer.from(text))
    } finally {
      file.close()
    }
    disk.fsyncFile(temporary)
    disk.rename(temporary, path)
  } catch (error) {
    removeTemporary(temporary)
    throw error
  }
  disk.fsyncFolder(dirname(path))
}

function removeTemporary(temporary: string): void {
  try {
    rmSync(temporary, { force: true })
  } catch {
    // The caller throws the original error.
  }
}
