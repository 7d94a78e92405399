/** The notes below a rule: how real servers differ, and the code, tests and scenarios that carry the rule. */
import { escape } from '../diagram/svg.js'
import type { IndexedRule, Place, PlaceKind } from '../base/rules/spec-index.js'
import { scenarioLinks } from './scenario-links.js'
import { sourceLink } from './site-links.js'

const kinds: Readonly<Record<PlaceKind, readonly [one: string, more: string]>> = {
  machine: ['machine', 'machines'],
  code: ['place in the code', 'places in the code'],
  test: ['test', 'tests'],
  scenario: ['scenario', 'scenarios'],
  case: ['conformance case', 'conformance cases'],
}

export function ruleNotes({ places, transitions, without, otherwise }: IndexedRule): string {
  const notes = otherwise.map(
    ({ server, does }) => `<p class="otherwise"><b>${escape(server)}</b> ${escape(does)}</p>\n`,
  )
  const rows = (Object.keys(kinds) as PlaceKind[]).flatMap((kind) => {
    const found = places[kind]
    const why = without.find((each) => each.kind === kind)?.because
    if (found.length === 0)
      return why === undefined ? [] : [[kinds[kind][0], `<span class="none">none: ${escape(why)}</span>`]]
    return [
      [
        kinds[kind][found.length === 1 ? 0 : 1],
        found.map((place) => placeLink(place) + linksOf(place)).join(' '),
      ],
    ]
  })
  const counted = (Object.keys(kinds) as PlaceKind[])
    .filter((kind) => places[kind].length > 0)
    .map((kind) => `${places[kind].length} ${kinds[kind][places[kind].length === 1 ? 0 : 1]}`)
  const taken = transitions.length === 0 ? '' : ` data-transitions="${transitions.length}"`
  return `${notes.join('')}<details class="carried"${taken}><summary>${counted.join(', ')}</summary>
<dl>${rows.map(([name, what]) => `<dt>${name}</dt><dd>${what}</dd>`).join('\n')}</dl>
</details>
`
}

const linksOf = ({ path }: Place): string => {
  const links = scenarioLinks(path)
  return links === '' ? '' : ` (${links})`
}

const placeLink = ({ path, line }: Place): string =>
  `<a class="place" href="${sourceLink(path, line)}">${escape(path.replace(/^(spec|src|test)\//, ''))}:${line}</a>`
