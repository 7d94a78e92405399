/** Maps the enabled events ("moves") of an interactive state diagram to its buttons, and to clicks on its arrows. */
import { titleOf } from './describe-step.js'
import type { Move } from './moves.js'
import type { RunnableDiagram } from './runnable.js'

/** A button that keeps its place in every state. */
interface Choice {
  readonly key: string
  readonly text: string
  /** Absent while it is not possible. */
  readonly move: Move | undefined
}

export interface Choices {
  readonly main: readonly Choice[]
  /** The other possible moves. */
  readonly others: readonly Move[]
}

export interface Click {
  readonly moves: readonly Move[]
  /** The only move, if the arrow's label names its event. Otherwise the reader has to see and choose the event. */
  readonly direct: Move | undefined
}

export function choicesAmong(fullDiagram: RunnableDiagram, moves: readonly Move[]): Choices {
  const main = fullDiagram.choices.map((key) => {
    const move = moves.find(({ offer, text }) => (offer.choice ?? text) === key)
    return { key, text: move === undefined ? key : titleOf(fullDiagram, move), move }
  })
  return { main, others: moves.filter((each) => !main.some(({ move }) => move === each)) }
}

/** The arrows whose click offers a move: none if `outcome` overrides their label, and only the first for `isDetour`. */
export function arrowsOffering({ offer, taken, outcome }: Move): Move['taken'] {
  if (typeof offer.afterEnd === 'object') return offer.afterEnd
  if (outcome !== undefined) return []
  return offer.isDetour === true ? taken.slice(0, 1) : taken
}

/** Resolves a click on the transitions `ids`. Eventless transitions have the event name `at once`. */
export function clickOn(possible: readonly Move[], ids: readonly string[]): Click {
  const moves = possible.filter((move) => arrowsOffering(move).some(({ id }) => ids.includes(id)))
  const isDirect =
    moves.length === 1 && moves[0]!.taken.some(({ id, event }) => ids.includes(id) && event !== 'at once')
  return { moves, direct: isDirect ? moves[0] : undefined }
}
