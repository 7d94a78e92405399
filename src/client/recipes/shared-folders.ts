/** The state for each folder that all recipe objects of a client share, since applications may create a new object for each call. */
import { FreeItems } from './free-items.js'
import { Marks } from './marks.js'
import type { RecipeClient } from './recipe-client.js'

export class SharedFolders {
  readonly marks: Marks
  /** By folder, while somebody takes from it. */
  private readonly queues = new Map<string, FreeItems>()

  constructor(
    private readonly client: RecipeClient,
    newId: () => string,
  ) {
    this.marks = new Marks(client, newId)
  }

  itemsIn(folder: string): FreeItems {
    let items = this.queues.get(folder)
    if (items === undefined) {
      items = new FreeItems(this.client, folder, () => this.queues.delete(folder))
      this.queues.set(folder, items)
    }
    return items
  }
}
