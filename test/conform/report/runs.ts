/** Results of made-up cases, and their reports as the commands print them. */
import type { ExecutionContext } from 'ava'
import { baselineOf } from '../../../src/cli/conform/baseline-argument.js'
import { syntax } from '../../../src/cli/conform/conform-arguments.js'
import { waiversOf } from '../../../src/cli/conform/waivers-argument.js'
import type { Run } from '../../../src/conform/suite/report/build-report.js'
import { printReport } from '../../../src/cli/conform/write-report.js'
import { parseArguments } from '../../../src/cli/arguments/syntax.js'
import type { Deviation } from '../../../src/conform/suite/oracle/deviation.js'
import { headingOf, rulesOf } from '../../../src/conform/suite/scripted-cases.js'
import { type Result, skipped } from '../../../src/conform/suite/result.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { kept } from '../../support/output.js'
import { type Skip, unsuitable } from '../../../src/conform/suite/skip.js'
import { join } from 'node:path'

const caseOf = (name: string) => headingOf({ name, rules: rulesOf(name), file: 'own.txt' })

export const passes = (name: string, more: Partial<Result> = {}): Result => ({
  case: caseOf(name),
  outcome: 'passed',
  transcript: [],
  decided: [],
  seconds: 0,
  ...more,
})

export const fails = (name: string, why = 'it is wrong', more: Partial<Deviation> = {}): Result =>
  passes(name, {
    outcome: 'failed',
    transcript: ['> a request'],
    deviation: { rule: rulesOf(name)[0]!, why, allowed: [], line: undefined, ...more },
  })

export const isSkipped = (name: string, why: string | Skip): Result =>
  skipped(caseOf(name), typeof why === 'string' ? unsuitable(why) : why)

/** @param unselected the titles of the suite's other cases */
export function report(
  results: readonly Result[],
  args: readonly string[] = [],
  more: Partial<Run> = {},
  unselected: readonly string[] = [],
) {
  const { flags } = parseArguments(syntax, args)
  const { suite = 'peer' } = more
  const cases = results.map((each) => each.case)
  const validating = {
    suite,
    waivers: waiversOf(flags.waive),
    baseline: baselineOf(flags, { [suite]: cases }, () => [
      ...cases,
      ...unselected.map((name) => ({ name })),
    ]),
  }
  const output = kept()
  const code = printReport(
    { subject: 'it', target: {}, results, seconds: 1, ...validating, ...more },
    flags,
    output,
  )
  return { code, text: output.text(), said: output.said() }
}

/** The arguments that make these results the baseline. */
export function baseline(t: ExecutionContext, results: readonly Result[], more: Partial<Run> = {}): string[] {
  const args = ['--baseline', join(temporaryFolder(t), 'baseline.txt')]
  report(results, [...args, '--update'], more)
  return args
}

/** The same with the JSON report, as earlier versions did it. */
export const jsonBaseline = (t: ExecutionContext, results: readonly Result[], more: Partial<Run> = {}) => [
  '--baseline',
  temporaryFile(t, 'baseline.json', report(results, ['--json'], more).text),
]

export const waive = (t: ExecutionContext, lines: string) => [
  '--waive',
  temporaryFile(t, 'waivers.txt', lines),
]
