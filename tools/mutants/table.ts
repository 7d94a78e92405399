/** Formats the mutants' table: the mistake, the test that noticed it, and the time. */
import { alignColumns, columnWidths } from '../../src/base/text/wrap-lines.js'
import type { Mutant } from './mutant.js'
import { subsystemOf } from './subsystems.js'
import type { Verdict } from './suite.js'

/** A mutant and its result. */
export interface Row {
  readonly mutant: Mutant
  readonly verdict: Verdict
}

/** The text for a result. */
export function resultText({ mutant, verdict }: Row): string {
  switch (verdict.outcome) {
    case 'failed':
      return mutant.survives === undefined
        ? verdict.by
        : `${verdict.by} (listed as a survivor: it no longer is one)`
    case 'hung':
      return 'the suite never ended'
    case 'broken':
      return `the tests did not start: ${verdict.why.split('\n')[0] ?? ''}`
    case 'passed':
      if (mutant.offset !== undefined) return `NOTHING: ${oneLine(mutant.find)} → ${oneLine(mutant.replace)}`
      return mutant.survives === undefined ? 'NOTHING: it survives' : `survives: ${mutant.survives}`
  }
}

const oneLine = (code: string): string => code.replace(/\s+/g, ' ').replace(/^(.{80}).+/, '$1…')

const isKilled = ({ verdict }: Row): boolean => verdict.outcome === 'failed' || verdict.outcome === 'hung'
const isExcused = ({ mutant, verdict }: Row): boolean =>
  verdict.outcome === 'passed' && mutant.survives !== undefined

export interface Score {
  readonly subsystem: string
  readonly killed: number
  /** Survivors with a reason are not counted here. */
  readonly tried: number
  readonly excused: number
}

export function scoreSubsystems(rows: readonly Row[]): readonly Score[] {
  return [...new Set(rows.map(({ mutant }) => subsystemOf(mutant)))].sort().map((subsystem) => {
    const own = rows.filter(({ mutant }) => subsystemOf(mutant) === subsystem)
    const excused = own.filter(isExcused).length
    return { subsystem, killed: own.filter(isKilled).length, tried: own.length - excused, excused }
  })
}

/** A line for each subsystem. */
export const formatScores = (scores: readonly Score[]): string =>
  scores
    .map(({ subsystem, killed, tried, excused }) => {
      const share = tried === 0 ? '' : ` (${Math.floor((100 * killed) / tried)} %)`
      const others = excused === 0 ? '' : `, and ${excused} survive with a reason`
      return `${subsystem}: ${killed} of ${tried} killed${share}${others}`
    })
    .join('\n')

/** The table and its totals. */
export function formatTable(rows: readonly Row[]): string {
  const cells = rows.map((row) => [
    row.mutant.id,
    row.mutant.rules.join(' '),
    `${row.verdict.seconds}`,
    resultText(row),
  ])
  const head = ['mutant', 'rules', 'seconds', 'noticed by']
  const dashes = columnWidths([head, ...cells]).map((width) => '-'.repeat(Math.min(width, 40)))
  const killed = rows.filter(isKilled).length
  const excused = rows.filter(isExcused).length
  const sum = `${rows.length} mutants: ${killed} killed, ${excused} survive with a reason, ${rows.length - killed - excused} unnoticed`
  return [...alignColumns([head, dashes, ...cells]), '', sum].join('\n')
}
