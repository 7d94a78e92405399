/** Extracts the changes of single znodes from transaction logs and snapshots, so that the post-mortem can name the affected paths. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { StoredZnode } from '../../core/tree/znode.js'
import { epochOf } from '../../core/tree/zxid.js'
import { inFolder } from '../../server/storage/disk.js'
import type { NamedFile } from '../../server/storage/names.js'
import { feedAll, snapshotChunks } from '../../server/storage/snapshot/read-snapshot.js'
import type { Trailer } from '../../server/storage/snapshot/snapshot-format.js'
import { SnapshotIntake } from '../../server/storage/snapshot/snapshot-stream.js'
import { byZxid, contains, type Range } from '../ranges.js'
import { changeOf, partsOf } from '../znode-stories.js'
import { type Segment, segmentsOf, transactionsOf } from './read-transactions.js'
import { allRuns, noteBadSnapshot, type ServerScan } from './scan-server.js'
import type { ReadOptions } from './server-files.js'

type Visitor = (path: string, node: StoredZnode, server: ServerScan) => unknown

/** The most znodes that are kept in one list. */
export const maxZnodes = 10_000

/** Yields each change of a znode. A run is consecutive transactions in one log file, and a segment is a part of a run. */
export function* writesIn(segments: readonly Segment[], options: ReadOptions) {
  for (const segment of segments)
    for (const { header, txn } of transactionsOf(segment, options))
      for (const part of partsOf(txn)) {
        const change = changeOf(part)
        if (change === undefined || !('path' in part)) continue
        yield { op: change.op, isEphemeral: change.isEphemeral, path: part.path, zxid: header.zxid, part }
      }
}

/** The znodes that some transactions have changed, as far as a log or a snapshot shows. */
export function pathsChangedBy(range: Range, servers: readonly ServerScan[], options: ReadOptions): string[] {
  const paths = new Set<string>()
  const add = (path: string) => paths.size < maxZnodes && paths.add(path)
  for (const { path } of writesIn(segmentsOf(range, servers.flatMap(allRuns)), options)) if (!add(path)) break
  visitLostZnodes(range, servers, options, add)
  return [...paths]
}

/** Visits the znodes that lost transactions wrote last, in the latest snapshot that was taken at one of them. */
export function visitLostZnodes(
  lost: Range,
  servers: readonly ServerScan[],
  options: ReadOptions,
  visit: Visitor,
) {
  const isAmong = (zxid: Zxid) => zxid >= lost.first && epochOf(zxid) <= epochOf(lost.last)
  const file = snapshotsOf(servers).findLast(({ zxid }) => isAmong(zxid))
  if (file !== undefined)
    visitSnapshot(file, options, (path, node) => contains(lost, node.mzxid) && visit(path, node, file.server))
}

/** All snapshots of the servers, oldest first, including those that were set aside at a TRUNC or SNAP. */
export const snapshotsOf = (servers: readonly ServerScan[]) =>
  servers
    .flatMap((server) =>
      [...server.snapshotFiles, ...server.droppedSnapshots].map((file) => ({ ...file, server })),
    )
    .sort((a, b) => byZxid(a.zxid, b.zxid))

/** @returns undefined if the snapshot is damaged. The visited znodes may then be garbage */
export function visitSnapshot(
  file: NamedFile & { server: ServerScan },
  options: ReadOptions,
  visit: Visitor,
): Trailer | undefined {
  const { server, name, zxid } = file
  const visitor = (path: string, node: StoredZnode) => void visit(path || '/', node, server)
  const intake = new SnapshotIntake(zxid, { extendedTypes: true }, Infinity, 'file', visitor)
  try {
    const segments = snapshotChunks(server.disk, inFolder(server.snapshots, name), options.compression)
    return feedAll(intake, segments)
  } catch (error) {
    noteBadSnapshot(server, name, error)
    return undefined
  }
}
