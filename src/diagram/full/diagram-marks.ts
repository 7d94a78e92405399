/** The ids ("marks") of states and transitions in a diagram's SVG, by which the site's scripts find and highlight them. */
import { citingAll } from '../cited-clauses.js'
import type { ChartTransition } from '../chart.js'
import { escapeMarkup } from '../../base/text/escape-markup.js'
import { phrasesOf } from './phrases.js'

/** `session/attached` */
export const stateId = (machine: string, path: string): string => `${machine}/${path}`

/** `session/attached/RENEW/2`. A transition without an event has `always`. */
export const transitionId = (
  machine: string,
  { source, event, turn = 1 }: Pick<ChartTransition, 'source' | 'event' | 'turn'>,
): string => `${stateId(machine, source)}/${event === '' || event === 'at once' ? 'always' : event}/${turn}`

/** The attribute of the box of some states, with a space before it. */
export const stateMark = (machine: string, ...paths: readonly string[]): string =>
  ` data-state="${escapeMarkup(paths.map((path) => stateId(machine, path)).join())}"`

/** A group around the text that stands for some transitions. */
export const markPhrase = (machine: string, transitions: readonly ChartTransition[], text: string): string =>
  `<g data-takes="${escapeMarkup(transitions.map((each) => transitionId(machine, each)).join())}"${citingAll(transitions)}>${text}</g>`

/** A group around each phrase. @param texts a `<text>` for each line: of one phrase, or of a list and what precedes it */
export function markPhrases(machine: string, transitions: readonly ChartTransition[], texts: string): string {
  if (transitions.length === 0) return texts
  const starts = Array.from(texts.matchAll(/<text[^>]*>•/g), ({ index }) => index)
  const items = phrasesOf(transitions).map((phrase, at) =>
    markPhrase(
      machine,
      transitions.filter(({ description }) => description === phrase),
      texts.slice(starts[at], starts[at + 1]),
    ),
  )
  return texts.slice(0, starts[0] ?? 0) + items.join('')
}
