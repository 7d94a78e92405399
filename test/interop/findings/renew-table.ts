/**
 * `npm run generate findings`: runs each finding on each release, and renews their table in docs/deviations.md.
 * Arguments select rules and releases, such as `BROADCAST-61 3.9.6`. Other results stay, and so does that of a run without a verdict.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { apacheReleases } from '../../../tools/install/apache-releases.js'
import { canRun } from '../apache.js'
import { findings } from './known-findings.js'
import { findingsPage, observeFinding, readReleases, withTable } from './release-table.js'

const asked = process.argv.slice(2)
const names: readonly string[] = [...apacheReleases, ...findings.map(({ rule }) => rule)]
const unknown = asked.find((name) => !names.includes(name))
if (unknown !== undefined) throw new Error(`"${unknown}" is no release, and no rule of a finding`)

/** The items that the arguments name, or all if they name none. */
function select<Item>(items: readonly Item[], nameOf: (item: Item) => string): readonly Item[] {
  const named = items.filter((item) => asked.includes(nameOf(item)))
  return named.length > 0 ? named : items
}

const releases = select(apacheReleases, (release) => release)
if (!canRun(...releases)) throw new Error(`not all of ${releases.join(', ')} are installed; run .ci/install`)

for (const release of releases)
  for (const finding of select(findings, ({ rule }) => rule)) {
    const isShown = await observeFinding(finding, release).catch((error: unknown) => {
      process.stderr.write(`${String(error)}\n`)
      process.exitCode = 1
    })
    const verdict = isShown === undefined ? 'no verdict' : isShown ? 'observed' : 'not observed'
    process.stdout.write(`${release} ${finding.rule}, ${finding.title}: ${verdict}\n`)
    if (isShown === undefined) continue
    const page = readFileSync(findingsPage, 'utf8')
    const renewed = withTable(page, (row) =>
      apacheReleases.filter((each) =>
        row === finding && each === release ? isShown : readReleases(page, row).includes(each),
      ),
    )
    writeFileSync(findingsPage, renewed)
  }
