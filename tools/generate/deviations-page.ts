/** Formats `docs/deviations.md` from the notes of the rules. */
import { rules } from '../../src/base/io/read-rules.js'
import { slug } from '../../src/site/render-markdown.js'
import { sitePages } from '../../src/site/site-pages.js'
import { newestRelease } from '../install/apache-releases.js'
import { type ApacheBug, isOpen } from '../traceability/apache-bugs.js'
import { type DeviationNote, type Harm, parseRepairs } from '../traceability/deviation-notes.js'
import {
  adviceLimit,
  formatAnchor,
  formatReleases,
  formatTable,
  generatedMark,
  linkDetails,
  linkIssues,
  linkLoss,
} from './bug-markdown.js'

export function deviationsPage(notes: readonly DeviationNote[], bugs: readonly ApacheBug[]): string {
  const bugsOf = (harm: Harm) => bugs.filter((bug) => bug.harm === harm)
  const counts = [...new Set(bugs.map(({ harm }) => harm))].map((harm) => [
    `[${harm}](#${slug(harm)})`,
    bugsOf(harm).length,
    bugsOf(harm).filter(isOpen).length,
  ])
  const details = notes.filter(({ harm }) => harm === 'detail')
  return `# Where Apache deviates

This page lists the known deviations of Apache ZooKeeper's server from the rules, worst first by their [harm](../spec/README.md#notes-on-deviations), and [our repairs](#our-repairs) of its protocol.

${formatTable(['harm', 'bugs', `without a known fix in ${newestRelease}`], counts)}

- **Observed** means that [a run](findings.md#findings-by-release) on these releases showed it, and **read** that only the source does. Other releases may deviate too.
- An empty \`issue\` cell means that we know of no report.
- ${adviceLimit} Most other advice follows from the cause, and is untried.

${generatedMark}

## Loses data

Each link leads to the bug's releases, film and advice.

${formatBugs(bugsOf('loses data'), linkLoss)}

## Grants access

${formatBugs(bugsOf('grants access'), describeBug)}

## Unavailable

${formatBugs(bugsOf('unavailable'), describeBug)}

## Withheld

We publish neither the harm nor the code of the deviations from ${listRules(notes.filter(({ harm }) => harm === 'withheld'))}.

## Details

${details.length} more deviations have none of these harms, as far as we know, although [clients can notice some](findings.md#clients). Each stands below its rule. Apache doesn't promise the class Hardening, so only some of those rules have a note.

${formatChapters(notes)}

## Our repairs

These rules have steps that are zoospec's own. Don't expect them of Apache's servers in a mixed ensemble.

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

const describeBug = (bug: ApacheBug): string =>
  [
    `**${bug.name}** (${formatReleases(bug)}).`,
    bug.text,
    '**Advice:**',
    bug.advice,
    linkDetails(bug).join(' · '),
  ]
    .join(' ')
    .trim()

const formatBugs = (bugs: readonly ApacheBug[], describe: (bug: ApacheBug) => string): string =>
  formatTable(
    ['rule', 'bug', 'issue'],
    bugs.map((bug) => [
      bug.rules.join(', '),
      `${describe(bug)} (${bug.code.map((name) => `\`${name}\``).join(', ')})`,
      linkIssues(bug).join(', '),
    ]),
  )

/** Each chapter with a deviation has an anchor, also one without details. */
const formatChapters = (notes: readonly DeviationNote[]): string =>
  sitePages
    .flatMap(({ title, source }) => {
      const own = notes.filter(({ rule }) => rules().get(rule)!.file === source)
      const listed = listRules(own.filter(({ harm }) => harm === 'detail')) || 'only the bugs above'
      return own.length === 0 ? [] : `- ${formatAnchor(slug(title))}[${title}](../${source}): ${listed}`
    })
    .join('\n')
