/** Measures the files of a server's folders for operators, in the background. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Clock } from '../../base/platform/clock.js'
import { inBackground } from './background-disk.js'
import { type Disk, inFolder } from './disk.js'
import type { Folders } from './folders.js'
import { sorted } from './names.js'

/** Without a timeout, the connections of a monitor would pile up while the disk is stuck. */
const timeoutMs = 2000

export class FolderUsage {
  /** In bytes. */
  sizes = { snapshots: 0, logs: 0 }
  lastSnapshot: { readonly zxid: Zxid; readonly time: number } | undefined
  private measuring: Promise<void> | undefined

  constructor(
    private readonly outside: { readonly disk: Disk; readonly clock: Clock },
    private readonly folders: Folders,
  ) {}

  /** The earlier figures stay if the disk fails or is late. Callers share a measurement, so a stuck one occupies one thread. */
  measure(): Promise<void> {
    return (this.measuring ??= new Promise((resolve) => {
      const answer = (): void => {
        cancel()
        resolve()
      }
      const cancel = this.outside.clock.every(timeoutMs, answer)
      const finish = (): void => {
        this.measuring = undefined
        answer()
      }
      this.read().then(finish, finish)
    }))
  }

  private async read(): Promise<void> {
    const { folders } = this
    const disk = inBackground(this.outside.disk)
    const snapshots = await this.sumSizes(folders.snapshots)
    const logs = folders.logs === folders.snapshots ? snapshots : await this.sumSizes(folders.logs)
    this.sizes = { snapshots, logs }
    const last = sorted('snapshot', await disk.list(folders.snapshots)).at(-1)
    if (last === undefined) return
    const { time } = await disk.stat(inFolder(folders.snapshots, last.name))
    this.lastSnapshot = { zxid: last.zxid, time }
  }

  private async sumSizes(folder: string): Promise<number> {
    const disk = inBackground(this.outside.disk)
    let sum = 0
    for (const name of await disk.list(folder)) sum += (await disk.stat(inFolder(folder, name))).size
    return sum
  }
}
