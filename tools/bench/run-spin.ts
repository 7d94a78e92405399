/** Runs Spin on `small-election.pml`, to compare its counts with the checker's. Needs Debian's `spin` and `gcc`. */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root } from '../checkout.js'

export interface SpinRun {
  readonly states: number
  readonly transitions: number
}

export const hasSpin = (): boolean =>
  ['spin', 'gcc'].every((program) => spawnSync(program, ['--version']).error === undefined)

/** Explores every state of the election, like the checker: without partial order reduction, and with all variables. */
export function runSpin(servers: number): SpinRun {
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-spin-'))
  try {
    const run = (program: string, ...args: readonly string[]): string =>
      execFileSync(program, args, { cwd: folder, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })
    run('spin', '-a', '-o2', `-DSERVERS=${servers}`, join(root, 'tools/bench/small-election.pml'))
    run('gcc', '-w', '-O2', '-DSAFETY', '-DNOREDUCE', '-o', 'pan', 'pan.c')
    return readRun(run('./pan', '-m1000000', '-w24'))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The figures in the report of Spin's verifier. Throws an Error if it found a violation or has another form. */
function readRun(report: string): SpinRun {
  const figure = (form: RegExp): number => {
    const [, found] = form.exec(report) ?? []
    if (found === undefined) throw new Error(`Spin reports no ${form.source}:\n${report}`)
    return Number(found)
  }
  if (figure(/errors: (\d+)/) > 0) throw new Error(`Spin finds a violation:\n${report}`)
  return {
    states: figure(/(\S+) states, stored/),
    transitions: figure(/(\S+) transitions/),
  }
}
