/** Formats one problem of a conformance report for the terminal, with the transcript of an example case. */
import type { Look, Paint } from '../../../base/text/colors.js'
import { numbered } from '../../../base/text/format-numbers.js'
import { cutTo } from '../../../base/text/wrap-lines.js'
import { levelOf, quoteClause } from '../oracle/clauses.js'
import { type Result, withoutRules } from '../result.js'
import { suggestWaivers } from '../suggest-waivers.js'
import { limited, namesShown } from './phrases.js'
import type { Problem } from './problems.js'

/** The number of lines that are quoted from a rule. */
const ruleLines = 6
/** Generated programs have transcripts of thousands of lines. */
const maxTranscriptLines = 24
/** A request can list thousands of paths. */
const maxLineLength = 400
const maxRelated = 8

interface Layout extends Look {
  readonly showsDetails: boolean
  readonly namesSuites: boolean
}

export function formatProblem(
  { standing, main, related, suites, cost }: Problem,
  layout: Layout,
): readonly string[] {
  const { paint, width, showsDetails, namesSuites } = layout
  const { text, rule, example, results, unreached, waived, isExcused } = main
  const { name, file, source } = example.case
  const { why, allowed, line } = example.deviation!
  const label = !isExcused ? levelOf(example).toUpperCase() : waived === undefined ? 'KNOWN' : 'WAIVED'
  const waivers = isExcused ? [] : suggestWaivers([main, ...related].flatMap((each) => each.results))
  const isOne = cost === 1
  const ended = new Set(unreached)
  const others = results.filter((each) => each.case.name !== name && !ended.has(each))
  const omitted = showsDetails ? 0 : Math.max(0, example.transcript.length - maxTranscriptLines)
  // Values begin after 11 columns: 2 of indentation, 8 of label, and a space.
  const symptoms = related.map((each) =>
    cutTo(`${each.rule}, ${numbered(each.cost, 'case')}: ${each.text}`, width - 11),
  )
  return [
    `${(standing === 'failing' ? paint.bad : paint.old)(label)} ${paint.strong(`${rule}: ${isOne ? withoutRules(name) : text}`)}`,
    ...(isOne ? [] : [`  ${cost} cases affected, for example ${name}`]),
    `  ${paint.faint(`${file}${line === undefined ? '' : `:${line}`}`)}`,
    ...(omitted === 0 ? [] : [`    … ${numbered(omitted, 'earlier line')} (--details shows them)`]),
    ...example.transcript
      .slice(omitted)
      .map((each) => `    ${showsDetails ? each : cutTo(each, maxLineLength)}`),
    `  found    ${why}`,
    ...(allowed.length > 0 ? [`  allowed  ${allowed.join('\n           ')}`] : []),
    `  rule     ${formatClause(example, paint)}`,
    ...(example.differsFromSpec
      ? ['  variant  differs from the spec in this case, and decides what is allowed']
      : []),
    ...(source === undefined ? [] : [`  known    ${source}`]),
    ...(waived === undefined ? [] : [`  waived   ${waived}`]),
    ...(example.baseline === undefined ? [] : [`  before   ${example.baseline.text}`]),
    ...waivers.map((each) => `  to waive ${each}`),
    ...labelled('suites', namesSuites ? [suites.join(', ')] : []),
    ...labelled('related', limited(symptoms, maxRelated)),
    ...listed('also in', others),
    ...listed('not reached', unreached),
  ]
}

/** The first lines of the violated clause: some have long tables. */
function formatClause(example: Result, paint: Paint): string {
  const { rule, text } = quoteClause(example)
  const lines = `${paint.rule(rule)}: ${text}`.replaceAll(/\n(?=.)/g, '\n           ').split('\n')
  const rest = `           … (npx zoospec explain ${rule})`
  return (lines.length <= ruleLines + 1 ? lines : [...lines.slice(0, ruleLines), rest]).join('\n')
}

export const listed = (title: string, results: readonly Result[]): readonly string[] =>
  labelled(title, limited([...new Set(results.map((each) => each.case.name))], namesShown))

function labelled(title: string, lines: readonly string[]): readonly string[] {
  if (lines.length === 0) return []
  if (title.length > 8) return [`  ${title}:`, ...lines.map((each) => `           ${each}`)]
  return [`  ${title.padEnd(8)} ${lines.join('\n           ')}`]
}
