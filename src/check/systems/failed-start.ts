/** A variant can break the steps that lead to a model's first state. That model then fails, and the others keep their verdicts. */
import type { Model } from '../model/model.js'
import type { Space } from '../model/space.js'
import { spaceOfModel } from './recipes/recipe-space.js'

export class StartFailure extends Error {
  override readonly name = 'StartFailure'
}

/** After a {@link StartFailure}, returns a space whose only step throws it, which every search reports as a failure. */
export function spaceOrFailedStart(name: string, make: () => Space): Space {
  try {
    return make()
  } catch (error) {
    if (!(error instanceof StartFailure)) throw error
    const failed: Model<unknown, unknown> = {
      name,
      processes: [],
      invariants: [],
      initial: () => [{ started: false }],
      actions: () => [{ do: 'begin' }],
      next() {
        throw error
      },
      tell: () => ({ text: 'the servers start', rules: [] }),
      show: () => ({}),
    }
    return spaceOfModel(failed)
  }
}
