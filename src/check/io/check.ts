/**
 * The model checker as a library: `zoospec check` for your own tests.
 * @module
 */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { Verdict } from '../engine/verdict.js'
import type { Counterexample } from '../model/counterexample.js'
import type { CheckOptions } from '../plan/check-options.js'
import { validateOptions } from '../plan/validate-options.js'

export type { CheckOptions, Counterexample, Verdict }

/** The result of {@link check}. */
export interface CheckSummary {
  readonly verdict: Verdict
  /** That of the command. With `proof`, it is 3 for a variant that holds, unless it also stays within the proof. */
  readonly exitCode: number
  /** The paths to the violations that count against the variant, or against the model if there is no variant. */
  readonly counterexamples: readonly Counterexample[]
  /** Whether the proof doesn't allow one of the explored steps. A variant that holds may then be unsafe at larger bounds. */
  readonly leavesProof: boolean
  /** Keys and names in your file that have no effect, and are probably misspelled. */
  readonly warnings: readonly string[]
}

/**
 * Checks a variant or a model as `zoospec check` does, and prints nothing. A violation shows in the verdict, and is not thrown.
 * Each call loads your file afresh in a thread of its own, so several checks can run at once.
 * @throws Error for invalid options, an invalid file, or a directory `out` that can't be written. Messages name an option by its flag
 * @example
 * ```js
 * import { check } from 'zoospec/check'
 *
 * const { verdict, counterexamples } = await check({ variant: 'node_modules/zoospec/spec/variants/zookeeper-1208.ts' })
 * console.log(verdict, counterexamples[0].violation.rule) // violated SESSION-32
 * ```
 */
export async function check(options: CheckOptions = {}): Promise<CheckSummary> {
  validateOptions(options)
  const { signal, ...plain } = options
  // Loading a variant registers module hooks and wraps `Date` and `Math.random`, which must not happen to the caller's thread.
  const thread = new Worker(new URL('./check-thread.js', import.meta.url), {
    workerData: { options: plain, isAborted: signal?.aborted },
    // The caller's flags, such as a test runner's loaders, are not meant for the checker.
    execArgv: [],
    stdout: true,
    stderr: true,
  })
  thread.stdout.resume()
  thread.stderr.resume()
  const abort = () => thread.postMessage('abort')
  signal?.addEventListener('abort', abort)
  try {
    const [summary] = await Promise.race([once(thread, 'message'), once(thread, 'exit').then(failForExit)])
    return summary as CheckSummary
  } catch (error) {
    // What a thread throws arrives as a plain object, which test runners don't accept as an error.
    throw new Error((error as Error).message, { cause: error })
  } finally {
    signal?.removeEventListener('abort', abort)
    await thread.terminate()
  }
}

function failForExit([code]: readonly number[]): never {
  throw new Error(
    `the check has exited with code ${code} before its verdict; a variant or a model must not call process.exit`,
  )
}
