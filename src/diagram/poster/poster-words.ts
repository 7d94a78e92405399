/**
 * The plain words of a machine's poster: what a state means, and one phrase for each arrow. An arrow is named by its ends, as in
 * `waiting → greeting`; `any` is a transition of the whole machine. Arrows are normal, other or errors, and drawn accordingly.
 */
import type { Chart, ChartState } from '../chart.js'
import { arrowName } from './phrases.js'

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

/** A chart with the words as descriptions. */
export function described(chart: Chart, words: PosterWords): Chart {
  const state = (each: ChartState): ChartState => ({
    ...each,
    description: each.path === '' ? words.title : words.states?.[each.path],
    states: each.states.map(state),
    transitions: each.transitions.map((transition) => {
      const name = arrowName(transition, words.closed) ?? ''
      const way = ways.find((one) => words[one]?.[name] !== undefined)
      if (way === undefined) return transition
      return {
        ...transition,
        description: words[way]![name],
        way: way === 'other' ? undefined : way === 'errors' ? 'error' : way,
      }
    }),
  })
  return { ...chart, root: state(chart.root) }
}
export function phraseOf(words: PosterWords, arrow: string): { readonly says: string } | undefined {
  const says = ways.map((way) => words[way]?.[arrow]).find((each) => each !== undefined)
  return says === undefined ? undefined : { says }
}
