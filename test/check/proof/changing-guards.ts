/** The guards of the protocol with changing members, and that protocol with one of them replaced. */
import type { Argument } from '../../../spec/proof/argument.js'
import { changingZab } from '../../../spec/proof/changing-proof.js'
import { yes } from '../../../spec/proof/logic.js'

export const guards = Object.entries(changingZab.steps).flatMap(([step, { guards }]) =>
  Object.entries(guards).map(([guard, { neededBy }]) => ({ step, guard, neededBy })),
)

/** By default the guard always holds, as if it were removed. */
export function withGuard(name: string, guard: string, holds = yes): Argument {
  const step = changingZab.steps[name]!
  const guards = { ...step.guards, [guard]: { ...step.guards[guard]!, holds } }
  return { ...changingZab, steps: { ...changingZab.steps, [name]: { ...step, guards } } }
}
