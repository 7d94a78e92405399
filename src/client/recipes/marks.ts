/** An LRU cache of one `MarkedWrites` (exactly-once writes through a marker znode) for each folder, shared by all of a client's recipe objects. */
import { MarkedWrites } from './marked-writes.js'
import type { RecipeClient } from './recipe-client.js'

/** A client that writes to more folders deletes its oldest marks: all of them end in one transaction (CLIENT-38). */
const maxMarks = 1000

export class Marks {
  private readonly byFolder = new Map<string, MarkedWrites>()

  constructor(
    private readonly client: RecipeClient,
    private readonly newId: () => string,
  ) {}

  /** Not to be kept: after other folders, the same folder can have another mark. */
  of(folder: string): MarkedWrites {
    const writes = this.byFolder.get(folder) ?? new MarkedWrites(this.client, folder, this.newId)
    // The last one used is the last one here.
    this.byFolder.delete(folder)
    this.byFolder.set(folder, writes)
    this.dropOldest(writes)
    return writes
  }

  private dropOldest(newest: MarkedWrites): void {
    for (const [folder, writes] of this.byFolder) {
      if (this.byFolder.size <= maxMarks) return
      if (writes.isBusy || writes === newest) continue
      this.byFolder.delete(folder)
      void writes.drop()
    }
  }
}
