/** Describes a step of an interactive state diagram for the reader: the event, its effects, and the clauses that decided it. */
import type { AnyStateMachine } from 'xstate'
import { arrowsIn, type Move } from './moves.js'
import type { RunnableDiagram } from './runnable.js'

export interface StepDescription {
  readonly title: string
  readonly lines: readonly string[]
  /** The ids of clauses. A rule's only clause has the rule's id. */
  readonly clauses: readonly string[]
}

export const titleOf = ({ machines }: RunnableDiagram, { text, offer }: Move): string =>
  machines.length > 1 ? `${machines[offer.to ?? 0]!.id}: ${text}` : text

export function describeStep(fullDiagram: RunnableDiagram, move: Move): StepDescription {
  const { text, offer, taken, outcome, notes = [] } = move
  const machine = fullDiagram.machines[offer.to ?? 0]!
  // Of a chain of eventless (`at once`) transitions, only the last is described, because it decides the result.
  const told = taken.filter(({ event }, at) => event !== 'at once' || at === taken.length - 1)
  const phrases = told.flatMap(({ description = text, source }) => {
    // Omits an arrow's label, or its beginning, if the title or a note already says it.
    if ([text, ...notes].some((said) => ` ${said} `.includes(` ${description} `))) return []
    if ([`${text}; `, `${text}: `].some((start) => description.startsWith(start)))
      return description.slice(text.length + 2)
    // A phrase such as “no” needs the question of its state.
    const question = source === '' ? '' : machine.getStateNodeById(`#${machine.id}.${source}`).description
    return question?.endsWith('?') === true ? `${question} ${description}` : description
  })
  return {
    title: titleOf(fullDiagram, move),
    lines: [...new Set([...(outcome === undefined ? phrases : [outcome]), ...notes])],
    clauses: findClauses(machine, move),
  }
}

function findClauses(machine: AnyStateMachine, { offer, taken, rule }: Move): readonly string[] {
  const id = rule ?? taken[0]?.rules[0] ?? offer.worldRule!
  // A step can cite a rule that its event carries only in another state.
  const onSameEvent = arrowsIn(machine).filter(({ event }) => event === offer.event.type)
  const clauses = [...taken, ...onSameEvent].find(({ rules }) => rules[0] === id)?.clauses ?? []
  return clauses.length > 0 ? clauses : [id]
}
