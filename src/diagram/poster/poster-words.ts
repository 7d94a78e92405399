/**
 * The plain words of a machine's poster: what a state means, and one phrase for each arrow. An arrow is named by its ends, as in
 * `waiting → greeting`; `any` is a transition of the whole machine. Arrows are normal, other or errors, and drawn accordingly.
 */
import { allTransitions, type Chart, type ChartTransition } from '../chart.js'
import { isWithin } from '../view.js'

export const ways = ['normal', 'other', 'errors'] as const
export type Way = (typeof ways)[number]

/** Phrases by arrow. */
export type Phrases = Readonly<Record<string, string>>

export interface PosterWords extends Readonly<Partial<Record<Way, Phrases>>> {
  readonly title: string
  /** The film's colour of the normal way. */
  readonly colour: 'leading' | 'following' | 'looking' | 'client'
  /** What it means to be in a state, by the state's path. */
  readonly states?: Phrases
  /** Transitions that stay in a state, as `broadcast: COMMIT`; only posters of two machines show them. */
  readonly stays?: Phrases
  /** States that are drawn without their content. */
  readonly closed?: readonly string[]
}

/** An arrow of a machine: all transitions between the same two states. */
interface PosterArrow {
  readonly name: string
  readonly transitions: readonly ChartTransition[]
}

/** The arrows of a machine that its poster must explain: transitions within closed states are left out. */
export function arrowsOf(chart: Chart, closed: readonly string[] = []): readonly PosterArrow[] {
  const arrows = new Map<string, ChartTransition[]>()
  for (const transition of allTransitions(chart)) {
    const name = arrowName(transition, closed)
    if (name !== undefined) arrows.set(name, [...(arrows.get(name) ?? []), transition])
  }
  return [...arrows].map(([name, transitions]) => ({ name, transitions }))
}

/** Undefined for a transition that the poster doesn't show. */
export function arrowName(
  { source, target }: ChartTransition,
  closed: readonly string[] = [],
): string | undefined {
  if (target === undefined) return undefined
  const lift = (path: string) => closed.find((outer) => isWithin(path, outer)) ?? path
  const [from, to] = [lift(source), lift(target)]
  return from === to && closed.includes(from) ? undefined : `${from || 'any'} → ${to}`
}

/** An arrow's phrase, and its way. */
export function phraseOf(
  words: PosterWords,
  arrow: string,
): { readonly way: Way; readonly says: string } | undefined {
  for (const way of ways) {
    const says = words[way]?.[arrow]
    if (says !== undefined) return { way, says }
  }
  return undefined
}

/** `awaitingLearners` as words: `awaiting learners`. Abbreviations stay: `set ACL`. */
export const inWords = (name: string): string =>
  name.replaceAll(
    /([a-z])([A-Z]+)/g,
    (_, before: string, after: string) => `${before} ${after.length > 1 ? after : after.toLowerCase()}`,
  )
