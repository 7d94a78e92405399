/** Builds every page that lists or counts Apache's bugs, from the notes of the rules. */
import { readFileSync } from 'node:fs'
import { rules } from '../../src/base/io/read-rules.js'
import { knownBugsPage } from './known-bugs-page.js'
import { type ApacheBug, concernsReconfig, groupBugs } from '../traceability/apache-bugs.js'
import { parseDeviations } from '../traceability/deviation-notes.js'
import { formatTable, generatedMark, linkEntry } from './bug-markdown.js'
import { deviationsPage } from './deviations-page.js'

const bugsGuide = 'docs/deviations.md'
const membersGuide = 'docs/changing-members.md'

/** Returns the pages by their paths. */
export async function buildBugLists(): Promise<ReadonlyMap<string, string>> {
  const notes = [...rules().values()].flatMap(parseDeviations)
  const bugs = groupBugs(notes)
  const losses = bugs.filter(({ harm }) => harm === 'loses data')
  return new Map([
    [bugsGuide, `${deviationsPage(notes, bugs)}\n${readFindings()}`],
    ['docs/known-bugs.md', await knownBugsPage(bugs)],
    [membersGuide, buildMembersGuide(losses.filter(concernsReconfig))],
  ])
}

/** The last section is written by hand, except for the table of `npm run generate findings`. */
function readFindings(): string {
  const heading = '## Findings by release'
  const [, section] = readFileSync(bugsGuide, 'utf8').split(heading)
  if (section === undefined) throw new Error(`${bugsGuide} lacks the line ${heading}`)
  return heading + section
}

/** The guide is written by hand, except from the mark to the next heading. */
function buildMembersGuide(losses: readonly ApacheBug[]): string {
  const [before, after] = readFileSync(membersGuide, 'utf8').split(generatedMark)
  if (after === undefined) throw new Error(`${membersGuide} lacks the line ${generatedMark}`)
  const table = formatTable(
    ['bug', 'advice'],
    losses.map((bug) => [linkEntry(bug), bug.advice]),
  )
  return `${before!}${generatedMark}\n\n${table}\n${after.slice(after.indexOf('\n#'))}`
}
