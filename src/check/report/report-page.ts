/** `report.md`, one page for a pull request: the change, the verdict with its bounds, and the shortest counterexample. */
import { fenced, markdownText } from '../../base/text/markdown-text.js'
import { sequenceMermaid } from '../../diagram/sequence/sequence-mermaid.js'
import { sequenceOf } from '../../diagram/sequence/sequence.js'
import type { Verdict } from '../engine/verdict.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import { keyOf } from '../model/findings.js'
import { refinementRule } from '../proof/within-proof.js'
import { formatBounds, formatHead, formatRequest } from './format-counterexample.js'
import type { SummaryRow } from './format-result.js'

export interface ReportedViolation {
  readonly counterexample: Counterexample
  /** The steps, from 1, in which the variant differs from the spec. */
  readonly variantSteps: readonly number[]
  /** Whether the unchanged spec violates the rule by the same steps. */
  readonly isInSpec?: boolean
  /** The name of its scenario beside the report; absent if it could not be written. */
  readonly file?: string
}

/** One model at one set of bounds. */
export interface ReportedRun {
  readonly request: ModelRequest
  readonly verdict: Verdict
  readonly leavesProof?: boolean
  /** The same rows as in the terminal's summary. */
  readonly rows: readonly SummaryRow[]
  /** The table of corners, with its head; empty without any. */
  readonly corners: readonly (readonly string[])[]
  readonly violations: readonly ReportedViolation[]
}

export interface ReportedChange {
  readonly id: string
  readonly title: string
  /** As `diff` prints it. */
  readonly text: string
  readonly flowchart: string | null
}

/** The check of one variant, or of models without one. */
export interface ReportedCheck {
  readonly change?: ReportedChange
  /** The verdict that decides the exit code. */
  readonly verdict: Verdict
  readonly runs: readonly ReportedRun[]
  /** Models that were not started, because the check was interrupted. */
  readonly missing: readonly string[]
}

/** The page. Several checks get an overview first. */
export function reportPage(checks: readonly ReportedCheck[]): string {
  const overview = [
    `# ${checks.length} checks`,
    table(
      ['check', 'verdict', 'violates'],
      checks.map((check) => [
        nameOf(check),
        verdictOf(check),
        [...new Set(violationsOf(check).map(({ counterexample }) => counterexample.violation.rule))].join(
          ', ',
        ),
      ]),
    ),
  ]
  return `${[...(checks.length > 1 ? overview : []), ...checks.flatMap(checkBlocks)].join('\n\n')}\n`
}

const nameOf = ({ change, runs, missing }: ReportedCheck): string =>
  change?.id ?? [...new Set([...runs.map(({ request }) => request.model), ...missing])].join(', ')

const verdictInWords = (verdict: Verdict, leavesProof = false): string =>
  leavesProof && verdict !== 'violated'
    ? `${verdict}, ${verdict === 'holds' ? 'but' : 'and'} leaves the proof`
    : verdict

const verdictOf = ({ verdict, runs }: ReportedCheck): string =>
  verdictInWords(
    verdict,
    runs.some(({ leavesProof }) => leavesProof),
  )

const violationsOf = ({ runs }: ReportedCheck) => runs.flatMap(({ violations }) => violations)

function checkBlocks(check: ReportedCheck): string[] {
  const { change } = check
  return [
    `## ${markdownText(nameOf(check))}: ${verdictOf(check)}`,
    ...(change === undefined
      ? []
      : [
          `**The change:** ${markdownText(change.title)}`,
          fenced('text', change.text),
          ...(change.flowchart === null ? [] : [fenced('mermaid', change.flowchart)]),
        ]),
    ...verdictBlocks(check),
    ...counterexampleBlocks(violationsOf(check)),
  ]
}

/** Rows that the table has, or that only the folded summaries need. Every other row qualifies the verdict, and is shown. */
const unlisted = [
  'explored',
  'states',
  'time',
  'cluster',
  'next',
  'corners',
  'transitions',
  '',
  'reductions',
  'collisions',
]

