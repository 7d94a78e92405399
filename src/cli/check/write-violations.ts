/** Writes a run's counterexamples to files, if `--out` is given, and to the terminal. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Counterexample } from '../../check/model/counterexample.js'
import { keyOf } from '../../check/model/findings.js'
import { withEveryStep } from '../../check/replay/opening.js'
import { formatCounterexample, formatHead } from '../../check/report/format-counterexample.js'
import type { ReportedViolation } from '../../check/report/report-page.js'
import { sequenceOf } from '../../diagram/sequence/sequence.js'
import { formatSequence } from '../../diagram/sequence/sequence-text.js'
import { counterexampleFiles, counterexampleName } from '../../check/io/counterexample-files.js'
import type { Engine } from '../../check/io/engine.js'
import { retrace, type Retraced } from '../../check/io/retrace.js'
import type { Output } from '../terminal/output.js'

interface SavedViolations {
  readonly violations: readonly ReportedViolation[]
  /** The scenario files. */
  readonly kept: readonly string[]
  /** Why they could not be written. */
  readonly lost?: string
}

/** More lifelines than this are illegible. */
const mostLifelines = 9

interface Saving {
  /** Keeps every step instead of an opening. */
  readonly all: boolean
  /** The target folder. */
  readonly out: string | undefined
  /** The files that this command has written: a later variant must not overwrite them. */
  readonly written: Set<string>
}

/** Replays and saves counterexamples, before anything is printed, since the terminal may be gone. */
export async function saveViolations(
  on: Engine,
  counterexamples: readonly Counterexample[],
  { all, out, written }: Saving,
): Promise<SavedViolations> {
  const found = await Promise.all(counterexamples.map((each) => retrace(on, each)))
  const violations = found.map((each) =>
    all ? { ...each, counterexample: withEveryStep(each.counterexample) } : each,
  )
  if (out === undefined || violations.length === 0) return { violations, kept: [] }
  try {
    const kept = violations.map((each) => keep(each, out, written))
    return { violations: violations.map((each, at) => ({ ...each, file: basename(kept[at]!) })), kept }
  } catch (error) {
    const lost = `the counterexamples could not be written to ${out}: ${(error as Error).message}`
    return { violations, kept: [], lost }
  }
}

/** @param earlier violations that were printed for other models or bounds; they get one line */
export function printViolations(
  { violations, kept, lost }: SavedViolations,
  earlier: readonly ReportedViolation[],
  output: Output,
): void {
  const printed = earlier.map(({ counterexample }) => keyOf(counterexample.violation))
  for (const { counterexample } of violations) {
    if (!printed.includes(keyOf(counterexample.violation))) write(counterexample, output)
    else
      output.write(
        `${formatHead(counterexample)}, as above${kept.length === 0 ? '; --out saves these steps' : ''}\n\n`,
      )
  }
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

/** Writes the files, with the first number that is free. @returns the scenario's name */
function keep({ counterexample, trace }: Retraced, folder: string, written: Set<string>): string {
  mkdirSync(folder, { recursive: true })
  for (let number = 1; ; number++) {
    const path = join(folder, counterexampleName(counterexample, number))
    if (written.has(path)) continue
    written.add(path)
    for (const { name, text } of counterexampleFiles(counterexample, { folder, number, trace }))
      writeFileSync(join(folder, name), text)
    return `${path}.txt`
  }
}
