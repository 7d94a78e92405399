/** Formats the section of `docs/deviations.md` about the bugs that lose data. */
import { currentRelease, newestRelease } from '../install/apache-releases.js'
import { type ApacheBug, concernsReconfig, isOpen } from '../traceability/apache-bugs.js'
import { formatAnchor, formatBug } from './bug-markdown.js'

/** The earlier anchors of sections, by their films. */
const earlierAnchors: Readonly<Record<string, string>> = {
  'bugs/acks-outlive-connection.txt': '1-a-confirmation-from-a-disk-that-has-forgotten',
  'bugs/zookeeper-4643.txt': '2-a-server-that-claims-data-it-doesnt-have',
  'bugs/zookeeper-4646.txt': '3-i-have-it-said-too-early',
  'bugs/trunc-kept-in-memory.txt': '4-writes-that-never-leave-the-memory',
  'bugs/trunc-past-committed-log.txt': '5-a-leader-with-a-gap-in-its-memory',
  'bugs/zookeeper-4882.txt': '6-a-disk-error-that-is-forgotten',
  'bugs/pending-members-activated.txt': '7-two-ensembles-instead-of-one',
  'findings/two-trees.txt': 'writes-that-came-back',
}

export function lostWritesSection(losses: readonly ApacheBug[]): string {
  const open = losses.filter(isOpen)
  const observed = open.filter((bug) => bug.observed.includes(currentRelease))
  return `${formatAnchor('loses-data')}

## How ZooKeeper lost data

ZooKeeper acknowledges a write when a majority of its servers have it on disk. Yet ${losses.length} bugs of Apache's 3.8 and 3.9 can lose a write, or leave servers with different data. Most need a failure at a particular moment.${formatAnchor('seven-ways-in-which-zookeeper-lost-data')}

For ${open.length} of them we know of no fix up to ${newestRelease}, the last [checked release](../spec/README.md#checked-releases). We observed ${observed.length} of those on servers of ${currentRelease} or later, and found the others by reading the source code. If your servers differ already, [find out what happened](postmortem.md) before you restart or empty one.

The descriptions use a few terms of the protocol. A *learner* is a follower or an observer. When it catches up with its leader, it receives either the missing writes (DIFF), an order to truncate its log (TRUNC), or a snapshot (SNAP). The packets NEWLEADER and UPTODATE end that exchange.<!-- repository --> \`npx zoospec explore\` plays each bug as an animation.<!-- /repository -->

### Open bugs

${formatLosses(open.filter((bug) => !concernsReconfig(bug)))}

### Open bugs when members change

${formatLosses(open.filter(concernsReconfig))}

### Fixed bugs

If no release of 3.8 is listed among a bug's fixes, then all checked releases of 3.8 still have that bug. [Known bugs](known-bugs.md) lists the bugs of older releases, and [Why writes are safe](why-writes-are-safe.md) shows which step of the proof each one breaks.

${formatLosses(losses.filter((bug) => !isOpen(bug)))}
`
}

const formatLosses = (bugs: readonly ApacheBug[]): string => bugs.map(formatLoss).join('\n\n')

function formatLoss(bug: ApacheBug): string {
  const anchor = earlierAnchors[bug.animation ?? '']
  return `${anchor === undefined ? '' : `${formatAnchor(anchor)}\n\n`}${formatBug(bug, '####')}`
}
