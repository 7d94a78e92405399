/** An LRU cache of one `MarkedWrites` (exactly-once writes through a marker znode) for each folder, shared by all of a client's recipe objects. */
import { MarkedWrites } from './marked-writes.js'
import type { RecipeClient } from './recipe-client.js'

/** CLIENT-38: marks are ephemeral, and all ephemerals of a session must fit into the one transaction that closes it. */
const maxMarks = 1000

export class Marks {
  private readonly byFolder = new Map<string, MarkedWrites>()

  constructor(
    private readonly client: RecipeClient,
    private readonly newId: () => string,
  ) {}

  /** Callers must not keep the result, because the cache may evict it. */
  of(folder: string): MarkedWrites {
    const writes = this.byFolder.get(folder) ?? new MarkedWrites(this.client, folder, this.newId)
    // Reinserts the entry, so that the map's order is the order of use.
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
