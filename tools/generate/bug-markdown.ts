/** The pieces of Markdown that the lists of Apache's bugs share. Links are relative to `docs/`. */
import { issueAddress } from '../../src/base/rules/apache-issues.js'
import { slug } from '../../src/site/render-markdown.js'
import { currentRelease } from '../install/apache-releases.js'
import type { ApacheBug } from '../traceability/apache-bugs.js'

export const generatedMark =
  '<!-- Written by `npm run generate deviations` from the notes in spec/. Edit the notes. -->'

export const adviceLimit = `Tests carry out the advice for bugs that lose data on ${currentRelease}, unless it is marked as untried. They check that it does no harm, not that it prevents each loss.`

const formatReleases = ({ observed, read, fixed }: ApacheBug): string =>
  Object.entries({ observed, read, fixed })
    .filter(([, releases]) => releases.length > 0)
    .map(([kind, releases]) => `${kind} in ${releases.join(', ')}`)
    .join('; ')

const linkIssues = ({ issues }: ApacheBug): readonly string[] =>
  issues.map((issue) => `[${issue}](${issueAddress(issue)})`)

/** Without a section of the findings, the animation's variant has the details. */
function linkDetails({ animation, section }: ApacheBug): readonly string[] {
  const variant = /^bugs\/(.+)\.txt$/.exec(animation ?? '')?.[1]
  const details = section ? `findings.md#${section}` : variant && `../spec/variants/README.md#${variant}`
  return [
    ...(animation ? [`[Play the animation](${animation})`] : []),
    ...(details ? [`[Details](${details})`] : []),
  ]
}

/** @param heading the marks of its heading, such as `###` */
export function formatBug(bug: ApacheBug, heading: string): string {
  const code = bug.code.map((name) => `\`${name}\``).join(', ')
  const facts = [...linkDetails(bug), bug.rules.join(', '), ...linkIssues(bug), formatReleases(bug), code]
  return `${heading} ${bug.name}\n\n${bug.text} **Advice:** ${bug.advice}\n\n${facts.join(' · ')}`
}

export const linkLoss = ({ name }: ApacheBug): string => `[${name}](deviations.md#${slug(name)})`

export const formatAnchor = (id: string): string => `<span id="${id}"></span>`

export const formatTable = (
  header: readonly string[],
  rows: readonly (readonly (string | number)[])[],
): string =>
  [header, header.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => String(cell).replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n')
