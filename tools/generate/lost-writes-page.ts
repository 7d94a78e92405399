/** Formats `docs/lost-writes.md`, the page for operators, from the bugs that lose data. */
import { currentRelease, newestRelease } from '../install/apache-releases.js'
import { type ApacheBug, concernsReconfig, isOpen } from '../traceability/apache-bugs.js'
import {
  adviceLimit,
  formatAnchor,
  formatReleases,
  generatedMark,
  linkDetails,
  linkIssues,
} from './bug-markdown.js'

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

export function lostWritesPage(losses: readonly ApacheBug[]): string {
  const open = losses.filter(isOpen)
  const observed = open.filter((bug) => bug.observed.includes(currentRelease))
  return `# How ZooKeeper lost data

ZooKeeper acknowledges a write when a majority of its servers have it on disk. Yet ${losses.length} bugs of Apache's 3.8 and 3.9 can lose a write, or leave servers with different data. Most need a failure at a particular moment.${formatAnchor('seven-ways-in-which-zookeeper-lost-data')}

For ${open.length} of them we know of no fix up to ${newestRelease}, the last [checked release](../spec/README.md#checked-releases). We observed ${observed.length} of those on servers of ${currentRelease} or later, and read the others in the source. ${adviceLimit} If your servers differ already, [find out what happened](postmortem.md) before you restart or empty one.

A learner is a follower or an observer. To catch up, it gets the missing writes (DIFF), an order to cut its log (TRUNC), or a snapshot (SNAP). NEWLEADER and UPTODATE end that exchange.<!-- repository --> \`npx zoospec explore\` plays the films.<!-- /repository -->

${generatedMark}

## Open bugs

${formatLosses(open.filter((bug) => !concernsReconfig(bug)))}

## Open bugs when members change

${formatLosses(open.filter(concernsReconfig))}

## Fixed bugs

If a bug names no fix in 3.8, no checked release of 3.8 has one. [Known bugs](known-bugs.md) has those of older releases, and [Why writes are safe](why-writes-are-safe.md) the lemmas that they break.

${formatLosses(losses.filter((bug) => !isOpen(bug)))}
`
}

const formatLosses = (bugs: readonly ApacheBug[]): string => bugs.map(formatLoss).join('\n\n')

function formatLoss(bug: ApacheBug): string {
  const anchor = earlierAnchors[bug.film ?? '']
  return `${anchor === undefined ? '' : `${formatAnchor(anchor)}\n\n`}### ${bug.name}

${bug.text} **Advice:** ${bug.advice}

${[...linkDetails(bug), bug.rule, ...linkIssues(bug), formatReleases(bug)].join(' · ')}`
}
