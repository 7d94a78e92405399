/** The fault `slowHousekeeping`: delays a simulated server's purges, and the snapshots that it begins while it serves. */
import { wrapBlocking } from '../../server/storage/background-disk.js'
import type { BackgroundFile, Disk } from '../../server/storage/disk.js'
import type { MachineClock } from './machine-clock.js'

/** A rename or a removal is short, because a truncation has to wait for it (FILES-12). */
const nameChangeMs = 50

export class SlowHousekeeping {
  /** Milliseconds of each read, write and fsync; 0 without the fault. */
  delay = 0

  /** The background calls of one process on a disk. */
  wrap(disk: Disk, clock: MachineClock, isServing: () => boolean): NonNullable<Disk['background']> {
    const fast = wrapBlocking(disk)
    const after = <Result>(ms: number, call: () => Promise<Result>): Promise<Result> =>
      this.delay === 0 ? call() : new Promise<void>((resolve) => clock.after(ms, resolve)).then(call)
    const slow = (file: BackgroundFile): BackgroundFile => ({
      ...file,
      flush: (done) => void after(this.delay, async () => file.flush(done)),
      fsync: (done) => void after(this.delay, async () => file.fsync(done)),
    })
    const isPeriodic = (path: string) => path.includes('snapshot.') && isServing()
    return {
      ...fast,
      create: (path) => (isPeriodic(path) ? slow(fast.create(path)) : fast.create(path)),
      read: (...range) => after(this.delay, () => fast.read(...range)),
      rename: (from, to) =>
        isPeriodic(from) ? after(nameChangeMs, () => fast.rename(from, to)) : fast.rename(from, to),
      remove: (path) => after(nameChangeMs, () => fast.remove(path)),
      // Delayed calls end with the process, whose clock stops.
      idle: () => Promise.resolve(),
    }
  }
}
