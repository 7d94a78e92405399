/**
 * Keeps memo tables between the runs of a thread. A search makes hundreds of short runs that differ only in their budgets of
 * writes and faults, and each would spend half of its time computing the same steps again.
 */
import type { Space } from '../model/space.js'
import { NetworkSpace } from '../spaces/network-space.js'

/** The limit for all kept tables together. It amounts to a few hundred megabytes. */
const maxMemoSize = 100_000

export class ReusedSpaces {
  /** By family, the least recently used first. */
  private readonly spaces = new Map<string, NetworkSpace>()

  /** Returns a space that behaves like `fresh`. The caller must have finished with all earlier ones. */
  reuse(fresh: Space): Space {
    this.trim()
    if (!(fresh instanceof NetworkSpace) || fresh.family === undefined) return fresh
    const space = this.spaces.get(fresh.family)?.reuseFor(fresh) ?? fresh
    this.spaces.delete(fresh.family)
    this.spaces.set(fresh.family, space)
    return space
  }

  private trim(): void {
    let size = 0
    for (const [family, { memoSize }] of [...this.spaces].reverse())
      if (size + memoSize > maxMemoSize) this.spaces.delete(family)
      else size += memoSize
  }
}
