/** Reads and formats the labels ("phrases") of full diagrams, the simplified state diagrams. Each is the `description` of a state or transition. */
import { allTransitions, type Chart, type ChartTransition } from '../chart.js'
import { type Style, wrapText } from '../text-width.js'
import { isWithin } from '../view.js'

/** How an arrow is drawn. */
export type Look = 'normal' | 'other' | 'errors'

export const lookOf = ({ way }: ChartTransition): Look => (way === 'error' ? 'errors' : (way ?? 'other'))

/** An arrow's name, as `waiting → greeting`; `any` is the whole machine. Undefined for a transition that is no arrow. */
export function arrowName(
  { source, target }: ChartTransition,
  closed: readonly string[] = [],
): string | undefined {
  if (target === undefined) return undefined
  const lift = (path: string) => closed.find((outer) => isWithin(path, outer)) ?? path
  const [from, to] = [lift(source), lift(target)]
  return from === to && closed.includes(from) ? undefined : `${from || 'any'} → ${to}`
}

/** The transitions that a full diagram draws as arrows. @param closed paths of states that are drawn without their substates */
export const arrowsOf = (chart: Chart, closed: readonly string[] = []): readonly ChartTransition[] =>
  allTransitions(chart).filter((transition) => arrowName(transition, closed) !== undefined)

/** The distinct phrases of some transitions. Throws if one has none, since its arrow would show only the others' phrases. */
export function phrasesOf(transitions: readonly ChartTransition[]): readonly string[] {
  const phrases = transitions.map(({ source, event, description }) => {
    if (description === undefined)
      throw new Error(
        `${source || 'the machine'} on ${event}: a transition on a full diagram needs a description`,
      )
    return description
  })
  return [...new Set(phrases)]
}

/** `a, b or c` */
export const anyOf = (names: readonly string[]): string =>
  names.length > 1 ? `${names.slice(0, -1).join(', ')} or ${names.at(-1)!}` : names.join('')

/** A phrase as the lines of an item of a list. */
export const listItem = (phrase: string, style: Style, width: number): string[] =>
  wrapText(phrase, style, width - 10).map((line, at) => (at === 0 ? '•\u00a0' : '\u00a0\u00a0\u00a0') + line)

export const isListed = (line: string): boolean => /^[•\u00a0]/.test(line)

/** `awaitingLearners` as words: `awaiting learners`. Abbreviations stay, and so do ZooKeeper's names: `set ACL`, `AuthFailed`. */
export const inWords = (name: string): string =>
  /^[A-Z]/.test(name)
    ? name
    : name.replaceAll(
        /([a-z])([A-Z]+)/g,
        (_, before: string, after: string) => `${before} ${after.length > 1 ? after : after.toLowerCase()}`,
      )
