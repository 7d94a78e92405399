/** The pieces of Markdown that the lists of Apache's bugs share. Links are relative to `docs/`. */
import { issueAddress } from '../../src/base/rules/apache-issues.js'
import { slug } from '../../src/site/render-markdown.js'
import { currentRelease } from '../install/apache-releases.js'
import type { ApacheBug } from '../traceability/apache-bugs.js'

export const generatedMark =
  '<!-- Written by `npm run generate deviations` from the notes in spec/. Edit the notes. -->'

export const adviceLimit = `Tests carry out the advice for bugs that lose data on ${currentRelease}, unless it is marked as untried. They check that it does no harm, not that it prevents each loss.`

export const formatReleases = ({ observed, read, fixed }: ApacheBug): string =>
  Object.entries({ observed, read, fixed })
    .filter(([, releases]) => releases.length > 0)
    .map(([kind, releases]) => `${kind} in ${releases.join(', ')}`)
    .join('; ')

export const linkIssues = ({ issues }: ApacheBug): readonly string[] =>
  issues.map((issue) => `[${issue}](${issueAddress(issue)})`)

/** Without a section of the findings, the film's variant has the details. */
export function linkDetails({ film, section }: ApacheBug): readonly string[] {
  const variant = /^bugs\/(.+)\.txt$/.exec(film ?? '')?.[1]
  const details = section ? `findings.md#${section}` : variant && `../spec/variants/README.md#${variant}`
  return [...(film ? [`[Play the film](${film})`] : []), ...(details ? [`[Details](${details})`] : [])]
}

export const linkLoss = ({ name }: ApacheBug): string => `[${name}](lost-writes.md#${slug(name)})`

export const formatAnchor = (id: string): string => `<span id="${id}"></span>`

export const formatTable = (
  header: readonly string[],
  rows: readonly (readonly (string | number)[])[],
): string =>
  [header, header.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => String(cell).replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n')
