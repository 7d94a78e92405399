/** The schedules of one seed, in order. With a variant, every second one is steered towards its changes, and the others by known bugs. */
import { InputError } from '../../../check/model/input-error.js'
import { ScheduleGenerator } from './generate-schedule.js'
import type { Schedule } from './turn.js'
import type { PeerVariant } from './variant/peer-variant.js'
import { ChangeSteering } from './variant/steer-to-changes.js'

/** An asynchronous generator queues overlapping calls of `next`, so a seed always gives the same sequence. */
export async function* generateSchedules(
  seed: number,
  variant?: PeerVariant,
): AsyncGenerator<Schedule, never> {
  const byMistakes = new ScheduleGenerator(seed, variant)
  const byChanges = variant && new ChangeSteering(seed, variant)
  try {
    for (;;) {
      if (byChanges !== undefined) yield byChanges.next()
      yield byMistakes.next()
    }
  } catch (cause) {
    if (variant === undefined || cause instanceof InputError) throw cause
    throw new InputError(
      `the variant ${variant.variant.id} fails in a schedule: ${(cause as Error).message}`,
      { cause },
    )
  }
}
