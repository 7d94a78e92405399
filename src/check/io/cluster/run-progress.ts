/** Makes one line of progress of what the processes of a cluster say. */
import type { PartProgress } from '../../cluster/cluster-messages.js'
import { type Progress, progressOf } from '../../engine/check-result.js'
import { rateMeter } from '../memory.js'

export class RunProgress {
  private readonly parts = new Map<number, PartProgress>()
  private readonly rate = rateMeter()

  /** The memory that all processes take. */
  get bytes(): number {
    return this.sum(({ bytes }) => bytes)
  }

  take(part: number, progress: PartProgress): void {
    this.parts.set(part, progress)
  }

  /** Null before any process has said something. @param levels new states at each depth so far */
  overall(levels: readonly number[]): Progress | null {
    if (this.parts.size === 0) return null
    const generated = this.sum((part) => part.generated)
    const distinct = this.sum((part) => part.distinct)
    const [slowest] = [...this.parts].reduce((least, each) =>
      each[1].waiting < least[1].waiting ? each : least,
    )
    return {
      ...progressOf(levels, distinct),
      generated,
      ratePerSecond: this.rate(generated),
      memoryBytes: this.bytes,
      cluster: { waiting: this.sum(({ waiting }) => waiting) / this.parts.size, slowest: slowest + 1 },
    }
  }

  private sum(of: (part: PartProgress) => number): number {
    return [...this.parts.values()].reduce((total, part) => total + of(part), 0)
  }
}
