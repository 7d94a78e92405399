/** The table of docs/findings.md that has each finding by release: its cells from runs, and its text. */
import { type ApacheRelease, apacheReleases } from '../../../tools/install/apache-releases.js'
import { type Finding, findings } from './known-findings.js'

export const findingsPage = 'docs/findings.md'

const header = `| rule | finding | ${apacheReleases.join(' | ')} | shown by |`
export const present = '**yes**'
export const absent = ({ tries }: Finding): string => (tries === undefined ? 'no' : 'not seen')

/** Runs a finding's probe until it shows the finding, at most `tries` times. */
export async function observeCell(
  finding: Finding,
  release: ApacheRelease,
  limit = finding.tries ?? 1,
): Promise<string> {
  for (let run = 0; run < limit; run++) if (await finding.probe.observe(release)) return present
  return absent(finding)
}

const rowStart = ({ rule, title }: Finding): string => `| ${rule} | ${title} | `

/** Undefined if the page has no row of the finding. */
export function readCell(page: string, finding: Finding, release: ApacheRelease): string | undefined {
  const start = rowStart(finding)
  const row = page.split('\n').find((line) => line.startsWith(start))
  return row?.slice(start.length).split(' | ')[apacheReleases.indexOf(release)]
}

/** The page with a row for each finding. */
export function withTable(page: string, cell: (finding: Finding, release: ApacheRelease) => string): string {
  const start = page.indexOf(header)
  if (start === -1) throw new Error(`${findingsPage} lacks the line ${header}`)
  const rows = findings.map((finding) => {
    const cells = apacheReleases.map((release) => cell(finding, release))
    return `${rowStart(finding)}${cells.join(' | ')} | ${finding.probe.shownBy} |`
  })
  const table = [header, header.replaceAll(/[^|]+/g, ' --- '), ...rows].join('\n')
  return page.slice(0, start) + table + page.slice(page.indexOf('\n\n', start))
}
