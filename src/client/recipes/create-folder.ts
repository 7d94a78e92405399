/** Creates a recipe's znodes with their parent's ACL. A missing parent (the "folder") becomes a container, which the server deletes some time after its last child. */
import { parentOf } from '../../core/tree/paths.js'
import type { Acl, Created, Creation, Data } from '../client-types.js'
import { wasNeverSent } from '../session/lost-writes.js'
import { hasCode, ZooKeeperError } from '../zookeeper-error.js'
import type { RecipeClient } from './recipe-client.js'

/** Like `client.create`, but it inherits the ACL, and creates the folders that are missing. */
export async function createInFolder(
  client: RecipeClient,
  path: string,
  data: Data,
  options: Omit<Creation, 'acl' | 'parents'>,
): Promise<Created & { readonly acl: readonly Acl[] }> {
  const folder = parentOf(path) || '/'
  const { signal } = options
  for (;;) {
    try {
      const acl = await client.aclBelow(folder, { signal })
      return { ...(await client.create(path, data, { ...options, acl })), acl }
    } catch (error) {
      if (!hasCode(error, 'NoNode') || folder === '/') throw error
    }
    await createFolder(client, folder, signal)
  }
}

/** The folder may still be missing afterwards, if a reply was lost. The caller's next attempt shows that. */
export async function createFolder(client: RecipeClient, path: string, signal?: AbortSignal): Promise<void> {
  try {
    await createInFolder(client, path, '', { container: true, signal })
  } catch (error) {
    if (!mayExist(error)) throw error
  }
}

/** Whether a creation has failed because of another client or the connection. Only a read can then tell if the znode exists. */
export const mayExist = (error: unknown): boolean =>
  hasCode(error, 'NodeExists') ||
  (error instanceof ZooKeeperError && (error.effect === 'unknown' || wasNeverSent(error)))
