/** The solvers that `prove` can use: the package z3-solver, and the programs z3 and cvc5. All read and print SMT-LIB. */
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import { InputError } from '../../model/input-error.js'
import type { Solver } from '../../proof/smt-lib.js'

export const solverNames = ['z3-solver', 'z3', 'cvc5'] as const
export type SolverName = (typeof solverNames)[number]

export interface OpenSolver extends Solver {
  close(): Promise<void>
}

/** The number of scripts solved in parallel. It is capped, because each thread of z3-solver needs its own memory. */
const width = Math.min(4, availableParallelism())

/** Limits on work, unlike timeouts, are deterministic. The hardest obligation needs under half. Each retry doubles them. */
const z3Limits = (attempt: number): string =>
  `(set-option :rlimit ${6_000_000 * 2 ** attempt})\n(set-option :smt.random_seed ${attempt})\n`
const cvc5Limits = (attempt: number): string[] => [
  `--rlimit-per=${500_000 * 2 ** attempt}`,
  `--seed=${attempt}`,
]

/** The named solver, or the first that is installed. Throws an {@link InputError} that says what to install. */
export async function openSolver(wanted?: SolverName): Promise<OpenSolver> {
  for (const name of wanted === undefined ? solverNames : [wanted]) {
    const solver = name === 'z3-solver' ? fromPackage() : await fromProgram(name)
    if (solver !== undefined) return solver
  }
  const advice = 'run npm install --save-dev z3-solver (35 MB), or put z3 or cvc5 on the PATH'
  throw new InputError(
    wanted === undefined ? `the proof needs a solver: ${advice}` : `${wanted} is not installed: ${advice}`,
  )
}

async function fromProgram(program: 'z3' | 'cvc5'): Promise<OpenSolver | undefined> {
  const ended = new AbortController()
  const run = (args: readonly string[], input: string) =>
    new Promise<string>((resolve, reject) => {
      const child = execFile(
        program,
        args,
        { signal: ended.signal, maxBuffer: 2 ** 26 },
        (error, output, errors) => {
          if (error === null) return resolve(output || errors)
          // PROOF-67: a solver that fails may have printed unsat before.
          const end = error.signal ? `signal ${error.signal}` : `exit code ${error.code}`
          const printed = (errors || output).trim().split('\n')[0] || 'nothing'
          reject(
            new InputError(
              `${program} ended with ${end}, so its answer doesn't count; it printed ${printed}`,
            ),
          )
        },
      )
      // A solver that ends early has printed why.
      child.stdin!.on('error', () => {}).end(input)
    })
  const version = /\d+\.\d+\.\d+/.exec(await run(['--version'], '').catch(() => ''))?.[0]
  if (version === undefined) return undefined
  return {
    name: `${program} ${version}`,
    width,
    solve: (script, attempt) =>
      program === 'z3'
        ? run(['-in'], z3Limits(attempt) + script)
        : run(['--lang=smt2', '--finite-model-find', ...cvc5Limits(attempt)], script),
    close: () => Promise.resolve(ended.abort()),
  }
}

function fromPackage(): OpenSolver | undefined {
  const require = createRequire(import.meta.url)
  // Run by npx, zoospec lies outside the project that has the package.
  const paths = [import.meta.dirname, process.cwd()]
  let manifest: string
  try {
    manifest = require.resolve('z3-solver/package.json', { paths })
  } catch {
    return undefined
  }
  const threads: Worker[] = []
  const idle: Worker[] = []
  const start = (): Worker => {
    threads.push(
      new Worker(new URL('./z3-thread.js', import.meta.url), {
        workerData: require.resolve('z3-solver', { paths }),
      }),
    )
    return threads.at(-1)!
  }
  return {
    name: `z3-solver ${(require(manifest) as { readonly version: string }).version}`,
    width,
    async solve(script, attempt) {
      const thread = idle.pop() ?? start()
      thread.postMessage(z3Limits(attempt) + script)
      const [output] = (await once(thread, 'message')) as [string]
      idle.push(thread)
      return output
    },
    close: async () => void (await Promise.all(threads.map((thread) => thread.terminate()))),
  }
}
