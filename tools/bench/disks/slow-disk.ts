/** Delays the syncs, log writes and snapshots of any program, by preloading `slow-sync.c`. Needs Linux and gcc. */
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../../checkout.js'

const source = join(root, 'tools/bench/disks/slow-sync.c')

export const canSlowDisks = (): boolean =>
  process.platform === 'linux' && spawnSync('gcc', ['--version']).status === 0

export class SlowDisk {
  /** The variables of a process that uses this disk. */
  readonly variables: Readonly<Record<string, string>>
  private readonly durationFile: string
  /** The durations of a sync, of a write, and of 1 MB of a snapshot. */
  private readonly microseconds = new Uint32Array(3)

  /** Compiles the library into a folder. The disk has no delay at first. */
  constructor(folder: string) {
    if (!canSlowDisks()) throw new Error('slow disks need Linux and gcc')
    const library = join(folder, 'slow-sync.so')
    const compiled = spawnSync('gcc', ['-O2', '-shared', '-fPIC', '-o', library, source, '-ldl'], {
      encoding: 'utf8',
    })
    if (compiled.status !== 0) throw new Error(`gcc can't compile ${source}:\n${compiled.stderr}`)
    this.durationFile = join(folder, 'sync-duration')
    writeFileSync(this.durationFile, this.microseconds)
    // With io_uring, some versions of Node sync without the C library.
    this.variables = { LD_PRELOAD: library, SLOW_SYNC_FILE: this.durationFile, UV_USE_IO_URING: '0' }
  }

  /** Takes effect in running processes too. */
  setSyncMs(ms: number): void {
    this.setDuration(0, ms)
  }

  /** Delays each write to a transaction log. */
  setWriteMs(ms: number): void {
    this.setDuration(1, ms)
  }

  /** Limits the megabytes a second at which snapshots are read and written. */
  setSnapshotRate(rate: number): void {
    this.setDuration(2, 1000 / rate)
  }

  private setDuration(at: number, ms: number): void {
    this.microseconds[at] = ms * 1000
    writeFileSync(this.durationFile, this.microseconds, { flag: 'r+' })
  }
}
