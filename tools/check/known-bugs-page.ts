/** Writes the table of `docs/known-bugs.md`. */
import type { Counterexample } from '../../src/check/model/counterexample.js'

/** A known bug, as the checker found it again. */
export interface FoundBug {
  readonly id: string
  readonly title: string
  readonly forbidden: readonly string[]
  readonly bounds: Readonly<Record<string, number | boolean | string>>
  readonly generated: number
  readonly distinct: number
  readonly seconds: number
  readonly counterexample: Counterexample
}

const mark = '<!-- Written by `npm run task bugs`; written by hand only above this line. -->'

/** The page with a new table; the text above the table stays. @param ids all rows; those of other bugs stay too */
export function bugPage(
  before: string | undefined,
  bugs: readonly FoundBug[],
  ids: readonly string[] = bugs.map(({ id }) => id),
): string {
  const head = before?.split(mark)[0]?.trimEnd() ?? '# Known bugs'
  const rows = ids.map((id) => {
    const bug = bugs.find((each) => each.id === id)
    if (bug === undefined)
      return (
        rowOf(before ?? '', id)
          ?.slice(2, -2)
          .split(' | ') ?? [id]
      )
    const { violation, steps } = bug.counterexample
    return [
      `[${bug.id}](../spec/variants/README.md#${bug.id})`,
      `[play](bugs/${bug.id}.txt), [diagram](bugs/${bug.id}.svg)`,
      bug.title,
      bug.forbidden.join(', '),
      violation.rule,
      formatBounds(bug.bounds),
      `${steps.length}`,
      bug.generated.toLocaleString('en-US'),
      bug.distinct.toLocaleString('en-US'),
      bug.seconds.toFixed(1),
    ]
  })
  const header = [
    'variant',
    'counterexample',
    'difference from the spec',
    'contradicts',
    'violates',
    'bounds',
    'steps',
    'states',
    'distinct',
    'seconds',
  ]
  const lines = [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`)
  const made = 'Measured with one worker, on a machine shared with other work.'
  return `${head}\n\n${mark}\n\n${made}\n\n${lines.join('\n')}\n`
}

/** Bounds as flags of `zoospec check`. */
export function formatBounds(bounds: FoundBug['bounds']): string {
  const flags = Object.entries(bounds).map(([name, value]) =>
    typeof value === 'boolean' ? `--${value ? '' : 'no-'}${name}` : `--${name} ${String(value)}`,
  )
  return flags.length === 0 ? 'the usual ones' : `\`${flags.join(' ')}\``
}

const rowOf = (page: string, id: string): string | undefined =>
  page.split('\n').find((line) => line.startsWith(`| [${id}](`))

/** The steps and distinct states of a variant in the page's table. */
export function recordedOf(page: string, id: string): { depth: number; distinct: number } | undefined {
  const cells = rowOf(page, id)
    ?.split('|')
    .map((cell) => cell.trim())
  if (cells === undefined) return undefined
  return { depth: Number(cells[7]), distinct: Number(cells[9]?.replaceAll(',', '')) }
}
