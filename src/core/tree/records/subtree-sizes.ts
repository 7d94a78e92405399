/** WIRE-85: the znodes and the bytes of data at and below each id, so that no request walks a subtree to count them. */
import { none } from './column.js'
import { type Families, Walk } from './families.js'

export interface SubtreeSize {
  readonly count: number
  readonly bytes: number
}

export class SubtreeSizes {
  /** The count at `2 * id`, and the bytes at `2 * id + 1`. Floats, because the bytes can exceed 32 bits. */
  private sizes: Float64Array

  /** Sums up an existing tree, children before parents. @param families the parent and child links between the znodes' ids */
  constructor(
    private readonly families: Families,
    dataLengthOf: (id: number) => number,
  ) {
    const sizes = (this.sizes = new Float64Array(2 * families.next.length))
    const parentsFirst = new Int32Array(families.next.length)
    let left = 0
    for (const root of families.findRoots()) {
      const walk = new Walk(families, root)
      for (let id = walk.next(); id !== none; id = walk.next()) parentsFirst[left++] = id
    }
    while (left > 0) {
      const id = parentsFirst[--left]!
      const parent = families.parentOf(id)
      this.addTo(id, 1, dataLengthOf(id))
      if (parent !== none) this.addTo(parent, sizes[2 * id]!, sizes[2 * id + 1]!)
    }
  }

  of(id: number): SubtreeSize {
    return { count: this.sizes[2 * id]!, bytes: this.sizes[2 * id + 1]! }
  }

  /** A new znode has neither parent nor data. */
  added(id: number): void {
    if (2 * id >= this.sizes.length) {
      const larger = new Float64Array(4 * id)
      larger.set(this.sizes)
      this.sizes = larger
    }
    this.sizes[2 * id] = 1
    this.sizes[2 * id + 1] = 0
  }

  /** A znode has joined its parent (1), or is about to leave it (-1). */
  moved(id: number, sign: 1 | -1): void {
    this.grew(this.families.parentOf(id), sign * this.sizes[2 * id]!, sign * this.sizes[2 * id + 1]!)
  }

  /** Adds to the totals of a znode and of all its ancestors. The amounts may be negative. */
  grew(id: number, count: number, bytes: number): void {
    for (let at = id; at !== none; at = this.families.parentOf(at)) this.addTo(at, count, bytes)
  }

  private addTo(id: number, count: number, bytes: number): void {
    this.sizes[2 * id]! += count
    this.sizes[2 * id + 1]! += bytes
  }
}
