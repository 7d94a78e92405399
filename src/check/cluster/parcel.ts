/** Batches states for the process that owns them in distributed model checking (`check --cluster`). A parcel is one such batch. */
import type { Space } from '../model/space.js'
import { BatchPacker, type StateBatch } from '../engine/state-batch.js'

export interface Parcel extends StateBatch {
  /** For each state {@link labelWidth} ints: the halves of its fingerprint and of its parent's, and 1 if it may violate an invariant. */
  readonly labels: Int32Array
}

export const labelWidth = 5

/** States in a parcel: enough that a message costs little, and few enough that others needn't wait for it. */
const maxStates = 4096

/** Hash partitioning: which of `of` processes owns the states with this partition key. */
export const ownerOf = (region: number, of: number): number =>
  (Math.imul(region ^ (region >>> 15), 0x85ebca6b) >>> 8) % of

/** Collects the states for one process. */
export class Outbox {
  private readonly rows: Int32Array
  private readonly labels = new Int32Array(maxStates * labelWidth)
  private readonly packer: BatchPacker
  private count = 0

  constructor(private readonly space: Space) {
    this.rows = new Int32Array(maxStates * space.slots)
    this.packer = new BatchPacker(space)
  }

  get isFull(): boolean {
    return this.count === maxStates
  }

  /** Adds the successor that the space has just generated, `space.next`. */
  add(low: number, high: number, parentLow: number, parentHigh: number, mayBeBroken: boolean): void {
    const { rows, labels, space } = this
    rows.set(space.next, this.count * space.slots)
    const at = this.count * labelWidth
    labels[at] = low
    labels[at + 1] = high
    labels[at + 2] = parentLow
    labels[at + 3] = parentHigh
    labels[at + 4] = mayBeBroken ? 1 : 0
    this.count++
  }

  /** Null if it is empty. */
  take(): Parcel | null {
    const { count } = this
    if (count === 0) return null
    this.count = 0
    const batch = this.packer.pack(this.rows.subarray(0, count * this.space.slots))
    return { ...batch, labels: this.labels.slice(0, count * labelWidth) }
  }
}
