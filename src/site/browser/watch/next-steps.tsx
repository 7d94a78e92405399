/** The possible next steps of a recipe's clients. A click takes one, and ends the film's script. */
import type { Doable } from '../../film/film-maker.js'
import { AllowedList } from '../explorer/allowed-list.js'

interface NextStepsProps {
  readonly doable: readonly Doable[]
  act(command: string): void
}

export const NextSteps = ({ doable, act }: NextStepsProps) => (
  <section aria-label="Possible steps">
    <h2>Possible next steps</h2>
    <AllowedList
      allowed={doable.map(({ label: text, rules = [], by }, number) => ({
        ...{ number, text, rules, by },
        process: undefined,
      }))}
      take={(number) => act(doable[number]!.command)}
    />
  </section>
)
