/** Turns an error while a model builds its initial state into a failed check of that model, so that the other models still run. */
import { MachineFailure } from '../coverage/pure-steps.js'
import type { Model } from '../model/model.js'
import type { Space } from '../model/space.js'
import { spaceOfModel } from './recipes/recipe-space.js'

export class StartFailure extends Error {
  override readonly name = 'StartFailure'
}

/** If the start fails, returns a space whose only step throws that error, which every search reports as a failure. */
export function spaceOrFailedStart(name: string, make: () => Space): Space {
  try {
    const space = make()
    // Some models start their machines only here.
    space.plain.initial()
    return space
  } catch (error) {
    if (!(error instanceof StartFailure || error instanceof MachineFailure)) throw error
    const failed: Model<unknown, unknown> = {
      name,
      processes: [],
      invariants: [],
      initial: () => [{ started: false }],
      actions: () => [{ do: 'begin' }],
      next() {
        throw error
      },
      tell: () => ({ text: 'the model starts', rules: [] }),
      show: () => ({}),
    }
    return spaceOfModel(failed)
  }
}
