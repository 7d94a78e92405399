/** Delays the syncs of any program, by preloading `slow-sync.c`. Needs Linux and gcc. */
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
  private readonly microseconds = new Uint32Array(1)

  /** Compiles the library into a folder. The disk has no delay at first. */
  constructor(folder: string) {
    if (!canSlowDisks()) throw new Error('slow disks need Linux and gcc')
    const library = join(folder, 'slow-sync.so')
    const compiled = spawnSync('gcc', ['-O2', '-shared', '-fPIC', '-o', library, source], {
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
    this.microseconds[0] = ms * 1000
    writeFileSync(this.durationFile, this.microseconds, { flag: 'r+' })
  }
}
