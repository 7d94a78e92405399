/** Creates a recipe's parent znode (its "folder") as a container, which the server deletes some time after its last child. */
import { createBelow } from '../create-parents.js'
import { hasCode, ZooKeeperError } from '../zookeeper-error.js'
import type { RecipeClient } from './recipe-client.js'

/** Creates a folder, and those above it that are missing. */
export async function createFolder(client: RecipeClient, path: string, signal?: AbortSignal): Promise<void> {
  const create = (folder: string): Promise<unknown> => client.create(folder, '', { container: true, signal })
  try {
    await createBelow(path, () => create(path), create)
  } catch (error) {
    // After a lost answer the next step shows whether the folder exists.
    const isUnknown = error instanceof ZooKeeperError && error.effect === 'unknown'
    if (!isUnknown && !hasCode(error, 'NodeExists')) throw error
  }
}
