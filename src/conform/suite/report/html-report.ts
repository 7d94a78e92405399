/**
 * Formats a conformance report as one HTML file. It opens with the verdict, a grid of the results by subsystem, and the problems that
 * count. Most of the rest is collapsed.
 *
 * A `Cause` groups the cases that fail in the same way, and a `Problem` is a main cause with its related ones. Its `standing`
 * says whether it fails the run. `text` escapes HTML.
 */
import { readSpecEdition } from '../../../base/io/read-rules.js'
import { duration, numbered } from '../../../base/text/format-numbers.js'
import { cutTo } from '../../../base/text/wrap-lines.js'
import type { Cause } from '../causes.js'
import { picturesOfRules, type RulePicture } from '../io/rule-pictures.js'
import { levelOf, quoteClause } from '../oracle/clauses.js'
import { type Result, withoutRules } from '../result.js'
import { failsRun } from '../verdict.js'
import { countStatuses, findStatuses, formatCounts, statusNames } from './case-counts.js'
import { formatChanges } from './format-changes.js'
import {
  buildClassTable,
  buildProblemTable,
  formatKnown,
  groupBySubsystem,
  type TableRow,
} from './scorecard.js'
import { escapeMarkup as text } from '../../../base/text/escape-markup.js'
import {
  countFailures,
  countOutages,
  formatOutage,
  formatReason,
  formatVerdict,
  shortenSubject,
  standingNames,
} from './phrases.js'
import { formatShare } from './pair-coverage.js'
import { findProblems, type Problem, type Standing, suitesOf } from './problems.js'
import { exitCodeOf, otherChanges, type Report, type Status } from './report.js'
import { formatVariant } from './variant-summary.js'
import { suggestWaivers } from '../suggest-waivers.js'

const style = `
:root{color-scheme:light dark;--line:#8886;--bad:#b3261e;--good:#1a7f37;--warn:#8a5a00;--soft:#8882}
@media(prefers-color-scheme:dark){:root{--bad:#ff8a80;--good:#7ee2a0;--warn:#f0c060}}
body{font:16px/1.5 system-ui,sans-serif;max-width:64rem;margin:2rem auto;padding:0 1rem;overflow-wrap:anywhere}
h1{font-size:1.75rem;margin-bottom:0}h2{font-size:1.2rem;margin-top:2.5rem}h3{font-size:1.05rem;margin:0}
p{margin:.5rem 0}a{color:inherit}.bad{color:var(--bad)}.good{color:var(--good)}.warn{color:var(--warn)}
article{border:1px solid var(--line);border-radius:8px;padding:1rem;margin:1rem 0}article.failing{border-left:4px solid var(--bad)}
.suite{background:var(--soft);border-radius:1rem;padding:.1rem .6rem;font-size:.85rem;white-space:nowrap}
details{margin:.4rem 0}details details{margin-left:1rem}summary{cursor:pointer}
pre{background:var(--soft);padding:.75rem;border-radius:6px;white-space:pre-wrap;font-size:.85rem}
dl{display:grid;grid-template-columns:max-content 1fr;gap:.25rem 1rem;margin:.75rem 0}dt{font-weight:600}dd{margin:0;white-space:pre-line}
figure{margin:1rem 0;overflow-x:auto}figure img{background:#fff;border-radius:6px}
.scores{display:flex;flex-wrap:wrap;gap:1rem 3rem;align-items:start;margin:1rem 0}main>table td:nth-child(2){white-space:nowrap}
.scores{overflow-x:auto}.scores :is(th,td:not([colspan])){overflow-wrap:normal}th{text-align:left}td,th{padding:.15rem .75rem .15rem 0;vertical-align:top}td:first-child{white-space:nowrap}
.grid td:last-child{width:100%;line-height:.8rem;padding-top:.45rem}.grid th{white-space:nowrap}
.grid i{display:inline-block;box-sizing:border-box;width:.65rem;height:.65rem;margin-right:2px;border:1px solid var(--line)}
i.passed{background:var(--good);border-radius:50%}i.failed{background:var(--bad)}.grid i.notReached{border:2px solid var(--warn)}
@media(max-width:560px){.scores table{font-size:.7rem}.scores table :is(td,th){padding-right:.3rem;white-space:normal}.grid tr>:last-child{display:none}}
`.trim()

