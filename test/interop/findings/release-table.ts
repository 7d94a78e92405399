/** Reads and writes the table of docs/deviations.md that lists the releases on which runs have shown each finding. */
import { slug } from '../../../src/site/render-markdown.js'
import { type ApacheRelease, apacheReleases } from '../../../tools/install/apache-releases.js'
import { type Finding, findings } from './known-findings.js'

export const findingsPage = 'docs/deviations.md'

const header = '| finding | observed in | shown by |'

/** Runs a finding's probe until it shows the finding, at most `limit` times. */
export async function observeFinding(
  finding: Finding,
  release: ApacheRelease,
  limit = finding.tries ?? 1,
): Promise<boolean> {
  for (let run = 0; run < limit; run++) if (await finding.probe.observe(release)) return true
  return false
}

/** The title links to the bug's entry, if the page has one. */
function formatRowStart(page: string, { rule, title }: Finding): string {
  return `| ${page.includes(`# ${title}\n`) ? `[${title}](#${slug(title)})` : `${title} (${rule})`} | `
}

/** Returns no release if the page has no row for the finding. */
export function readReleases(page: string, finding: Finding): readonly ApacheRelease[] {
  const start = formatRowStart(page, finding)
  const row = page.split('\n').find((line) => line.startsWith(start))
  const [cell = ''] = row?.slice(start.length).split(' | ') ?? []
  return apacheReleases.filter((release) => cell === 'all' || cell.split(/,? /).includes(release))
}

function formatReleases({ tries }: Finding, releases: readonly ApacheRelease[]): string {
  if (releases.length === apacheReleases.length) return 'all'
  return `${releases.join(', ') || 'none'}${tries === undefined ? '' : ' (race)'}`
}

/** The page with a row for each finding. */
export function withTable(page: string, releasesOf: (finding: Finding) => readonly ApacheRelease[]): string {
  const start = page.indexOf(header)
  if (start === -1) throw new Error(`${findingsPage} lacks the line ${header}`)
  const rows = findings.map(
    (finding) =>
      `${formatRowStart(page, finding)}${formatReleases(finding, releasesOf(finding))} | ${finding.probe.shownBy} |`,
  )
  const table = [header, header.replaceAll(/[^|]+/g, ' --- '), ...rows].join('\n')
  return page.slice(0, start) + table + page.slice(page.indexOf('\n\n', start))
}
