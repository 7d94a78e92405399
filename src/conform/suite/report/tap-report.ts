/** The report in the Test Anything Protocol, version 13. A waived or known failure is a TODO, which doesn't count. */
import { readSpecEdition } from '../../../base/io/read-rules.js'
import { excuseOf, isWorse } from '../verdict.js'
import { formatCounts, skipUnreached } from './case-counts.js'
import { describeMistake } from './describe-mistake.js'
import type { Report } from './report.js'
import { formatVariant } from './variant-summary.js'

export function tapReport(report: Report): string {
  const { waivers, variant } = report
  const results = skipUnreached(report)
  const lines = [
    'TAP version 13',
    `1..${results.length}`,
    ...formatVariant(variant).map((line) => `# ${line}`),
    `# tested against edition ${readSpecEdition()} of the spec`,
  ]
  for (const [at, result] of results.entries()) {
    const { case: of, outcome, why, deviation, transcript } = result
    const name = of.name.replaceAll('#', '\\#')
    if (isWorse(result) && deviation === undefined)
      lines.push(
        `not ok ${at + 1} - ${name}`,
        '  ---',
        `  found: ${JSON.stringify(result.baseline!.text)}`,
        '  ...',
      )
    else if (outcome === 'skipped') lines.push(`ok ${at + 1} - ${name} # SKIP ${why!}`)
    else if (outcome === 'passed') lines.push(`ok ${at + 1} - ${name}`)
    else {
      const excuse = excuseOf(result, waivers)
      lines.push(
        `not ok ${at + 1} - ${name}${excuse === undefined ? '' : ` # TODO ${excuse}`}`,
        '  ---',
        `  rule: ${deviation!.rule}`,
        `  found: ${JSON.stringify(deviation!.why)}`,
        ...(deviation!.cause === undefined
          ? []
          : [`  cause: ${JSON.stringify(describeMistake(deviation!))}`]),
        `  allowed: ${JSON.stringify(deviation!.allowed)}`,
        `  transcript: ${JSON.stringify(transcript)}`,
        '  ...',
      )
    }
  }
  return `${lines.join('\n')}\n# ${formatCounts(report)}\n`
}
