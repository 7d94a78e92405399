/** Formats `docs/deviations.md` from the notes of the rules. */
import { rules } from '../../src/base/io/read-rules.js'
import { sitePages } from '../../src/site/site-pages.js'
import { type DeviationNote, parseDeviations, parseRepairs } from '../traceability/deviation-notes.js'

export function deviationsPage(): string {
  const chapters = sitePages.map(({ title, source }) => {
    const own = [...rules().values()].filter(({ file }) => file === source)
    return { title, deviations: own.flatMap(parseDeviations), repairs: own.flatMap(parseRepairs) }
  })
  const sections = chapters
    .filter(({ deviations }) => deviations.length > 0)
    .map(({ title, deviations }) => formatSection(title, deviations))
  const repairs = chapters.flatMap((chapter) => chapter.repairs)
  return `# Where Apache deviates

This page lists the known deviations of Apache ZooKeeper's server from [the rules](../spec/README.md), and [our repairs](#our-repairs) of its protocol. Some deviations lose data, and many are harmless. One fault can appear under several rules.

- **Observed** means that a run on these releases showed it. [Findings](findings.md#findings-by-release) has commands that repeat such runs.
- **Read** means that the source of this release shows it. We have no recorded run of that release for it.
- Releases that an entry doesn't name may deviate too. An empty \`issue\` cell means that we know of no report.
- Apache doesn't promise the class Hardening, so the list has only some of those rules.

<!-- Written by \`npm run generate deviations\` from the notes in spec/. Edit the notes. -->

${sections.join('\n\n')}

## Our repairs

These steps of the protocol are zoospec's own. Don't expect them of Apache's servers in a mixed ensemble.

| rule | repair |
| --- | --- |
${repairs.map(({ rule, text }) => formatRow([rule, text])).join('\n')}
`
}

const formatSection = (title: string, deviations: readonly DeviationNote[]): string => `## ${title}

| rule | deviation | evidence | issue |
| --- | --- | --- | --- |
${deviations.map(formatDeviation).join('\n')}`

function formatDeviation({ rule, text, observed, read, issues, section }: DeviationNote): string {
  const evidence = Object.entries({ observed, read })
    .filter(([, releases]) => releases.length > 0)
    .map(([kind, releases]) => `${kind} in ${releases.join(', ')}`)
  const details = section === undefined ? '' : ` [Details](findings.md#${section})`
  return formatRow([rule, text + details, evidence.join('; '), issues.join(', ')])
}

const formatRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`