/** A longer transcript is folded, except for its end. */
const maxOpenLines = 10
/** The maximum length of a list. Generated cases come in thousands. */
const maxListed = 150
const maxTitleLength = 140

export function htmlReport(report: Report): string {
  const { results, waivers, subject, variant } = report
  const problems = findProblems(results, waivers)
  const of = (standing: Standing) => problems.filter((each) => each.standing === standing)
  const folded = (standing: Standing, title: string) =>
    fold(
      `${title}: ${numbered(of(standing).length, 'problem')}`,
      of(standing).map((each) => formatCard(each)),
    )
  const pictures = picturesOfRules(new Set(results.flatMap(({ deviation }) => deviation?.rule ?? [])))
  const name = shortenSubject(subject) + (variant ? ` (variant ${variant.id})` : '')
  return [
    '<!doctype html>',
    `<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">`,
    `<title>${text(name)}: ${formatVerdict(report)}</title><style>${style}</style></head><body><main>`,
    ...formatHeader(report, name, problems),
    ...of('failing').map((each, at) => formatCard(each, `problem-${at + 1}`)),
    ...[...otherChanges(results)].map(([change, own]) => formatChange(change, own)),
    ...formatScope(report, problems),
    '<h2>Details</h2>',
    ...folded('tolerated', 'Deviations from a SHOULD, or in new cases'),
    ...folded('known', 'Known from the baseline'),
    ...folded('waived', 'Waived'),
    ...(report.pairs ?? []).flatMap((each) =>
      fold(formatShare(each), [`<p>Not run: ${text(each.notRun.join(', ') || 'none')}</p>`]),
    ),
    ...notTestedOf(report),
    ...fold('State diagrams of the violated rules', pictures.map(pictureOf)),
    ...fold('All cases', formatCases(report, problems)),
    ...fold('Command', shortenSubject(subject) === subject ? [] : [`<pre>${text(subject)}</pre>`]),
    '</main></body></html>',
    '',
  ].join('\n')
}

function formatHeader(report: Report, name: string, problems: readonly Problem[]): readonly string[] {
  const { results, verdict, seconds, isPartial, fixed, outages = [] } = report
  const failing = problems.filter(({ standing }) => standing === 'failing')
  const found = numbered(
    failing.length + otherChanges(results).size,
    fixed === undefined ? 'problem' : 'new problem',
  )
  const headings = [
    `<h1 class="good">${formatVerdict(report).replace(/^./, (first) => first.toUpperCase())}</h1>`,
    `<h1 class="bad">Failed: ${verdict}, ${found}</h1>`,
    '<h1 class="warn">No verdict: incomplete</h1>',
  ] as const
  const notes = [
    ...(isPartial === true ? ['The run ended early.'] : []),
    ...(verdict === 'incomplete' ? [formatReason(report, problems) ?? []].flat() : []),
  ]
  const changes = formatChanges(report, true)
  const rows = buildProblemTable(problems, report)
  return [
    headings[exitCodeOf(report)],
    `<p><code>${text(name)}</code> ${formatSuites(results)}</p>`,
    `<p>${formatCounts(report)}, in ${duration(seconds)}.</p>`,
    ...notes.map((line) => `<p>${text(line)}</p>`),
    formatGrid(report),
    ...(changes.length === 0 ? [] : [`<pre>${text(changes.join('\n'))}</pre>`]),
    ...(rows.length === 0 ? [] : ['<h2>Problems</h2>', formatTable(rows, failing)]),
    ...fold(countOutages(outages), formatList(outages.map(formatOutage)), 'warn'),
  ]
}

