/** Runs a suite in a workspace, and finds the first failed test in its output. */
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { AvaOutput } from '../test-runner/ava-output.js'

/** The result of a suite. */
export type Verdict =
  | { readonly outcome: 'passed'; readonly tests: number; readonly seconds: number }
  | { readonly outcome: 'failed'; readonly by: string; readonly seconds: number }
  | { readonly outcome: 'hung'; readonly seconds: number }
  /** The tests could not start, so there is no verdict. */
  | { readonly outcome: 'broken'; readonly why: string; readonly seconds: number }

/** How the suite runs. */
export interface SuiteOptions {
  /** A program for node that prints results as ava does, with its arguments: {@link testsIn}, {@link conformanceOf}. */
  readonly program: readonly string[]
  /** After this long the build counts as hung. */
  readonly seconds: number
  readonly seed: number
  /** The mutant's id, for tests of a single mistake. */
  readonly mutant?: string | undefined
}

/** ava, on test files as globs relative to the workspace. */
export function testsIn(folder: string, files: readonly string[]): readonly string[] {
  // Only the suite's limit ends a test that hangs, so that it isn't counted as failed.
  return [join(folder, 'node_modules/ava/entrypoints/cli.js'), '--fail-fast', '--timeout=1h', ...files]
}

/** The checkout's `zoospec conform` on the workspace's server. */
export function conformanceOf(folder: string, checkout: string): readonly string[] {
  return [join(checkout, 'dist/test/tools/mutants/validate-by-conform.js'), folder]
}

/** Runs the suite in a workspace. */
export function runSuite(folder: string, options: SuiteOptions): Promise<Verdict> {
  const began = performance.now()
  const seconds = () => Math.round((performance.now() - began) / 100) / 10
  return new Promise((resolve) => {
    const child = spawn(process.execPath, options.program, {
      cwd: folder,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
      // Leftovers of killed tests are removed with the workspace.
      env: {
        SIMULATED_ENSEMBLES: '200',
        ...process.env,
        SEED: String(options.seed),
        ZOOSPEC_BUILT: '1',
        ZOOSPEC_MUTANT: options.mutant ?? 'none',
        TMPDIR: folder,
      },
    })
    let by: string | undefined
    let tests = 0
    let err = ''
    let hung = false
    const output = new AvaOutput((result) => {
      if (result.outcome === 'passed') tests++
      if (result.outcome !== 'failed') return
      by ??= result.title
      kill()
    })
    createInterface({ input: child.stdout }).on('line', (line) => output.line(line))
    child.stderr.on('data', (chunk: Buffer) => (err += chunk.toString()))
    // The whole process group: a test can have running servers.
    const kill = () => {
      try {
        if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL')
      } catch {
        // It has ended by itself.
      }
    }
    const timer = setTimeout(() => {
      hung = true
      kill()
    }, options.seconds * 1000)
    child.on('close', (code) => {
      clearTimeout(timer)
      kill()
      if (by !== undefined) resolve({ outcome: 'failed', by, seconds: seconds() })
      else if (hung) resolve({ outcome: 'hung', seconds: seconds() })
      else if (code === 0 && tests > 0) resolve({ outcome: 'passed', tests, seconds: seconds() })
      else resolve({ outcome: 'broken', why: err.trim().slice(0, 2000), seconds: seconds() })
    })
  })
}
