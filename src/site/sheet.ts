/** Lays a page out as one printable sheet: each section is a box, links to clauses are abbreviated, and our repairs get footnotes. */
import { explainMark, formatMark, isOurs, type Marks } from '../base/rules/apache-marks.js'
import { ruleOfClause } from '../base/rules/rule-clauses.js'
import { escapeMarkup } from '../base/text/escape-markup.js'

const clauseLink = /<a class="id" href="([^"]*)"[^>]*>([^<]+)<\/a>/g

const legend =
  'B12a is clause (a) of rule 12 in zoospec’s chapter Broadcast; E is Election. A learner is a follower or an observer. ‡ Some release of Apache violates this clause. † zoospec has repaired this clause, and Apache differs:'

/** @param html the rendered page, with linked ids */
export function layOutSheet(html: string, marks: Marks): string {
  const footnotes = new Map<string, string>()
  const abbreviated = html.replaceAll(clauseLink, (_, href: string, id: string) => {
    const mark = marks[id]
    const name = id.replace(/(?<=^.)[A-Z]*-/, '')
    if (mark === undefined) return `<a class="clause-link" href="${href}" title="${id}">${name}</a>`
    // The sheet has room for one deviation, without its evidence.
    const [difference] = (mark.apache || explainMark(mark)).split(/ \((?:Observed|Read) in /)
    if (isOurs(mark) && !footnotes.has(ruleOfClause(id)))
      footnotes.set(ruleOfClause(id), `<b>†${name}</b> ${escapeMarkup(difference!)}`)
    const title = escapeMarkup(`${id}: ${formatMark(mark)}`)
    return `<a class="clause-link" href="${href}" title="${title}">${name}<b>${isOurs(mark) ? '†' : '‡'}</b></a>`
  })
  const [opening, ...sections] = abbreviated.split(/(?=<h2 )/)
  return `${opening}<div class="sheet">${sections.map((each) => `<section>${each}</section>`).join('\n')}</div>
<p class="sheet-notes">${[legend, ...footnotes.values()].join('<br>\n')}</p>`
}
