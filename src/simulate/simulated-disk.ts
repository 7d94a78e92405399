/**
 * A disk in memory. A crash may lose or tear unsynced data, a file's name is durable once its folder is synced, and the
 * simulation decides how long a sync takes.
 */
import type { Random } from '../base/random/random.js'
import type { Claim, Disk, ReadableFile, WritableFile } from '../server/storage/disk.js'
import { type CrashKind, type DurableFile, emptyContent, SimulatedFile } from './simulated-file.js'

type DiskOperation = 'create' | 'append' | 'sync' | 'rename' | 'remove' | 'truncate' | 'fsyncFolder'

/** Throws to make an operation fail. */
type Fault = (operation: DiskOperation, path: string) => void

interface NameChange {
  readonly folder: string
  apply(names: Map<string, SimulatedFile>): void
}

export class SimulatedDisk implements Disk {
  /** The files by path, as programs see them: `durableNames` plus the `nameChanges` whose folders aren't synced yet. */
  private readonly names = new Map<string, SimulatedFile>()
  private readonly durableNames = new Map<string, SimulatedFile>()
  private nameChanges: NameChange[] = []
  private readonly syncs: (() => void)[] = []
  private readonly hungSyncs: (() => void)[] = []
  private readonly claimed = new Set<string>()
  /** How often a folder was synced after its names had changed. */
  nameSyncs = 0
  background?: NonNullable<Disk['background']>
  fault: Fault = () => {}
  /** Called when a sync begins; {@link finishSync} ends it. */
  syncBegins = (): void => {}
  /** Whether a file's fsync hangs instead of ending, until {@link resumeSyncs}. */
  hangs: (path: string) => boolean = () => false
  /** Called after each sync of a file or a folder. */
  synced = (): void => {}

  constructor(private readonly folders = new Set<string>()) {}

  /** How many syncs are under way. */
  get syncing(): number {
    return this.syncs.length
  }

  /** The paths of all files. */
  get paths(): Iterable<string> {
    return this.names.keys()
  }

  /** Ends the oldest fsync. The content that its file had when it began is then durable. */
  finishSync(): void {
    this.syncs.shift()?.()
  }

  resumeSyncs(): void {
    for (let left = this.hungSyncs.length; left > 0; left--) this.hungSyncs.shift()?.()
  }

  /** The disk after a power loss. A random prefix of the unsynced name changes survives, and each file may lose unsynced data. */
  afterCrash(random: Pick<Random, 'part'>, kind: CrashKind): SimulatedDisk {
    const found = new SimulatedDisk(this.folders)
    const names = new Map(this.durableNames)
    const kept = Math.floor(random.part() * (this.nameChanges.length + 1))
    for (const change of this.nameChanges.slice(0, kept)) change.apply(names)
    const survivors = new Map<SimulatedFile, SimulatedFile>()
    for (const [path, file] of names) {
      const survivor = survivors.get(file) ?? file.afterCrash(random, kind)
      survivors.set(file, survivor)
      found.names.set(path, survivor)
      found.durableNames.set(path, survivor)
    }
    return found
  }

  /** The disk after the server was killed: all writes survive. */
  afterKill(): void {
    this.syncs.length = this.hungSyncs.length = 0
    this.claimed.clear()
    this.fault = () => {}
  }

  /** The files of a folder that a crash leaves for certain, by name. */
  *durableFiles(folder: string): Generator<readonly [string, DurableFile]> {
    const start = `${folder}/`
    for (const [path, file] of this.durableNames)
      if (path.startsWith(start)) yield [path.slice(start.length), file]
  }

  makeFolder(folder: string): void {
    for (let end = folder.length; end > 0; end = folder.lastIndexOf('/', end - 1)) {
      this.folders.add(folder.slice(0, end))
    }
  }

