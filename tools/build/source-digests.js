/** A digest of each file that the build reads. A file is read only if its times or its size have changed. */
import { hash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'

/** @typedef {Record<string, readonly [stamp: string, digest: string]>} Digests by path from the checkout */

const folders = ['spec', 'src', 'tools', 'test', 'docs', 'adapters']
const topFile = /\.md$|^(package|package-lock|tsconfig)\.json$/
/** Editors and other languages leave these beside the sources. */
const leftover = /^[.#]|~$|^(__pycache__|node_modules)$/

/**
 * @param {string} checkout
 * @param {string} folder
 * @returns {string[]} the files below a folder, as paths from the checkout
 */
export function listFiles(checkout, folder) {
  return readdirSync(`${checkout}/${folder}`, { withFileTypes: true })
    .filter(({ name }) => !leftover.test(name))
    .flatMap((entry) => {
      const path = `${folder}/${entry.name}`
      return entry.isDirectory() ? listFiles(checkout, path) : path
    })
}

/**
 * @param {string} checkout
 * @returns {string[]} each folder that can have a source, empty ones too
 */
export function listFolders(checkout) {
  /** @type {(folder: string) => string[]} */
  const below = (folder) =>
    readdirSync(folder, { withFileTypes: true })
      .filter(
        (entry) =>
          entry.isDirectory() &&
          (folder === checkout ? folders.includes(entry.name) : !leftover.test(entry.name)),
      )
      .flatMap(({ name }) => [`${folder}/${name}`, ...below(`${folder}/${name}`)])
  return [checkout, ...below(checkout)]
}

/**
 * @param {string} checkout
 * @param {Digests} known
 * @returns {Digests}
 */
export function digestSources(checkout, known) {
  const paths = readdirSync(checkout).flatMap((name) =>
    folders.includes(name) ? listFiles(checkout, name) : topFile.test(name) ? name : [],
  )
  /** @type {Digests} */
  const digests = {}
  for (const path of paths.sort()) {
    const file = `${checkout}/${path}`
    const stats = statSync(file, { throwIfNoEntry: false })
    if (!stats?.isFile()) continue
    const stamp = `${stats.mtimeMs} ${stats.ctimeMs} ${stats.size}`
    digests[path] = known[path]?.[0] === stamp ? known[path] : [stamp, hash('sha1', readFileSync(file))]
  }
  return digests
}

/**
 * @param {Digests} before
 * @param {Digests} after
 * @returns {string[]} the paths that are new, changed or deleted
 */
export const changedPaths = (before, after) =>
  Object.keys({ ...before, ...after }).filter((path) => before[path]?.[1] !== after[path]?.[1])
