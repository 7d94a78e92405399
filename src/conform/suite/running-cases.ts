/** The cases that are running, so that the progress can name one that takes long. */
import type { Case } from './case.js'

/** Most cases end sooner, in milliseconds. */
const longTime = 10_000

export class RunningCases {
  /** In the order of their starts. */
  private readonly all = new Set<{ readonly name: string; readonly began: number }>()

  during<T>({ name }: Pick<Case, 'name'>, work: () => Promise<T>): Promise<T> {
    const entry = { name, began: performance.now() }
    this.all.add(entry)
    return work().finally(() => this.all.delete(entry))
  }

  /** Adds the oldest case to a line of progress, if it has run for long. */
  addTo(line: string, now = performance.now()): string {
    const [oldest] = this.all
    if (oldest === undefined || now - oldest.began < longTime) return line
    return `${line}; for ${Math.round((now - oldest.began) / 1000)} s: ${oldest.name}`
  }
}
