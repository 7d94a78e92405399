/** Finds files of the package by the names in its pages, such as `docs/bugs/zookeeper-4643.txt`. */
import { existsSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../../../../', import.meta.url))

/** The name unchanged if the working folder has this file or the package lacks it. */
export function shippedFile(name: string): string {
  if (!/^(docs|spec)[/\\]/.test(name) || existsSync(name)) return name
  const path = join(root, name)
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true ? relative('', path) : name
}
