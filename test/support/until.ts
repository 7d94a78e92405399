/** Waits for conditions that no event announces. */
import { setTimeout as sleep } from 'node:timers/promises'

type Condition = () => boolean | Promise<boolean>

/** Whether a condition comes to hold. Tries are counted, not timed, so a busy machine gets longer. */
export async function eventually(holds: Condition, timeout = 5000, pause = 20): Promise<boolean> {
  for (let waited = 0; !(await holds()); waited += pause) {
    if (waited >= timeout) return false
    await sleep(pause)
  }
  return true
}

/** Waits until a condition holds. Throws its description after 30 seconds. */
export async function until(what: string, holds: Condition): Promise<void> {
  if (!(await eventually(holds, 30_000, 10))) throw new Error(`in vain: ${what}`)
}

/** Like {@link until}, for a condition whose source describes it. */
export const waitFor = (holds: Condition): Promise<void> => until(String(holds), holds)