function verdictBlocks({ runs, missing, verdict: whole }: ReportedCheck): string[] {
  const why = whole === 'violated' || whole === 'failed' ? 'the verdict was known' : 'interrupted'
  const cells = runs.map(({ request: { model, bounds }, verdict, rows }) => [
    model,
    verdict,
    formatBounds(Object.fromEntries(Object.entries(bounds).filter(([, bound]) => bound))).join(', '),
    rows.find(([name]) => name === 'explored')?.[1] ?? '',
  ])
  // Models with the same row share a line.
  const remarks = new Map<string, { readonly row: SummaryRow; readonly models: Set<string> }>()
  for (const { request, rows } of runs)
    for (const row of rows.filter(([name]) => !unlisted.includes(name))) {
      const models = remarks.get(row.join())?.models ?? new Set<string>()
      remarks.set(row.join(), { row, models: models.add(request.model) })
    }
  const all = new Set(runs.map(({ request }) => request.model)).size
  const summaries = runs.map(({ request, verdict, rows }) =>
    [
      `${verdict}: ${formatRequest(request)}`,
      ...rows.filter(([name]) => name !== 'corners').map(([name, value]) => `  ${name.padEnd(11)}  ${value}`),
    ].join('\n'),
  )
  return [
    '### Verdict',
    table(
      ['model', 'verdict', 'bounds', 'explored'],
      [...cells, ...missing.map((model) => [model, 'not checked', '', `nothing: ${why}`])],
    ),
    [
      '- **not checked**: anything beyond these bounds. Bounds that are not listed are 0 or off',
      ...[...remarks.values()].map(({ row: [name, value], models }) => {
        const where = models.size === all ? '' : ` (${markdownText([...models].join(', '))})`
        return `- **${name}**${where}: ${markdownText(value)}`
      }),
    ].join('\n'),
    ...runs.flatMap(({ request, corners: [head, ...rows] }) =>
      head === undefined ? [] : [`**Corners** of ${markdownText(request.model)}:`, table(head, rows)],
    ),
    ...(runs.length === 0
      ? []
      : [
          `<details><summary>States, times and transitions</summary>\n\n${fenced('text', summaries.join('\n\n'))}\n\n</details>`,
        ]),
  ]
}

/** The variant's shortest counterexample is drawn. Other violations get a line each. */
function counterexampleBlocks(violations: readonly ReportedViolation[]): string[] {
  const rowsOf = ({ counterexample: { steps, opening } }: ReportedViolation): number =>
    steps.length - (opening === undefined ? 0 : opening.steps - 1)
  // Violated rules come first, then steps outside the proof, then violations that the unchanged spec has too.
  const rankOf = ({ isInSpec, counterexample }: ReportedViolation): number =>
    isInSpec ? 2 : Number(counterexample.violation.rule === refinementRule)
  const byLength = violations.toSorted((a, b) => rankOf(a) - rankOf(b) || rowsOf(a) - rowsOf(b))
  const keys = byLength.map(({ counterexample }) => keyOf(counterexample.violation))
  const [shortest, ...others] = byLength.filter((_, at) => keys.indexOf(keys[at]!) === at)
  if (shortest === undefined) return []
  const { counterexample, variantSteps } = shortest
  const { request, violation } = counterexample
  const sequence = { ...sequenceOf(counterexample), violation: null }
  const marked = new Set(variantSteps.flatMap((step) => [`${step}`, `↻${step}`]))
  const marks =
    variantSteps.length === 0
      ? ''
      : ` ★ marks where the variant differs from the spec: ${variantSteps.length === 1 ? 'step' : 'steps'} ${variantSteps.join(', ')}.`
  const lines = others.map((other) => {
    const { name } = other.counterexample.violation
    return `- Also, ${markdownText(`${formatHead(other.counterexample)}: ${name}`)}.${blameOf(other)}${linksOf(other)}`
  })
  return [
    `### Counterexample: ${markdownText(formatHead(counterexample))}`,
    `**Rule:** ${markdownText(violation.name)}. **Found** in ${markdownText(`${request.model}: ${violation.found}`)}.${blameOf(shortest)}${marks}${linksOf(shortest)}`,
    ...(sequence.steps.length === 0 ? [] : [fenced('mermaid', compact + sequenceMermaid(sequence, marked))]),
    ...(lines.length === 0 ? [] : [lines.join('\n')]),
  ]
}

const compact = '%%{init: {"sequence": {"mirrorActors": false, "noteMargin": 6, "boxMargin": 6}}}%%\n'

const blameOf = ({ isInSpec }: ReportedViolation): string =>
  isInSpec ? ' The unchanged spec does this too.' : ''

const linksOf = ({ file }: ReportedViolation): string =>
  file === undefined
    ? ''
    : ` Files: [scenario](./${file}), [diagram with all values](./${file.replace(/txt$/, 'svg')}).`

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map(markdownText).join(' | ')} |`)
    .join('\n')