  list(folder: string): readonly string[] {
    if (!this.folders.has(folder)) throw new Error(`no such folder: ${folder}`)
    const start = `${folder}/`
    const below = [...this.names.keys()].filter((path) => path.startsWith(start))
    // A subfolder is listed by its name.
    return [...new Set(below.map((path) => path.slice(start.length).split('/')[0]!))]
  }

  isSame(folder: string, other: string): boolean {
    return folder === other
  }

  size(file: string): number {
    return this.names.get(file)?.content.size ?? 0
  }

  read(file: string): Buffer {
    const { bytes, size } = this.fileAt(file).content
    return Buffer.from(bytes.subarray(0, size))
  }

  open(file: string): ReadableFile {
    const opened = this.fileAt(file)
    return {
      read(into, at, length, from) {
        const { bytes, size } = opened.content
        const chunk = bytes.subarray(from, Math.min(size, from + length))
        into.set(chunk, at)
        return Math.max(0, chunk.length)
      },
      close() {},
    }
  }

  create(path: string): WritableFile {
    this.fault('create', path)
    const old = this.names.get(path)
    const file = old ?? new SimulatedFile(emptyContent())
    if (old === undefined) this.changeNames(path, (names) => names.set(path, file))
    else file.change({ kind: 'size', size: 0 })
    return this.writer(path, file)
  }

  truncate(file: string, size: number): void {
    this.fault('truncate', file)
    const cut = this.fileAt(file)
    cut.change({ kind: 'size', size })
    // `beginSync` returns the function that completes the fsync.
    cut.beginSync()()
    this.synced()
  }

  fsyncFile(file: string): void {
    this.fault('sync', file)
    this.fileAt(file).beginSync()()
    this.synced()
  }

  rename(from: string, to: string): void {
    this.fault('rename', from)
    const file = this.fileAt(from)
    this.changeNames(from, (names) => {
      names.delete(from)
      names.set(to, file)
    })
  }

  remove(path: string): void {
    for (const file of [...this.names.keys()]) {
      if (file !== path && !file.startsWith(`${path}/`)) continue
      this.fault('remove', file)
      this.changeNames(file, (names) => names.delete(file))
    }
  }

  fsyncFolder(folder: string): void {
    this.fault('fsyncFolder', folder)
    if (!this.nameChanges.some((change) => change.folder === folder)) return this.synced()
    this.nameSyncs++
    for (const change of this.nameChanges) if (change.folder === folder) change.apply(this.durableNames)
    this.nameChanges = this.nameChanges.filter((change) => change.folder !== folder)
    this.synced()
  }

  lock(folder: string): Promise<Claim> {
    if (this.claimed.has(folder)) return Promise.resolve({ kind: 'taken', by: 'another server' })
    this.claimed.add(folder)
    return Promise.resolve({ kind: 'held', unlock: () => void this.claimed.delete(folder) })
  }

  private writer(path: string, file: SimulatedFile): WritableFile {
    let end = 0
    return {
      append: (bytes) => {
        this.fault('append', path)
        file.change({ kind: 'write', at: end, bytes: Uint8Array.from(bytes) })
        end += bytes.length
      },
      resize: (size) => file.change({ kind: 'size', size }),
      fsync: (done) => {
        const finish = file.beginSync()
        const complete = (): void => {
          if (this.hangs(path)) return void this.hungSyncs.push(complete)
          try {
            this.fault('sync', path)
          } catch (error) {
            return done(error as Error)
          }
          finish()
          this.synced()
          done(null)
        }
        this.syncs.push(complete)
        this.syncBegins()
      },
      close() {},
    }
  }

  private changeNames(path: string, apply: (names: Map<string, SimulatedFile>) => void): void {
    const folder = path.slice(0, path.lastIndexOf('/'))
    apply(this.names)
    this.nameChanges.push({ folder, apply })
  }

  private fileAt(path: string): SimulatedFile {
    const file = this.names.get(path)
    if (file === undefined) throw new Error(`no such file: ${path}`)
    return file
  }
}
