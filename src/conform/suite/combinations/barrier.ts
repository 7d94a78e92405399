/** A cyclic barrier with which `run-suite.ts` lets concurrent cases share one restart. Each waits until all others have arrived or ended. */

export class Barrier {
  private waiting: (() => void)[] = []
  private shared: Promise<unknown> | undefined

  constructor(private parties: number) {}

  /** Runs the work once, when all parties have arrived. All get its outcome. */
  async share<T>(work: () => Promise<T>): Promise<T> {
    await new Promise<void>((resolve) => {
      this.waiting.push(resolve)
      this.releaseIfComplete()
    })
    return (this.shared ??= work()) as Promise<T>
  }

  leave(): void {
    this.parties--
    this.releaseIfComplete()
  }

  private releaseIfComplete(): void {
    if (this.waiting.length === 0 || this.waiting.length < this.parties) return
    this.shared = undefined
    for (const resolve of this.waiting.splice(0)) resolve()
  }
}
