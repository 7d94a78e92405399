/** Reconstructs the results of a `multi` that took effect but lost its reply, by reading the znodes that it has changed. `lock.ts` calls it. */
import type { Call, CreatedTogether, Operation, Stat } from '../client-types.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { childOf } from './contenders.js'
import type { RecipeClient } from './recipe-client.js'
import { bySequence } from './sequence.js'

/**
 * Throws, with the effect `done`, if a later change has made a result unrecoverable.
 * @param mark a znode that the same `multi` has created, so its czxid is the transaction's zxid
 */
export async function lostResults(
  client: RecipeClient,
  operations: readonly Operation[],
  mark: string,
  call: Call,
): Promise<readonly (CreatedTogether | Stat | null)[]> {
  const lost = (path: string): never => {
    const hint = 'it took effect, but its answer is lost, and the znode has been changed since'
    throw new ZooKeeperError('ConnectionLoss', 'multi', { path, effect: 'done', hint })
  }
  const zxid = (await client.exists(mark, call))?.czxid ?? lost(mark)
  const changed = operations.map(({ setData }) => setData)
  const created = new Map<string, string[]>()
  const results: (CreatedTogether | Stat | null)[] = []
  for (const { create, setData, options } of operations) {
    if (setData !== undefined) {
      const stat = await client.exists(setData, call)
      // If a znode was changed several times, it has only the version of the last change.
      const isLast = changed.indexOf(setData) === changed.lastIndexOf(setData)
      results.push(stat?.mzxid === zxid && isLast ? stat : lost(setData))
    } else if (create === undefined) results.push(null)
    else if (options?.sequential) {
      const found = created.get(create) ?? (await createdWith(client, create, zxid, call))
      const left = operations.slice(results.length).filter((each) => each.create === create).length
      if (found.length !== left) lost(create) // Somebody has deleted one.
      created.set(create, found)
      results.push({ path: found.shift()! })
    } else results.push({ path: create })
  }
  return results
}

/** The sequential znodes with a prefix that a transaction has created, in their order. */
async function createdWith(
  client: RecipeClient,
  prefix: string,
  zxid: bigint,
  call: Call,
): Promise<string[]> {
  const end = prefix.lastIndexOf('/')
  const folder = prefix.slice(0, end) || '/'
  const start = prefix.slice(end + 1)
  const { children } = await client.getChildren(folder, call)
  const numbered = children.filter(
    (name) => name.startsWith(start) && /^-?\d{10}$/.test(name.slice(start.length)),
  )
  const found: string[] = []
  for (const name of numbered.sort(bySequence).reverse()) {
    const path = childOf(folder, name)
    const created = (await client.exists(path, call))?.czxid
    if (created === zxid) found.unshift(path)
    else if (created !== undefined && created < zxid) break
  }
  return found
}
