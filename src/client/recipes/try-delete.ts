/** One attempt of a recipe to delete a znode. It reports a lost reply, so that the caller can retry. */
import type { Session } from '../client-types.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import type { RecipeClient } from './recipe-client.js'

/** @returns whether the znode is gone; false if the answer was lost */
export async function tryDelete(client: RecipeClient, path: string, { signal }: Session): Promise<boolean> {
  try {
    await client.delete(path)
    return true
  } catch (error) {
    if (!(error instanceof ZooKeeperError)) throw error
    if (signal.aborted || error.code === 'NoNode') return true
    if (error.effect === 'none') throw error
    return false
  }
}
