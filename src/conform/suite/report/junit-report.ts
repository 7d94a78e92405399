/** Formats a conformance report as JUnit XML for CI systems, with a test suite for each file of cases. */
import { readSpecEdition } from '../../../base/io/read-rules.js'
import { excuseOf, isWorse } from '../verdict.js'
import type { Result } from '../result.js'
import { formatCounts, skipUnreached } from './case-counts.js'
import { describeMistake } from './describe-mistake.js'
import { escapeMarkup } from '../../../base/text/escape-markup.js'
import type { Report } from './report.js'

export function junitReport(report: Report): string {
  const { waivers, seconds, variant } = report
  const results = skipUnreached(report)
  const name = variant ? `zoospec conform, variant ${escapeMarkup(variant.id)}` : 'zoospec conform'
  const edition = readSpecEdition()
  const files = [...new Set(results.map(({ case: { file } }) => file))]
  const suites = files.flatMap((file) => {
    const own = results.filter((result) => result.case.file === file)
    return [
      `  <testsuite name="${escapeMarkup(file)}" ${countsOf(own, waivers)}>`,
      `    <properties><property name="spec edition" value="${edition}"/></properties>`,
      ...own.flatMap((result) => caseOf(result, file, waivers)),
      '  </testsuite>',
    ]
  })
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="${name}" ${countsOf(results, waivers)} time="${seconds.toFixed(3)}">`,
    `  <!-- ${formatCounts(report)} -->`,
    ...suites,
    '</testsuites>',
    '',
  ].join('\n')
}

function countsOf(results: readonly Result[], waivers: Report['waivers']): string {
  const failures = results.filter(
    (each) => isWorse(each) || (each.outcome === 'failed' && excuseOf(each, waivers) === undefined),
  )
  const skipped = results.filter((each) => each.outcome !== 'passed' && !failures.includes(each))
  return `tests="${results.length}" failures="${failures.length}" skipped="${skipped.length}"`
}

function caseOf(result: Result, file: string, waivers: Report['waivers']): string[] {
  const { case: of, outcome, deviation, transcript, why } = result
  const opening = `    <testcase classname="${escapeMarkup(file)}" name="${escapeMarkup(of.name)}" time="${result.seconds.toFixed(3)}"`
  if (isWorse(result) && deviation === undefined) {
    const message = escapeMarkup(result.baseline!.text)
    return [`${opening}>`, `      <failure type="baseline" message="${message}"/>`, '    </testcase>']
  }
  if (outcome === 'passed') return [`${opening}/>`]
  const reason = outcome === 'skipped' ? why : excuseOf(result, waivers)
  if (reason !== undefined)
    return [`${opening}>`, `      <skipped message="${escapeMarkup(reason)}"/>`, '    </testcase>']
  const { rule, allowed } = deviation!
  const cause = describeMistake(deviation!)
  const causes = cause === undefined ? [] : [`cause: ${cause}`]
  const text = [...transcript, `allowed: ${allowed.join(' | ')}`, ...causes].join('\n')
  return [
    `${opening}>`,
    `      <failure type="${rule}" message="${escapeMarkup(deviation!.why)}">${escapeMarkup(text)}</failure>`,
    '    </testcase>',
  ]
}
