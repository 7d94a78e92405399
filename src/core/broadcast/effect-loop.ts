/**
 * The loop around a leader or a learner. A step returns what is to be written, sent, applied and closed; all of that is done, in this
 * order, before the next step begins. A write only begins here. The report that it is synced is a step of its own, and only that
 * step's effects promise it to others.
 */
export class EffectLoop<Effect> {
  private readonly steps: (() => readonly Effect[] | void)[] = []
  private isBusy = false

  constructor(private readonly execute: (effect: Effect) => void) {}

  /** Takes a step, at once or after those that are under way. */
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
