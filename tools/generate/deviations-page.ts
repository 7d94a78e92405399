/** Formats `docs/deviations.md` from the notes of the rules. */
import { rules } from '../../src/base/io/read-rules.js'
import { slug } from '../../src/site/render-markdown.js'
import { sitePages } from '../../src/site/site-pages.js'
import { newestRelease } from '../install/apache-releases.js'
import { type ApacheBug, isOpen } from '../traceability/apache-bugs.js'
import { type DeviationNote, type Harm, parseRepairs } from '../traceability/deviation-notes.js'
import { adviceLimit, formatBug, formatTable, generatedMark } from './bug-markdown.js'
import { lostWritesSection } from './lost-writes-section.js'

export function deviationsPage(notes: readonly DeviationNote[], bugs: readonly ApacheBug[]): string {
  const bugsOf = (harm: Harm) => bugs.filter((bug) => bug.harm === harm)
  const counts = [...new Set(bugs.map(({ harm }) => harm))].map((harm) => [
    `[${harm}](#${slug(harm)})`,
    bugsOf(harm).length,
    bugsOf(harm).filter(isOpen).length,
  ])
  const details = notes.filter(({ harm }) => harm === 'detail')
  return `# Where Apache deviates

This page lists where Apache ZooKeeper's server is known to depart from the rules, and what an operator can do about it. The most [harmful](../spec/README.md#notes-on-deviations) bugs come first. The last section lists [our own fixes](#our-repairs) of the protocol.

${formatTable(['harm', 'bugs', `without a known fix in ${newestRelease}`], counts)}

- **Observed** means that [a run](findings.md#findings-by-release) on these releases showed it, and **read** means that we only found it by reading their source code. Other releases may deviate too.
- If a bug has no link to an issue, we know of no report.
- ${adviceLimit} Most other advice follows from the cause, and is untried.

${generatedMark}

${lostWritesSection(bugsOf('loses data'))}
## Grants access

${formatBugs(bugsOf('grants access'))}

## Unavailable

${formatBugs(bugsOf('unavailable'))}

## Withheld

We don't publish the harm, or the place in Apache's code, of the deviations from ${listRules(notes.filter(({ harm }) => harm === 'withheld'))}.

## Details

As far as we know, ${details.length} further deviations cause none of these harms, although [clients can notice some of them](findings.md#clients). Each is described in a note below its rule. Rules of the class Hardening demand more than Apache promises, so not every departure from those rules has a note.

${formatChapters(notes)}

## Our repairs

These rules contain steps that zoospec has added to the protocol. If an ensemble mixes both implementations, don't expect Apache's servers to take these steps.

| rule | repair |
| --- | --- |
${[...rules().values()]
  .flatMap(parseRepairs)
  .map(({ rule, text }) => `| ${rule} | ${text} |`)
  .join('\n')}
`
}

const listRules = (notes: readonly { rule: string }[]): string =>
  [...new Set(notes.map(({ rule }) => rule))].join(', ')

const formatBugs = (bugs: readonly ApacheBug[]): string =>
  bugs.map((bug) => formatBug(bug, '###')).join('\n\n')

/** Lists each chapter with a deviation, also one without details. */
const formatChapters = (notes: readonly DeviationNote[]): string =>
  sitePages
    .flatMap(({ title, source }) => {
      const own = notes.filter(({ rule }) => rules().get(rule)!.file === source)
      const listed = listRules(own.filter(({ harm }) => harm === 'detail')) || 'only the bugs above'
      return own.length === 0 ? [] : `- [${title}](../${source}): ${listed}`
    })
    .join('\n')