/** One row for each subsystem, with its counts and a mark for each case. The header is the legend. */
function formatGrid(report: Report): string {
  const mark = (status: Status) => `<i class="${status}"></i>`
  const statuses = Object.keys(statusNames) as Status[]
  const header = statuses.map((each) => `<th>${mark(each)}${statusNames[each]}</th>`).join('')
  const rows = [...groupBySubsystem(report)].map(([name, own]) => {
    const counts = countStatuses(own)
    const marks = statuses.map((each) => mark(each).repeat(counts[each])).join('')
    return `<tr><td>${text(name)}</td>${statuses.map((each) => `<td>${counts[each]}</td>`).join('')}<td>${marks}</td></tr>`
  })
  return `<div class="scores"><table class="grid"><tr><th>subsystem</th>${header}<th>cases</th></tr>${rows.join('')}</table></div>`
}

function formatScope(report: Report, problems: readonly Problem[]): readonly string[] {
  const accepted = countFailures(problems.filter(({ standing }) => standing !== 'failing'))
  const notes = [
    ...(accepted.length === 0 ? [] : [`Failures that don't count: ${accepted.join(', ')}.`]),
    ...(report.leftOut === undefined ? [] : [`--quick leaves out ${report.leftOut}.`]),
    `Tested against edition ${readSpecEdition()} of the spec.`,
    ...formatVariant(report.variant),
    ...formatKnown(problems, report),
  ]
  return [
    '<h2>What the verdict covers</h2>',
    ...notes.map((line) => `<p>${text(line)}</p>`),
    `<div class="scores">${formatTable(buildClassTable(report))}</div>`,
  ]
}

/** @param linked the problems with a card, to which their clause links */
function formatTable(rows: readonly TableRow[], linked: readonly Problem[] = []): string {
  const formatRow = ({ cells, notes = [], problem }: TableRow, at: number) => {
    const place = linked.findIndex((each) => each === problem) + 1
    const own = cells.map(text)
    if (place > 0) own[1] = `<a href="#problem-${place}">${own[1]!}</a>`
    return [
      own.map((cell) => (at === 0 ? `<th>${cell}</th>` : `<td>${cell}</td>`)).join(''),
      ...notes.map((note) => `<td></td><td class="warn" colspan="${cells.length - 1}">${text(note)}</td>`),
    ]
      .map((row) => `<tr>${row}</tr>`)
      .join('')
  }
  return `<table>${rows.map(formatRow).join('')}</table>`
}

/** A collapsed section; nothing if it has no content. @param summary plain text @param content markup */
const fold = (summary: string, content: readonly string[], color?: 'warn'): readonly string[] =>
  content.length === 0
    ? []
    : [
        `<details><summary${color ? ` class="${color}"` : ''}>${text(summary)}</summary>`,
        ...content,
        '</details>',
      ]

function formatList(lines: readonly string[]): readonly string[] {
  const more = lines.length > maxListed ? [`and ${lines.length - maxListed} more (--json has all)`] : []
  const items = [...lines.slice(0, maxListed), ...more].map((line) => `<li>${text(line)}</li>`)
  return items.length === 0 ? [] : [`<ul>${items.join('')}</ul>`]
}

const formatSuites = (results: readonly Result[]): string =>
  suitesOf(results)
    .map((suite) => `<span class="suite">${suite}</span>`)
    .join(' ')

const formatName = ({ suite, case: { name } }: Result): string => (suite ? `${name} (${suite})` : name)

/** A failure without a general description (`cause`) is titled by its case: its bare finding, such as a packet, says little. */
const formatTitle = ({ rule, text: found, example }: Cause): string =>
  cutTo(
    `${rule}: ${example.deviation!.cause === undefined ? withoutRules(example.case.name) : found}`,
    maxTitleLength,
  )

function notTestedOf({ notTested }: Report): string[] {
  if (notTested === undefined) return []
  const { of, rules: ids, features, unchecked = [] } = notTested
  const lists = [features, ids, ...unchecked.map((each) => [each])]
    .map((names) => `<p>${text(names.join(', '))}</p>`)
    .join('')
  return [`<details><summary>Not tested: ${ids.length} of ${of} rules</summary>${lists}</details>`]
}

