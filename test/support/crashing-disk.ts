/** A simulated disk whose machine crashes before any chosen change; syncs complete at once. */
import { Random } from '../../src/base/random/random.js'
import type { SimulatedDisk } from '../../src/simulate/simulated-disk.js'
import type { Claim, Disk, ReadableFile, WritableFile } from '../../src/server/storage/disk.js'

class PowerLoss extends Error {}

export class CrashingDisk implements Disk {
  /** The number of attempted changes. */
  private changes = 0

  constructor(
    private readonly inner: SimulatedDisk,
    /** The number of changes before the crash. */
    private readonly limit = Infinity,
  ) {}

  get isDown(): boolean {
    return this.changes > this.limit
  }

  makeFolder(folder: string): void {
    this.step()
    this.inner.makeFolder(folder)
  }

  list(folder: string): readonly string[] {
    return this.inner.list(folder)
  }

  isSame(folder: string, other: string): boolean {
    return this.inner.isSame(folder, other)
  }

  size(file: string): number {
    return this.inner.size(file)
  }

  read(file: string): Buffer {
    return this.inner.read(file)
  }

  open(file: string): ReadableFile {
    return this.inner.open(file)
  }

  create(path: string): WritableFile {
    this.step()
    const file = this.inner.create(path)
    return {
      append: (bytes) => {
        this.step()
        file.append(bytes)
      },
      resize: (size) => {
        this.step()
        file.resize(size)
      },
      fsync: (done) => {
        this.step()
        file.fsync(done)
        this.inner.finishSync()
      },
      close: () => file.close(),
    }
  }

  truncate(file: string, size: number): void {
    this.step()
    this.inner.truncate(file, size)
  }

  fsyncFile(file: string): void {
    this.step()
    this.inner.fsyncFile(file)
  }

  rename(from: string, to: string): void {
    this.step()
    this.inner.rename(from, to)
  }

  remove(file: string): void {
    this.step()
    this.inner.remove(file)
  }

  fsyncFolder(folder: string): void {
    this.step()
    this.inner.fsyncFolder(folder)
  }

  lock(folder: string): Promise<Claim> {
    return this.inner.lock(folder)
  }

  private step(): void {
    this.changes++
    if (this.isDown) throw new PowerLoss()
  }
}

/**
 * Runs an action on copies of a disk until it completes, with a crash one change later each time. Calls back with the disk
 * after each crash, in a few random variants. Returns the number of crashes.
 */
export async function crashEverywhere(
  before: SimulatedDisk,
  action: (disk: Disk) => unknown,
  check: (found: SimulatedDisk, place: { readonly isDone: boolean; readonly says: string }) => unknown,
): Promise<number> {
  for (let limit = 0; ; limit++) {
    for (const [seed, kind] of (['ordered', 'scattered', 'ordered', 'ordered'] as const).entries()) {
      const random = new Random(limit, seed)
      const inner = copyOf(before)
      const disk = new CrashingDisk(inner, limit)
      try {
        await action(disk)
      } catch (error) {
        if (!disk.isDown) throw error
      }
      await check(inner.afterCrash(random, kind), {
        isDone: !disk.isDown,
        says: `crash after change ${limit}, ${kind}, ${seed}`,
      })
      if (!disk.isDown && seed === 3) return limit
    }
  }
}

/** A separate disk with the content of another, all of it durable. */
export function copyOf(disk: SimulatedDisk): SimulatedDisk {
  return disk.afterCrash(new Random(0), 'ordered')
}

/** Writes a whole durable file. */
export function writeDurably(disk: SimulatedDisk, path: string, bytes: Uint8Array): void {
  const file = disk.create(path)
  file.append(bytes)
  file.fsync(() => {})
  disk.finishSync()
  disk.fsyncFolder(path.slice(0, path.lastIndexOf('/')))
}

/** The names in a folder with their bytes. */
export function contentOf(disk: Disk, folder: string): Record<string, string> {
  const names = disk.list(folder).toSorted()
  return Object.fromEntries(names.map((name) => [name, disk.read(`${folder}/${name}`).toString('hex')]))
}
