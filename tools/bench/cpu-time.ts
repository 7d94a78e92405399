/** The CPU time of other processes, from Linux's `/proc`. On other systems it is NaN. */
import { readdirSync, readFileSync } from 'node:fs'

export interface CpuTime {
  readonly totalMs: number
  /** The part that a JVM's just-in-time compilers used. */
  readonly compilerMs: number
}

const msPerClockTick = 10

/** @returns a function that reads the CPU time that the processes have used since this call */
export function startCpuMeter(pids: readonly number[]): () => CpuTime {
  if (process.platform !== 'linux') return () => ({ totalMs: Number.NaN, compilerMs: Number.NaN })
  const before = readCpuTime(pids)
  return () => {
    const after = readCpuTime(pids)
    return { totalMs: after.totalMs - before.totalMs, compilerMs: after.compilerMs - before.compilerMs }
  }
}

function readCpuTime(pids: readonly number[]): CpuTime {
  const processes = pids.map((pid) => readFileSync(`/proc/${pid}/stat`, 'utf8'))
  const compilers = pids.flatMap(readThreads).filter((stat) => /\(C\d CompilerThre\)/.test(stat))
  return { totalMs: sumCpuMs(processes), compilerMs: sumCpuMs(compilers) }
}

function readThreads(pid: number): string[] {
  return readdirSync(`/proc/${pid}/task`).flatMap((thread) => {
    try {
      return readFileSync(`/proc/${pid}/task/${thread}/stat`, 'utf8')
    } catch {
      return [] // The thread has ended since the listing.
    }
  })
}

/** User and system time are the 12th and 13th fields after the name, which may contain spaces. */
function sumCpuMs(stats: readonly string[]): number {
  const ticks = stats.flatMap((stat) =>
    stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ')
      .slice(11, 13),
  )
  return msPerClockTick * ticks.reduce((sum, each) => sum + Number(each), 0)
}
