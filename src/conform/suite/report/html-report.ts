/** The report as one HTML file: deviations with their transcripts, state diagrams of the violated rules, all cases. */
import { duration } from '../../../base/text/format-numbers.js'
import { rules } from '../../../base/io/read-rules.js'
import { type Cause, causesOf } from '../causes.js'
import { levelOf } from '../judge/clauses.js'
import type { Result } from '../result.js'
import { waiverOf } from '../verdict.js'
import { escapeMarkup as text } from './escape-markup.js'
import { headlineOf, otherChanges, type Report } from './report.js'
import { formatVariant } from './variant-summary.js'
import { picturesOfRules, type RulePicture } from '../io/rule-pictures.js'

const style = `
:root{color-scheme:light dark;--line:#8886;--bad:#b3261e;--good:#1a7f37;--soft:#8882}
@media(prefers-color-scheme:dark){:root{--bad:#ff8a80;--good:#7ee2a0}}
body{font:16px/1.5 system-ui,sans-serif;max-width:64rem;margin:2rem auto;padding:0 1rem}
h1{font-size:1.5rem}h2{font-size:1.2rem;margin-top:2.5rem}h3{font-size:1rem;margin:0}
.bad{color:var(--bad)}.good{color:var(--good)}
article{border:1px solid var(--line);border-radius:8px;padding:1rem;margin:1rem 0}
pre{background:var(--soft);padding:.75rem;border-radius:6px;overflow-x:auto;font-size:.85rem}
dl{display:grid;grid-template-columns:max-content 1fr;gap:.25rem 1rem;margin:0}dt{font-weight:600}dd{margin:0;overflow-wrap:anywhere;white-space:pre-line}
figure{margin:1rem 0;overflow-x:auto}figure img{background:#fff;border-radius:6px}
td,th{text-align:left;padding:.15rem .75rem .15rem 0;vertical-align:top}
`.trim()

export function htmlReport(report: Report): string {
  const { results, verdict, subject, seconds, variant } = report
  const of = (outcome: Result['outcome']) => results.filter((result) => result.outcome === outcome)
  const broken = of('broken')
  const pictures = picturesOfRules(new Set(broken.map(({ deviation }) => deviation!.rule)))
  const where = text(variant ? `${subject} (variant ${variant.id})` : subject)
  const causes = causesOf(results, report.waivers)
  const headline = headlineOf(report, causes)
  return [
    '<!doctype html>',
    `<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">`,
    `<title>${where}: ${verdict}</title><style>${style}</style></head><body><main>`,
    `<h1>${where} is <span class="${verdict === 'conformant' ? 'good' : 'bad'}">${verdict}</span></h1>`,
    `<p>${of('kept').length} cases passed, ${broken.length} failed, ${of('skipped').length} skipped, in ${duration(seconds)}.</p>`,
    ...formatVariant(variant).map((line) => `<p>${text(line)}</p>`),
    ...(headline === undefined ? [] : [`<p class="bad">${text(headline)}</p>`]),
    ...[...otherChanges(results)].map(
      ([change, own]) =>
        `<p class="bad">${text(`${change} (${own.map((each) => each.case.name).join('; ')})`)}</p>`,
    ),
    ...notTestedOf(report),
    ...(broken.length > 0 ? ['<h2>Deviations</h2>'] : []),
    ...causes.flatMap((cause) => causeOf(cause, report)),
    ...(pictures.length > 0 ? ['<h2>State diagrams of the violated rules</h2>'] : []),
    ...pictures.map(pictureOf),
    '<h2>All cases</h2>',
    ...casesOf(results),
    '</main></body></html>',
    '',
  ].join('\n')
}

function notTestedOf({ notTested }: Report): string[] {
  if (notTested === undefined) return []
  const { of, rules: ids, features } = notTested
  const lists = [features, ids].map((names) => `<p>${text(names.join(', '))}</p>`).join('')
  return [`<details><summary>Not tested: ${ids.length} of ${of} rules</summary>${lists}</details>`]
}

/** One case in full, the others folded. */
function causeOf({ text: says, rule, example, results }: Cause, report: Report): string[] {
  const others = results.filter((each) => each !== example)
  if (others.length === 0) return [deviationOf(example, report)]
  return [
    `<h3>${text(`${rule}: ${says}`)}: ${results.length} cases</h3>`,
    deviationOf(example, report),
    `<details><summary>${others.length} more</summary>`,
    ...others.map((each) => deviationOf(each, report)),
    '</details>',
  ]
}

function deviationOf(result: Result, { waivers }: Report): string {
  const { case: of, deviation, transcript } = result
  const { rule, why, allowed } = deviation!
  const waived = waiverOf(result, waivers)
  const rows: [string, string][] = [
    ['Found', why],
    ...(allowed.length > 0 ? [['Allowed', allowed.join('\n')] as [string, string]] : []),
    [`${rule}, ${levelOf(result)}`, rules().get(rule)?.text ?? ''],
    ...(of.source === undefined ? [] : [['Known', of.source] as [string, string]]),
    ...(waived === undefined ? [] : [['Waived', waived] as [string, string]]),
    ...(result.baseline === undefined ? [] : [['Before', result.baseline.text] as [string, string]]),
  ]
  return [
    `<article><h3>${text(of.name)}</h3>`,
    `<pre>${text(transcript.join('\n'))}</pre>`,
    `<dl>${rows.map(([name, value]) => `<dt>${text(name)}</dt><dd>${text(value)}</dd>`).join('')}</dl></article>`,
  ].join('\n')
}

/** As an image, because the diagram's styles must not affect the page. */
function pictureOf({ name, rules: shown, svg }: RulePicture): string {
  const source = `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`
  const says = `State machine ${name}; violated: ${shown.join(', ')}`
  return `<figure><img src="${source}" alt="${text(says)}"><figcaption>${text(says)}</figcaption></figure>`
}

function casesOf(results: readonly Result[]): string[] {
  const signs = { kept: '<td class="good">passed', broken: '<td class="bad">failed', skipped: '<td>skipped' }
  return [...new Set(results.map(({ case: { file } }) => file))].map((file) => {
    const own = results.filter((result) => result.case.file === file)
    const kept = own.filter(({ outcome }) => outcome === 'kept').length
    const rows = own.map(
      ({ outcome, why, case: { name } }) =>
        `<tr>${signs[outcome]}</td><td>${text(name)}${why === undefined ? '' : ` (${text(why)})`}</td></tr>`,
    )
    return `<details><summary>${text(file)}: ${kept} of ${own.length} passed</summary><table>${rows.join('')}</table></details>`
  })
}
