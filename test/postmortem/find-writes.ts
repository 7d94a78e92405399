/** The writes in trees and files, read without the code of the post-mortem. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { DataTree } from '../../src/core/tree/data-tree.js'
import { logHeaderSize, recordAt } from '../../src/server/storage/log/log-format.js'
import { zxidOf } from '../../src/server/storage/names.js'
import { readSnapshot } from '../../src/server/storage/snapshot/read-snapshot.js'
import { writeOf } from './operated-ensemble.js'

const upTo = (path: string, version: number): string[] =>
  Array.from({ length: version + 1 }, (_, each) => writeOf(path, each))

export const writesInTree = (tree: DataTree): string[] =>
  [...tree.entries()].flatMap(([path, { version }]) => (path.startsWith('/w') ? upTo(path, version) : []))

export function writesInFile(path: string, bytes: Buffer): string[] {
  const name = path.split(/[\\/]/).at(-1)!
  const zxid = zxidOf('snapshot', name)
  if (zxid !== undefined)
    try {
      return writesInTree(readSnapshot([bytes], { extendedTypes: true }, zxid).tree)
    } catch {
      return [] // A kill has cut it.
    }
  if (name.endsWith('.ndjson'))
    return bytes
      .toString()
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line) as { op?: string; path?: string; version?: number; data?: string })
      .flatMap(({ op, path, version, data }) => (op === undefined ? upTo(path!, version!) : atob(data ?? '')))
  if (zxidOf('log', name) === undefined) return []
  const writes: string[] = []
  for (
    let found = recordAt(bytes, logHeaderSize);
    found.kind === 'record';
    found = recordAt(bytes, found.end)
  ) {
    const { txn } = found.transaction
    if ('data' in txn) writes.push(Buffer.from(txn.data ?? []).toString())
  }
  return writes
}

/** The files in and below a real folder, by path. */
export const filesIn = (folder: string): Map<string, Buffer> =>
  new Map(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((path) => [path, readFileSync(path)]),
  )
