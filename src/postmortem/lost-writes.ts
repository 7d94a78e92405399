/** What lost transactions wrote, as far as a log or a snapshot still has it. */
import { inFolder } from '../server/storage/disk.js'
import { feed, snapshotPieces } from '../server/storage/snapshot/read-snapshot.js'
import { SnapshotIntake } from '../server/storage/snapshot/snapshot-stream.js'
import type { Txn } from '../core/tree/txn.js'
import type { StoredZnode } from '../core/tree/znode.js'
import { piecesOf, transactionsOf } from './files/read-transactions.js'
import type { Scanned } from './files/scan-server.js'
import type { Reading } from './files/server-files.js'
import { contains, type Range } from './ranges.js'

const mostPaths = 5

/** The first znodes that some transactions change, as far as logs have them. */
export function pathsIn(range: Range, servers: readonly Scanned[], reading: Reading, most: number): string[] {
  const paths = new Set<string>()
  const runs = servers.flatMap((server) => [...server.runs, ...server.dropped])
  for (const piece of piecesOf(range, runs))
    for (const { txn } of transactionsOf(piece, reading)) {
      for (const path of pathsOf(txn)) paths.add(path)
      if (paths.size >= most) return [...paths].slice(0, most)
    }
  return [...paths]
}

/** The same for lost ones, which a snapshot may still show. */
export function pathsChangedBy(lost: Range, servers: readonly Scanned[], reading: Reading): string[] {
  const paths = pathsIn(lost, servers, reading, mostPaths)
  if (paths.length === 0)
    visitLostZnodes(lost, servers, reading, (path) => paths.length < mostPaths && paths.push(path))
  return paths
}

const pathsOf = (txn: Txn): string[] =>
  txn.op === 'multi' ? txn.txns.flatMap(pathsOf) : 'path' in txn && txn.op !== 'check' ? [txn.path] : []

/** Visits the znodes that lost transactions wrote last, in the latest snapshot that was taken at one of them. */
export function visitLostZnodes(
  lost: Range,
  servers: readonly Scanned[],
  { compression }: Reading,
  visit: (path: string, node: StoredZnode, server: Scanned) => unknown,
): void {
  const [found] = servers
    .flatMap((server) =>
      [...server.snapshotFiles, ...server.droppedSnapshots]
        .filter(({ zxid }) => zxid >= lost.first && zxid >> 32n === lost.first >> 32n)
        .map((file) => ({ server, ...file })),
    )
    .sort((a, b) => (a.zxid > b.zxid ? -1 : 1))
  if (found === undefined) return
  const { server, name, zxid } = found
  const intake = new SnapshotIntake(zxid, { extendedTypes: true }, Infinity, 'file', (path, node) => {
    if (contains(lost, node.mzxid)) visit(path, node, server)
  })
  const file = inFolder(server.snapshots, name)
  try {
    for (
      const steps = feed(intake, snapshotPieces(server.disk, file, compression));
      steps.next().done !== true;
    );
  } catch (error) {
    const problem = `${file}: no whole snapshot: ${(error as Error).message}`
    if (!server.problems.includes(problem)) server.problems.push(problem)
  }
}