function formatCard({ standing, main, related, results, cost }: Problem, id?: string): string {
  return [
    `<article class="${standing}"${id ? ` id="${id}"` : ''}><h3>${text(formatTitle(main))}</h3>`,
    `<p>${formatSuites(results)} ${numbered(cost, 'case')} affected</p>`,
    ...formatCause(main),
    ...related.flatMap((each) =>
      fold(`Related, ${numbered(each.cost, 'case')}: ${formatTitle(each)}`, formatCause(each)),
    ),
    '</article>',
  ].join('\n')
}

function formatChange(change: string, results: readonly Result[]): string {
  const [first, ...others] = results
  return [
    `<article class="failing"><h3>${text(`${change} (${first!.case.name})`)}</h3>`,
    `<p>${formatSuites(results)} ${numbered(results.length, 'case')} affected</p>`,
    ...formatOthers(others),
    '</article>',
  ].join('\n')
}

const formatOthers = (results: readonly Result[]): readonly string[] =>
  fold(`Also in ${numbered(results.length, 'case')}`, formatList(results.map(formatName)))

const withCodeSpans = (markdown: string): string => text(markdown).replaceAll(/`([^`]+)`/g, '<code>$1</code>')

function formatCause({ example, results, waived, isExcused }: Cause): readonly string[] {
  const { case: of, deviation, transcript, baseline } = example
  const { why, allowed } = deviation!
  const { rule, text: clause } = quoteClause(example)
  const rows = Object.entries({
    Case: formatName(example),
    Found: why,
    Allowed: allowed.join('\n'),
    [`${rule}, ${levelOf(example)}`]: clause,
    Known: of.source,
    Waived: waived,
    Before: baseline?.text,
    'To waive': isExcused ? undefined : suggestWaivers(results).join('\n'),
  }).flatMap(([name, value]) =>
    value ? [`<dt>${text(name)}</dt><dd>${value === clause ? withCodeSpans(value) : text(value)}</dd>`] : [],
  )
  const block = (lines: readonly string[]) =>
    lines.length === 0 ? [] : [`<pre>${text(lines.join('\n'))}</pre>`]
  const earlier = transcript.slice(0, -maxOpenLines)
  return [
    `<dl>${rows.join('')}</dl>`,
    ...fold(numbered(earlier.length, 'earlier line'), block(earlier)),
    ...block(transcript.slice(-maxOpenLines)),
    ...formatOthers(results.filter((each) => each !== example)),
  ]
}

/** As an image, because the diagram's styles must not affect the page. */
function pictureOf({ name, rules: shown, svg }: RulePicture): string {
  const source = `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`
  const says = `State machine ${name}; violated: ${shown.join(', ')}`
  return `<figure><img src="${source}" alt="${text(says)}"><figcaption>${text(says)}</figcaption></figure>`
}

function formatCases(report: Report, problems: readonly Problem[]): readonly string[] {
  const { results, waivers } = report
  const statuses = new Map(findStatuses(report).map((status, at) => [results[at]!, status]))
  const standings = new Map(
    problems.flatMap(({ standing, results: own }) => own.map((each) => [each, standing])),
  )
  const formatRow = (result: Result): string => {
    const { outcome, why, case: of } = result
    const standing = standings.get(result)
    const status = statuses.get(result)!
    const word = standing && status === 'failed' ? standingNames[standing] : statusNames[status]
    const color = failsRun(result, waivers) ? ' class="bad"' : outcome === 'passed' ? ' class="good"' : ''
    return `<tr><td${color}>${word}</td><td>${text(why === undefined ? of.name : `${of.name} (${why})`)}</td></tr>`
  }
  return [...Map.groupBy(results, (each) => each.case.file)].flatMap(([file, own]) => {
    const others = own.filter(({ outcome }) => outcome !== 'passed')
    const listed = own.length > maxListed ? others.slice(0, maxListed) : own
    return fold(`${file}: ${own.length - others.length} of ${own.length} passed`, [
      `<table>${listed.map(formatRow).join('')}</table>`,
      ...(listed === own
        ? []
        : [`<p>${own.length - listed.length} cases are not listed (--json has all).</p>`]),
    ])
  })
}
