/** Writes a run's counterexamples to files, if `--out` is given, and to the terminal. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Counterexample } from '../../check/model/counterexample.js'
import { withEveryStep } from '../../check/replay/opening.js'
import { formatCounterexample } from '../../check/report/format-counterexample.js'
import { sequenceOf } from '../../diagram/sequence/sequence.js'
import { formatSequence } from '../../diagram/sequence/sequence-text.js'
import { counterexampleFiles } from '../../check/io/counterexample-files.js'
import type { Engine } from '../../check/io/engine.js'
import { retrace, type Retraced } from '../../check/io/retrace.js'
import type { Output } from '../terminal/output.js'

interface SavedViolations {
  readonly counterexamples: readonly Counterexample[]
  /** The scenario files. */
  readonly kept: readonly string[]
  /** Why they could not be written. */
  readonly lost?: string
}

/** More lifelines than this are illegible. */
const mostLifelines = 9

/**
 * Replays and saves counterexamples, before anything is printed, since the terminal may be gone. @param all keeps every
 * step instead of an opening @param out the target folder
 */
export async function saveViolations(
  on: Engine,
  violations: readonly Counterexample[],
  { all, out }: { readonly all: boolean; readonly out: string | undefined },
): Promise<SavedViolations> {
  const found = await Promise.all(violations.map((each) => retrace(on, each)))
  const replayed = found.map(({ counterexample, trace }) => ({
    counterexample: all ? withEveryStep(counterexample) : counterexample,
    trace,
  }))
  const counterexamples = replayed.map(({ counterexample }) => counterexample)
  if (out === undefined || replayed.length === 0) return { counterexamples, kept: [] }
  try {
    return { counterexamples, kept: keep(replayed, out) }
  } catch (error) {
    return {
      counterexamples,
      kept: [],
      lost: `the counterexamples could not be written to ${out}: ${(error as Error).message}`,
    }
  }
}

export function printViolations({ counterexamples, kept, lost }: SavedViolations, output: Output): void {
  for (const counterexample of counterexamples) write(counterexample, output)
  for (const scenario of kept)
    output.write(`saved: npx zoospec replay ${scenario}\n       npx zoospec explore ${scenario}\n`)
  if (lost !== undefined) output.aside.write(`${lost}\n`)
}

function write(counterexample: Counterexample, output: Output): void {
  output.write(`${formatCounterexample(counterexample, output.look)}\n`)
  const { processes } = counterexample
  if (processes.length === 0 || processes.length > mostLifelines) return
  output.write(`${formatSequence(sequenceOf(counterexample), output.look)}\n`)
}

/** Writes the files. @returns the scenarios' names */
function keep(found: readonly Retraced[], folder: string): readonly string[] {
  mkdirSync(folder, { recursive: true })
  const seen = new Map<string, number>()
  return found.map(({ counterexample, trace }) => {
    const { rule } = counterexample.violation
    const number = (seen.get(rule) ?? 0) + 1
    seen.set(rule, number)
    const files = counterexampleFiles(counterexample, { folder, number, trace })
    for (const { name, text } of files) writeFileSync(join(folder, name), text)
    return join(folder, files.find(({ name }) => name.endsWith('.txt'))!.name)
  })
}
