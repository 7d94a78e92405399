/** A read-only `Animator`: an animation of precomputed frames, which accepts no commands from the user. */
import type { Animator } from '../animator.js'
import type { Animation } from '../picture.js'

export class RecordedAnimation implements Animator {
  readonly canHold = false

  constructor(readonly animation: Animation) {}

  get end(): number {
    return this.animation.frames.at(-1)!.at
  }

  next(): undefined {
    return undefined
  }

  doable(): readonly [] {
    return []
  }

  do(command: string): void {
    throw new Error(`"${command}" is not possible: this animation is a recording`)
  }

  upTo(): this {
    return this
  }
}
