/** Reads what the server really stores, through the client that is never cut off. */
import { orNull } from '../../../src/client/result-of.js'
import type { Stage } from './cut-stage.js'

export const childrenAt = async ({ other }: Stage, path: string): Promise<string[]> =>
  (await orNull(other.getChildren(path)))?.children ?? []

export const dataAt = async ({ other }: Stage, path: string): Promise<string | undefined> =>
  (await orNull(other.getData(path)))?.data.toString()

/** The data of a subtree's znodes by path, as the server has them. */
export async function readTree(stage: Stage, path: string): Promise<Record<string, string>> {
  const data = await dataAt(stage, path)
  const tree = data === undefined ? {} : { [path]: data }
  for (const name of await childrenAt(stage, path))
    Object.assign(tree, await readTree(stage, `${path}/${name}`))
  return tree
}
