/**
 * Deletes a znode and everything below it. Each znode is a request of its own: a transaction for all of them could be longer than servers take.
 */
import type { Ask } from './client-types.js'
import { freshStat } from './fresh-stat.js'
import { wasNeverSent } from './session/lost-writes.js'
import { orNull } from './result-of.js'
import { hasCode, ZooKeeperError } from './zookeeper-error.js'

/** The number of requests in flight. */
const maxRequests = 100

/** A znode to delete, with the number of its listed children that still exist. */
interface DeletionTarget {
  readonly path: string
  /** The znode that can be deleted when its last child is gone. */
  readonly parent?: DeletionTarget
  children: number
}

/** @param asked the path as the application gave it */
export async function deleteTree(ask: Ask, path: string, asked: string): Promise<void> {
  /** The root's czxid, which tells it from a later znode with the same path. */
  const found = (await freshStat(ask, path))?.czxid
  if (found === undefined) throw new ZooKeeperError('NoNode', 'delete', { path: asked })
  const root: DeletionTarget = { path, children: 0 }
  let isChanged = false

  /** @returns whether the znode is gone */
  const remove = async (znode: DeletionTarget): Promise<boolean> => {
    try {
      await ask({ op: 'delete', path: znode.path, version: -1 })
    } catch (error) {
      if (hasCode(error, 'NoNode')) return true
      if (hasCode(error, 'NotEmpty') || wasNeverSent(error)) return false
      if (!(error instanceof ZooKeeperError) || error.effect === 'none') throw error
      // After a lost answer, somebody may have created the path again for a new purpose.
      return znode === root && (await freshStat(ask, path))?.czxid !== found
    }
    return (isChanged = true)
  }

  // A stack, so the walk is depth first, and holds only a few lists of children. A znode is listed only if its deletion fails.
  const left = [root]
  try {
    await forEachOf(left, maxRequests, async (znode) => {
      if (await remove(znode)) {
        const { parent } = znode
        if (parent !== undefined && --parent.children === 0) left.push(parent)
        return
      }
      const names = await childrenOf(ask, znode.path)
      znode.children = names.length
      // The children have gone since the deletion failed, so try again.
      if (names.length === 0) left.push(znode)
      for (const name of names) left.push({ path: `${znode.path}/${name}`, parent: znode, children: 0 })
    })
  } catch (error) {
    if (!isChanged || !(error instanceof ZooKeeperError)) throw error
    const hint = `a part of what was below ${asked} is deleted`
    throw new ZooKeeperError(error.code, 'delete', {
      path: error.path,
      effect: 'unknown',
      hint,
      cause: error,
    })
  }
}

async function childrenOf(ask: Ask, path: string): Promise<readonly string[]> {
  const result = await orNull(ask({ op: 'getChildren', path, watch: false }))
  return result !== null && 'children' in result ? result.children : []
}

/** Runs a task for each item of a stack, several at a time; tasks may push further items. After an error, it begins no other task. */
function forEachOf<Item>(items: Item[], max: number, task: (item: Item) => Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    let running = 0
    let failure: { readonly error: unknown } | undefined
    const proceed = (): void => {
      while (failure === undefined && running < max && items.length > 0) {
        running++
        task(items.pop()!).then(ended, failed)
      }
      if (running > 0) return
      if (failure === undefined) resolve()
      else reject(failure.error as Error)
    }
    const ended = (): void => {
      running--
      proceed()
    }
    const failed = (error: unknown): void => {
      failure ??= { error }
      ended()
    }
    proceed()
  })
}
