/** The pieces of Markdown that the lists of Apache's bugs share. Links are relative to `docs/`. */
import { issueAddress } from '../../src/base/rules/apache-issues.js'
import { capitalize } from '../../src/base/text/capitalize.js'
import { slug } from '../../src/site/render-markdown.js'
import { apacheReleases } from '../install/apache-releases.js'
import { type ApacheBug, isOpen } from '../traceability/apache-bugs.js'

export const generatedMark =
  '<!-- Written by `npm run generate deviations` from the notes in spec/. Edit the notes. -->'

function formatReleases({ observed, read, fixed }: ApacheBug): string {
  const parts = Object.entries({ observed, read, fixed })
    .filter(([, releases]) => releases.length > 0)
    .map(([kind, releases]) => `${kind} in ${releases.join(', ')}`)
  return capitalize(parts.join('; ').replace(apacheReleases.join(', '), 'all releases'))
}

/**
 * Of a fixed bug it shows only the first sentence, which has the cause.
 * @param heading the marks of its heading, such as `###`
 */
export function formatBug(bug: ApacheBug, heading: string): string {
  const { name, text, advice, rules, issues, animation } = bug
  const cause = isOpen(bug) ? text : text.split(/(?<=\.) (?=[A-Z\d])/)[0]!
  const sources = [...rules, ...issues.map((issue) => `[${issue}](${issueAddress(issue)})`)].join(', ')
  const play = animation === undefined ? '' : ` [Step by step](${animation}).`
  const remedy = advice === 'We know of no workaround.' ? '' : ` **Advice:** ${advice}`
  return `${heading} ${name}\n\n${cause}${remedy}\n\n${formatReleases(bug)} (${sources}).${play}`
}

export const linkEntry = ({ name }: ApacheBug): string => `[${name}](deviations.md#${slug(name)})`

export const formatTable = (
  header: readonly string[],
  rows: readonly (readonly (string | number)[])[],
): string =>
  [header, header.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => String(cell).replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n')
