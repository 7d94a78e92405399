/** Formats the section of `docs/deviations.md` about the bugs that lose data. */
import { currentRelease, newestRelease } from '../install/apache-releases.js'
import { type ApacheBug, concernsReconfig, isOpen } from '../traceability/apache-bugs.js'
import { formatAnchor, formatBug } from './bug-markdown.js'

export function lostWritesSection(losses: readonly ApacheBug[]): string {
  const open = losses.filter(isOpen)
  const observed = open.filter((bug) => bug.observed.includes(currentRelease))
  return `${formatAnchor('loses-data')}

## How ZooKeeper lost data

ZooKeeper acknowledges a write when a majority of its servers have it on disk. Yet ${losses.length} bugs of Apache's 3.8 and 3.9 can lose a write, or leave servers with different data. Most need a failure at a particular moment.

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

const formatLosses = (bugs: readonly ApacheBug[]): string =>
  bugs.map((bug) => formatBug(bug, '####')).join('\n\n')
