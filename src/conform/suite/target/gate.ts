/** A lock for shared and exclusive work: exclusive work waits for all running work, and later work waits for it. */
export class Gate {
  private readonly under = new Set<Promise<unknown>>()
  private last: Promise<unknown> = Promise.resolve()

  async together<T>(work: () => Promise<T>): Promise<T> {
    for (let last: unknown; last !== this.last;) {
      last = this.last
      await last
    }
    const doing = work()
    this.under.add(doing)
    try {
      return await doing
    } finally {
      this.under.delete(doing)
    }
  }

  alone<T>(work: () => Promise<T>): Promise<T> {
    const doing = this.last.then(() => Promise.allSettled([...this.under])).then(work)
    this.last = doing.catch(() => {})
    return doing
  }
}
