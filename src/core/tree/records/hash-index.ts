/** An open-addressing hash table with linear probing, by which `znode-records.ts` finds a path's id. The caller compares the keys. */
import { none } from './column.js'

export class HashIndex {
  /** Two integers for each slot: the hash, and the id plus one. An empty slot has 0 there, which reads as the id `none` (-1). */
  private slots = new Int32Array(2 * 16)
  /** The number of slots, a power of two, minus one. */
  private mask = 15
  size = 0

  /** @returns the id with this hash that `isWanted` accepts, or `none` */
  find(hash: number, isWanted: (id: number) => boolean): number {
    const { slots, mask } = this
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const id = slots[2 * slot + 1]! - 1
      if (id === none || (slots[2 * slot] === hash && isWanted(id))) return id
    }
  }

  add(hash: number, id: number): void {
    // The maximum load factor. Empty slots must remain, because they end a search.
    if (++this.size > 0.7 * this.mask) this.grow()
    this.place(hash, id + 1)
  }

  delete(hash: number, id: number): void {
    const { slots, mask } = this
    let hole = hash & mask
    while (slots[2 * hole + 1] !== id + 1) hole = (hole + 1) & mask
    // Backward-shift deletion: a search ends at an empty slot, so later entries that have probed past the hole move into it.
    for (let slot = (hole + 1) & mask; slots[2 * slot + 1] !== 0; slot = (slot + 1) & mask) {
      // An entry stays if its home slot (its hash) is nearer than the hole. Both distances wrap around.
      if (((slot - slots[2 * slot]!) & mask) < ((slot - hole) & mask)) continue
      slots[2 * hole] = slots[2 * slot]!
      slots[2 * hole + 1] = slots[2 * slot + 1]!
      hole = slot
    }
    slots[2 * hole + 1] = 0
    this.size--
  }

  private place(hash: number, entry: number): void {
    const { slots, mask } = this
    let slot = hash & mask
    while (slots[2 * slot + 1] !== 0) slot = (slot + 1) & mask
    slots[2 * slot] = hash
    slots[2 * slot + 1] = entry
  }

  private grow(): void {
    const { slots } = this
    this.slots = new Int32Array(2 * slots.length)
    this.mask = slots.length - 1
    for (let at = 0; at < slots.length; at += 2)
      if (slots[at + 1] !== 0) this.place(slots[at]!, slots[at + 1]!)
  }
}
