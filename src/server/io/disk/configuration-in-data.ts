/**
 * The ensemble's configuration in the data directory, for a server that can't write beside its `zoo.cfg`, or has none:
 * `ensemble.active`, and `ensemble.next` for one that is only proposed. An empty file `ensemble.logged` means that the disk was
 * full, and the log has a later one.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Logger } from '../../../base/platform/logger.js'
import { readConfigText } from '../../config/dynamic-config.js'
import type { EnsembleConfig } from '../../config/ensemble-config.js'
import { memberText } from '../../config/members.js'
import { decodeText } from '../../../base/text/decode-text.js'
import { FileDisk } from './file-disk.js'
import { writeWhole } from './write-whole.js'

export type State = 'active' | 'next'

export class ConfigurationInData {
  /** The first line. On another machine, a copy of the directory must not join this server's ensemble. */
  private readonly heading: string

  /** @param listed the servers in `zoo.cfg`, this one among them */
  constructor(
    private readonly dataDir: string,
    sid: bigint,
    listed: EnsembleConfig,
    private readonly logger: Logger,
  ) {
    const { quorum, election } = listed.members.get(sid)!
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
    new FileDisk().syncFolder(this.dataDir)
  }

  fileOf(state: State | 'logged'): string {
    return join(this.dataDir, `ensemble.${state}`)
  }
}
