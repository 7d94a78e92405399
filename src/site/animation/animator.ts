/** The interface between `player.ts` and the generators of animations, which produce frames on demand and accept the user's commands. */
import type { StepDescription } from '../../check/model/model.js'
import type { Animation, Place } from './picture.js'

export interface AutomaticStep {
  /** Seconds from the start. */
  readonly due: number
  take(): void
}

export interface AvailableCommand {
  /** As {@link Animator.do} takes it, and as addresses keep it: `crash 2`. */
  readonly command: string
  readonly label: string
  /** The server or client that it affects; both ends of a link. */
  readonly to: readonly Place[]
  /** The cause and the rules of a model's step. */
  readonly by?: NonNullable<StepDescription['by']>
  readonly rules?: readonly string[]
}

export interface Animator {
  readonly animation: Animation
  /** The time of the last step. */
  readonly end: number
  /** The next step that happens by itself. @param withRoutine also steps that repeat while nothing else happens */
  next(withRoutine: boolean): AutomaticStep | undefined
  doable(): readonly AvailableCommand[]
  /**
   * Executes a user's command on the last step's state, and adds one step. Throws an Error if it isn't possible.
   * @param moment seconds from the start; by default shortly after the last step
   */
  do(command: string, moment?: number): void
  /** Whether messages can be held back: `hold 7`, `release 7`. */
  readonly canHold: boolean
  /** The animation up to a moment, to continue it differently. */
  upTo(moment: number): Animator
}

/** Continues until only routine steps are left, or the time is over. */
export function settle(maker: Animator, seconds = 120): void {
  const until = maker.end + seconds
  for (;;) {
    const next = maker.next(false)
    if (next === undefined || next.due > until) return
    next.take()
  }
}
