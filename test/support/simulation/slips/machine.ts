/** One simulated machine of a careless operator. Its server runs standalone or as a member, on the same disk. */
import { silent } from '../../../../src/base/platform/logger.js'
import type { DataTree } from '../../../../src/core/tree/data-tree.js'
import { restoreStoppedServer } from '../../../../src/server/backup/stopped-restoration.js'
import { readConfig } from '../../../../src/server/config/read-config.js'
import { nodeCompression as compression } from '../../../../src/server/io/disk/node-compression.js'
import { StorageError } from '../../../../src/server/storage/errors.js'
import { foldersOf, makeFolders } from '../../../../src/server/storage/folders.js'
import { treeOptions } from '../../../../src/server/tree-options.js'
import { configFile, parseLines, specSettings } from '../../../../src/simulate/ensemble/config-file.js'
import { copyData } from '../../../../src/simulate/ensemble/data-folder.js'
import { MachineClock } from '../../../../src/simulate/ensemble/machine-clock.js'
import { MachineSteps } from '../../../../src/simulate/ensemble/oracle/machine-steps.js'
import type { SimulatedMember } from '../../../../src/simulate/ensemble/simulated-member.js'
import { SimulatedDisk } from '../../../../src/simulate/simulated-disk.js'
import { hostOf, type SimulatedMachines } from '../simulated-machines.js'

export const sids = [1, 2, 3, 4, 5]

const { config, ensemble } = readConfig(
  configFile(sids, 5, { standaloneEnabled: false, snapCount: 40 }),
  'zoo.cfg',
)
const folders = foldersOf(config.dataDir, null)

export class Machine {
  readonly member: SimulatedMember
  /** The voters of its `zoo.cfg`. With none, it runs standalone. */
  list: readonly number[] = []
  /** Whether its last start was refused, because files are missing. */
  hasRefused = false
  /** The znodes that it has served, each with the time at which it first did. */
  served = new Map<string, number>()
  private standalone: ReturnType<SimulatedMachines['installStandalone']> | undefined

  /** @param fail gets each error that is no refusal, and each step that the spec doesn't allow */
  constructor(
    private readonly machines: SimulatedMachines,
    readonly sid: number,
    private readonly fail: (error: unknown) => void,
  ) {
    const steps = new MachineSteps(specSettings(config))
    this.member = machines.install(sid, {
      config,
      ensemble: ensemble!,
      failed: (_, error) => this.stopped(error),
      stepped: (event) => {
        try {
          steps.check(this.member, event)
        } catch (error) {
          fail(error)
        }
      },
    })
  }

  get isUp(): boolean {
    return this.standalone !== undefined || this.member.isUp
  }

  /** Undefined unless it serves clients. */
  get tree(): DataTree | undefined {
    return (this.standalone?.server ?? this.member.server)?.core?.state.tree
  }

  get mode(): string {
    return this.standalone === undefined ? (this.member.server?.mode ?? 'down') : 'standalone'
  }

  /** HISTORY-31b: whether the running member had no vote under its last leader, so that it votes as if it had no data. */
  get isNewVoter(): boolean {
    return this.member.server!['options'].configuration.isNewVoter(BigInt(this.sid))
  }

  start(list = this.list, observers: readonly number[] = []): void {
    this.list = list
    this.hasRefused = false
    if (list.length > 0) {
      this.member.zooCfg.write(parseLines(list, observers))
      return this.member.start()
    }
    this.machines.network.join(hostOf(this.sid))
    delete this.member.disk.background
    const standalone = (this.standalone = this.machines.installStandalone(
      this.sid,
      this.member.disk,
      config,
      {},
    ))
    standalone.server.start().catch((error: Error) => {
      this.kill()
      this.stopped(error)
    })
  }

  /** A server that is still starting is killed. */
  async stop(): Promise<void> {
    const server = this.standalone?.server ?? this.member.server
    const isStarted = this.tree !== undefined || this.member.server?.isStarted === true
    if (isStarted) await this.machines.finish(server!.stop())
    this.kill(0)
  }

  /** HISTORY-12: the mark can be a second behind, so a killed server may forget that it has served the latest writes. */
  kill(forgottenMs = 1500): void {
    this.member.crash('kill')
    this.standalone?.kill()
    this.member.disk.afterKill()
    this.standalone = undefined
    const since = this.machines.queue.now - forgottenMs
    for (const [path, at] of this.served) if (at > since) this.served.delete(path)
  }

  get files(): readonly string[] {
    return [...this.member.disk.paths]
  }

  remove(path: string): void {
    this.member.disk.remove(path)
  }

  /** As when its directories are moved away. */
  empty(): void {
    this.member.disk = new SimulatedDisk()
    this.served.clear()
  }

  /** @returns a function that gives another stopped machine the files that this one has now */
  copy(): (to: Machine) => void {
    const disk = new SimulatedDisk()
    copyData(this.member.disk, disk, 'version-2')
    return (to) => {
      to.empty()
      copyData(disk, to.member.disk, 'version-2')
    }
  }

  /** Its newest snapshot, if it has one. */
  get backup(): Buffer | undefined {
    const path = this.files.findLast((each) => each.startsWith(`${folders.snapshots}/snapshot.`))
    return path === undefined ? undefined : this.member.disk.read(path)
  }

  async restore(backup: Buffer): Promise<void> {
    const { disk } = this.member
    const { queue } = this.machines
    const clock = new MachineClock(queue, { rate: 1, ahead: 0, skipped: 0 })
    delete disk.background
    disk.syncBegins = () => queue.after(1, () => disk.finishSync())
    makeFolders(disk, folders)
    const stopped = { disk, clock, compression, folders, logger: silent }
    const options = treeOptions(config, compression, silent)
    await this.machines.finish(restoreStoppedServer({ ...stopped, treeOptions: options }, chunksOf(backup)))
    this.served.clear()
  }

  private stopped(error: Error): void {
    if (error instanceof StorageError) this.hasRefused = true
    else this.fail(error)
  }
}

async function* chunksOf(bytes: Buffer): AsyncGenerator<Buffer> {
  yield bytes
}
