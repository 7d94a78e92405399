/**
 * A disk on which a recovery changes nothing, so that a tool can read the data of a running server. It remembers removed and
 * renamed files, because a recovery first finishes an interrupted installation of a snapshot.
 */
import { type Claim, type Disk, inFolder, type ReadableFile, type WritableFile } from './disk.js'

export class DryRunDisk implements Disk {
  private readonly gone = new Set<string>()
  /** The real path of each renamed file. */
  private readonly renamed = new Map<string, string>()

  /** Folders that exist only here. */
  private readonly made = new Set<string>()

  constructor(private readonly disk: Disk) {}

  list(folder: string): readonly string[] {
    const prefix = inFolder(folder, '')
    const added = [...this.renamed.keys()]
      .filter((path) => path.startsWith(prefix) && !path.includes('/', prefix.length))
      .map((path) => path.slice(prefix.length))
    const real = this.made.has(folder) ? [] : this.disk.list(folder)
    return [...new Set([...real, ...added])].filter((name) => !this.gone.has(prefix + name))
  }

  isSame(folder: string, other: string): boolean {
    return !this.made.has(folder) && !this.made.has(other) && this.disk.isSame(folder, other)
  }

  size(file: string): number {
    return this.disk.size(this.real(file))
  }

  read(file: string): Buffer {
    return this.disk.read(this.real(file))
  }

  open(file: string): ReadableFile {
    return this.disk.open(this.real(file))
  }

  rename(from: string, to: string): void {
    this.renamed.set(to, this.real(from))
    this.gone.delete(to)
    this.gone.add(from)
  }

  remove(path: string): void {
    this.gone.add(path)
  }

  /** A recovery creates only empty marks, whose names it lists. */
  create(file: string): WritableFile {
    this.renamed.set(file, file)
    this.gone.delete(file)
    return { append() {}, resize() {}, fsync: (done) => done(null), close() {} }
  }

  makeFolder(folder: string): void {
    this.made.add(folder)
  }

  truncate(): void {}
  fsyncFile(): void {}
  fsyncFolder(): void {}

  lock(): Promise<Claim> {
    return Promise.resolve({ kind: 'held', unlock() {} })
  }

  private real(file: string): string {
    return this.renamed.get(file) ?? file
  }
}
