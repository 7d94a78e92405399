/** What the reader is told about a step: what happened, what followed, and the rule that decided it. */
import type { Move } from './moves.js'
import type { Runnable } from './runnable.js'

export interface StepDescription {
  readonly title: string
  readonly lines: readonly string[]
  readonly rules: readonly string[]
}

export const titleOf = ({ machines }: Runnable, { text, offer }: Move): string =>
  machines.length > 1 ? `${machines[offer.to ?? 0]!.id}: ${text}` : text

export function describeStep(runnable: Runnable, move: Move): StepDescription {
  const { text, offer, taken } = move
  const machine = runnable.machines[offer.to ?? 0]!
  const phrases = taken.flatMap(({ description = text, source }) => {
    if (text.startsWith(description)) return []
    // A phrase such as “no” needs the question of its state.
    const question = source === '' ? '' : machine.getStateNodeById(`#${machine.id}.${source}`).description
    return question?.endsWith('?') === true ? `${question} ${description}` : description
  })
  const effects = taken.flatMap(({ actions }) =>
    actions.flatMap((action) => runnable.effect?.(action, offer.event) ?? []),
  )
  return {
    title: titleOf(runnable, move),
    lines: [...new Set([...phrases, ...effects])],
    rules: offer.worldRule === undefined ? taken[0]!.rules : [offer.worldRule],
  }
}
