/** Builds the links that open the spec's scenario files as an animation or a sequence diagram ("message flow"), for `build-site.ts`. */
import { escapeMarkup } from '../base/text/escape-markup.js'
import type { SpecIndex } from '../base/rules/spec-index.js'
import { capitalize } from '../base/text/capitalize.js'

/** Scenarios that have servers or clients with messages. */
const isPlayed = (path: string): boolean => /^spec\/[a-z]+\/scenarios\//.test(path)

/** The name of a scenario's file in `opened/`: `scenario.ensemble.late-follower.txt`. */
const openedName = (path: string): string => path.replace(/^spec\/(.*)\/scenarios\//, 'scenario.$1.')

/** The address of the source of such a file; undefined for other files. */
export function scenarioSource(file: string): string | undefined {
  const [, subsystem, name] = /^scenario\.([a-z]+)\.(.*)$/.exec(file) ?? []
  return name === undefined ? undefined : `source.html#spec/${subsystem}/scenarios/${name}`
}

/** The address of a scenario's animation. */
export const scenarioAnimation = (path: string): string => `index.html#file=${openedName(path)}`

/** Two links, or nothing for other files. */
export function scenarioLinks(path: string): string {
  if (!isPlayed(path)) return ''
  const file = openedName(path)
  return `<a class="plays" href="${scenarioAnimation(path)}">animation</a> <a class="plays" href="source.html#${path}" data-flow="${file}">flow</a>`
}

interface Sources {
  read(path: string): string
}

/** A section that lists the scenarios in which a page's rules are seen; empty if there are none. */
export function scenarioSection(subsystem: string, { rules }: SpecIndex, { read }: Sources): string {
  const own = rules.filter((rule) => rule.subsystem === subsystem)
  const paths = new Set(own.flatMap(({ places }) => places.scenario.map(({ path }) => path)).filter(isPlayed))
  if (paths.size === 0) return ''
  const items = [...paths].toSorted().map((path) => {
    const name = openedName(path)
      .replace(/^scenario\.[a-z]+\.|\.txt$/g, '')
      .replaceAll('-', ' ')
    return `<li><b>${escapeMarkup(name)}</b> ${scenarioLinks(path)}<br>${escapeMarkup(aboutOf(read(path)))}</li>`
  })
  return `<h2 id="scenarios-to-watch">Scenarios to watch</h2>\n<ul class="scenarios">${items.join('\n')}</ul>\n`
}

/** The first sentence of a file's comment, without rules. */
function aboutOf(text: string): string {
  const comment = /^(#.*\n)+/.exec(text)?.[0].replaceAll(/^#\s*/gm, '').replaceAll('\n', ' ') ?? ''
  const plain = comment.replace(/^[A-Z]+-\d+(?:(?:, | and | to )[A-Z]+-\d+)*: /, '')
  const [sentence = ''] = /^.*?[.:](?= |$)/.exec(plain.trim()) ?? [plain]
  return capitalize(sentence)
}

/** The files that these links open, by name. */
export const openedScenarios = ({ rules }: SpecIndex, { read }: Sources): ReadonlyMap<string, string> =>
  new Map(
    rules
      .flatMap(({ places }) => places.scenario.map(({ path }) => path))
      .filter(isPlayed)
      .map((path) => [`opened/${openedName(path)}`, read(path)]),
  )
