/** Formats `docs/deviations.md`, up to its findings, from the notes of the rules. */
import { rules } from '../../src/base/io/read-rules.js'
import { currentRelease, newestRelease } from '../install/apache-releases.js'
import { type ApacheBug, concernsReconfig, isOpen } from '../traceability/apache-bugs.js'
import { type DeviationNote, type Harm, parseRepairs } from '../traceability/deviation-notes.js'
import { formatBug, formatTable, generatedMark } from './bug-markdown.js'

export function deviationsPage(notes: readonly DeviationNote[], bugs: readonly ApacheBug[]): string {
  const bugsOf = (harm: Harm) => bugs.filter((bug) => bug.harm === harm)
  const notesOf = (harm: Harm) => notes.filter((note) => note.harm === harm)
  const countRow = (harm: Harm, anchor: string) => [
    `[${harm}](#${anchor})`,
    bugsOf(harm).length,
    bugsOf(harm).filter(isOpen).length,
  ]
  const counts = [
    countRow('loses data', 'how-zookeeper-lost-data'),
    countRow('grants access', 'grants-access'),
    countRow('unavailable', 'unavailable'),
  ]
  const openLosses = bugsOf('loses data').filter(isOpen)
  const fixedLosses = bugsOf('loses data').filter((bug) => !isOpen(bug))
  const repairs = [...rules().values()].flatMap(parseRepairs)
  return `# Where Apache deviates

This page lists the known bugs of Apache ZooKeeper 3.8 to ${newestRelease}, with advice for operators. It ends with [our own fixes](#our-repairs) of the protocol, and with [commands that reproduce the bugs](#findings-by-release).

${formatTable(['harm', 'bugs', `without a known fix in ${newestRelease}`], counts)}

- **Observed** means that a run showed the bug, and **read** means that we only found it in the source code. "All releases" are the [ones that we checked](../spec/README.md#checked-releases). Others may have the bug too.
- If an entry links to no issue, we know of no report, and if it has no advice, we know of no workaround. \`npx zoospec explain RULE\` prints more, with the place in Apache's code.
- Tests carry out the advice for bugs that lose data on ${currentRelease}, unless it is marked as untried. They check that it does no harm, not that it prevents each loss. Most other advice is untried.

A *learner* is a follower or an observer. When it catches up with its leader, it receives the missing writes (DIFF), an order to truncate its log (TRUNC), or a snapshot (SNAP). The packets NEWLEADER and UPTODATE end that exchange.

${generatedMark}

## How ZooKeeper lost data

These bugs can lose an acknowledged write, or leave servers with different data. If your servers differ already, [find out what happened](backup.md#after-an-incident) before you restart or empty one.

### Open bugs

${formatBugs(
  openLosses.filter((bug) => !concernsReconfig(bug)),
  '####',
)}

### Open bugs when members change

${formatBugs(openLosses.filter(concernsReconfig), '####')}

### Fixed bugs

Unless a fix in 3.8 is listed, all checked releases of 3.8 still have the bug. [Known bugs](known-bugs.md) also lists those of older releases.

${formatBugs(fixedLosses, '####')}

## Grants access

${formatBugs(bugsOf('grants access'), '###')}

## Unavailable

${formatBugs(bugsOf('unavailable'), '###')}

## Other deviations

As far as we know, ${notesOf('detail').length} further deviations cause none of these harms. Each is described in a note below its rule: ${listRules(notesOf('detail'))}. Departures from the optional Hardening rules may lack a note.

We don't publish the details of the deviations from ${listRules(notesOf('withheld'))}.

## Our repairs

zoospec has added these steps to the protocol. Apache's servers don't take them, so in an ensemble that mixes both, the bugs of an Apache leader can also affect zoospec's followers.

${repairs.map(({ rule, text }) => `- ${rule}: ${text}`).join('\n')}
`
}

const listRules = (notes: readonly DeviationNote[]): string =>
  [...new Set(notes.map(({ rule }) => rule))].join(', ')

const formatBugs = (bugs: readonly ApacheBug[], heading: string): string =>
  bugs.map((bug) => formatBug(bug, heading)).join('\n\n')
