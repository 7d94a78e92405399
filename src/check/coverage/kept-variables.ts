/** Rejects a user's change of a machine that assigns a context variable which the checker's model doesn't store between steps. */
import { isSameValue } from '../../core/machine/same-value.js'
import { MachineFailure } from './pure-steps.js'

/** The variables that the model stores, by machine id. Other machines aren't checked. */
const kept: Readonly<Record<string, readonly string[]>> = {
  session: ['timeOut', 'expiresAt', 'connection'],
  restoration: [],
  watcher: [],
  watches: [],
  watchLife: ['kind'],
}

/** Throws a {@link MachineFailure} if the model would lose a difference between two contexts. */
export function refuseLostVariables(machine: string, before: object, after: object): void {
  const names = kept[machine]
  if (names === undefined) return
  const isLost = (name: string): boolean =>
    !names.includes(name) && !isSameValue(before[name as never], after[name as never])
  const lost = Object.keys(after).filter(isLost)
  if (lost.length > 0)
    throw new MachineFailure(
      `machine ${machine}: its model can't keep the variable ${lost.join(', ')}; add states instead`,
    )
}
