/**
 * Runs the steps of a leader or learner. A step handles one event, and returns effects, which say what to write, send, apply
 * and close.
 *
 * All effects of a step are executed in order before the next step begins, even if one of those effects triggers the next
 * step. Otherwise a later step's messages could overtake an earlier step's. An effect only starts a disk write. The
 * completion of that write is a new step, which sends the acknowledgement.
 */
export class EffectLoop<Effect> {
  private readonly steps: (() => readonly Effect[] | void)[] = []
  private isBusy = false

  constructor(private readonly execute: (effect: Effect) => void) {}

  /** Runs a step at once, or queues it if it is called from within a step or an effect. */
  run(step: () => readonly Effect[] | void): void {
    this.steps.push(step)
    if (this.isBusy) return
    this.isBusy = true
    try {
      for (let next = this.steps.shift(); next !== undefined; next = this.steps.shift())
        for (const effect of next() ?? []) this.execute(effect)
    } finally {
      this.isBusy = false
    }
  }
}
