/** The report for the terminal: each mistake once, with one case that shows it, then the counts. */
import type { Look, Paint } from '../../../base/text/colors.js'
import { duration, numbered } from '../../../base/text/format-numbers.js'
import { indentedText } from '../../../base/io/read-rules.js'
import { type Cause, causesOf } from '../causes.js'
import { choicesOf, type Result } from '../result.js'
import { levelOf, unusedWaivers } from '../verdict.js'
import { headlineOf, type Report } from './report.js'

/** Lines of a rule's text. */
const ruleLines = 6
/** Names of cases that fail for the same reason. */
const namesShown = 3

export function formatReport(report: Report, { paint }: Look): string {
  const { results, verdict, waivers, subject, seconds } = report
  const causes = causesOf(results, waivers)
  const headline = headlineOf(report, causes)
  const lines = headline === undefined ? [] : [paint.strong(headline), '']
  for (const cause of causes) lines.push(...linesOf(cause, paint), '')
  const of = (outcome: Result['outcome']) => results.filter((result) => result.outcome === outcome)
  const unreached = new Set(causes.flatMap((cause) => cause.unreached))
  const skipped = of('skipped').filter((result) => !unreached.has(result))
  for (const why of new Set(skipped.map((result) => result.why!)))
    lines.push(`${numbered(skipped.filter((result) => result.why === why).length, 'case')} skipped: ${why}`)
  for (const { rule, text } of choicesOf(results)) lines.push(`${paint.rule(rule)} leaves a choice: ${text}`)
  for (const rule of unusedWaivers(results, waivers))
    lines.push(`the waiver for ${rule} is not needed: its cases pass`)
  const counts = [
    `${numbered(of('kept').length, 'case')} passed`,
    `${of('broken').filter((result) => !unreached.has(result)).length} failed`,
    ...(unreached.size === 0 ? [] : [`${unreached.size} not reached`]),
    `${skipped.length} skipped`,
  ]
  const dye = verdict === 'conformant' ? paint.good : verdict === 'not conformant' ? paint.bad : paint.old
  lines.push(`${subject}: ${dye(verdict)}. ${counts.join(', ')}, ${duration(seconds)}`)
  return `${lines.join('\n')}\n`
}

function linesOf(
  { text, rule, example, results, unreached, waived }: Cause,
  paint: Paint,
): readonly string[] {
  const { name, file, source } = example.case
  const { why, allowed, line } = example.deviation!
  const isOne = results.length === 1
  const others = results.filter((each) => each !== example && !unreached.includes(each))
  return [
    `${paint.bad(waived === undefined ? levelOf(rule).toUpperCase() : 'WAIVED')} ${paint.strong(isOne ? name : `${rule}: ${text}`)}`,
    ...(isOne ? [] : [`  ${results.length} cases, for example ${name}`]),
    `  ${paint.faint(`${file}${line === undefined ? '' : `:${line}`}`)}`,
    ...example.transcript.map((each) => `    ${each}`),
    `  found    ${why}`,
    ...(allowed.length > 0 ? [`  allowed  ${allowed.join('\n           ')}`] : []),
    `  rule     ${paint.rule(rule)}: ${shortened(rule)}`,
    ...(source === undefined ? [] : [`  known    ${source}`]),
    ...(waived === undefined ? [] : [`  waived   ${waived}`]),
    ...listed('also in', others),
    ...listed('not reached', unreached),
  ]
}

/** The first lines of a rule: some have long tables. */
function shortened(rule: string): string {
  const lines = indentedText(rule, 11).split('\n')
  const rest = `           … (npx zoospec explain ${rule})`
  return (lines.length <= ruleLines + 1 ? lines : [...lines.slice(0, ruleLines), rest]).join('\n')
}

function listed(title: string, results: readonly Result[]): readonly string[] {
  if (results.length === 0) return []
  const names = results.slice(0, namesShown).map((each) => each.case.name)
  const more = results.length > namesShown ? [`and ${results.length - namesShown} more (--json has all)`] : []
  const margin =
    title.length > 8 ? [`  ${title}:`, ...[...names, ...more].map((each) => `           ${each}`)] : undefined
  return margin ?? [`  ${title.padEnd(8)} ${[...names, ...more].join('\n           ')}`]
}
