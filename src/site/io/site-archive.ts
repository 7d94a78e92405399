/**
 * The built site as one compressed file beside its folder. The package has only this file, because the site repeats the
 * sources, guides and drawings. It holds a line of JSON with each file's path and length, and then their bytes.
 */
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'

const archiveOf = (folder: string): string => `${resolve(folder)}.br`

export const isSiteBuilt = (folder: string): boolean => existsSync(folder) || existsSync(archiveOf(folder))

export function writeSiteArchive(folder: string): void {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(folder, path)).isFile())
    .map((path) => path.replaceAll('\\', '/'))
    .toSorted()
  const contents = paths.map((path) => readFileSync(join(folder, path)))
  const index = JSON.stringify(paths.map((path, at) => [path, contents[at]!.length]))
  const bytes = Buffer.concat([Buffer.from(`${index}\n`), ...contents])
  const params = {
    // A higher quality would slow each build. The largest window finds the repeated files.
    [constants.BROTLI_PARAM_QUALITY]: 7,
    [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
  }
  writeFileSync(archiveOf(folder), brotliCompressSync(bytes, { params }))
}

/** Reads the site's files from its folder, or without one from its archive. The reader rejects an unknown path. */
export function siteReader(folder: string): (path: string) => Promise<Buffer> {
  if (existsSync(folder)) return (path) => readFile(join(folder, path))
  const files = readArchive(archiveOf(folder))
  return (path) => {
    const content = files.get(path)
    return content ? Promise.resolve(content) : Promise.reject(new Error(`the site has no file ${path}`))
  }
}

function readArchive(archive: string): ReadonlyMap<string, Buffer> {
  const bytes = brotliDecompressSync(readFileSync(archive))
  const files = new Map<string, Buffer>()
  let offset = bytes.indexOf('\n') + 1
  for (const [path, length] of JSON.parse(bytes.toString('utf8', 0, offset)) as [string, number][]) {
    files.set(path, bytes.subarray(offset, offset + length))
    offset += length
  }
  return files
}
