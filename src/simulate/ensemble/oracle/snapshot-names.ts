/** The simulation's oracle for BROADCAST-58: a snapshot has the zxid of its name. Later writes in it may be uncommitted. */
import { configPath } from '../../../core/tree/paths.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { nodeCompression } from '../../../server/io/disk/node-compression.js'
import { readSnapshot } from '../../../server/storage/snapshot/read-snapshot.js'
import { uncompressedByContent } from '../../../server/storage/snapshot/snapshot-compression.js'
import type { SimulatedMember } from '../simulated-member.js'
import { Violation } from './violation.js'

/** @param path of a file that is about to be renamed */
export function checkSnapshot({ sid, disk }: SimulatedMember, path: string): void {
  const [, digits] = /\/tmp\.snapshot\.([\da-f]+)/.exec(path) ?? []
  if (digits === undefined || disk.size(path) === 0) return
  const named = BigInt(`0x${digits}`)
  const { tree, trailer } = readSnapshot(
    uncompressedByContent([disk.read(path)], nodeCompression),
    { extendedTypes: true },
    named,
  )
  // RECONFIGURATION-64: a configuration can become active before its transaction arrives.
  const zxids = [...tree.entries()].flatMap(([of, { mzxid, pzxid }]) =>
    of === configPath ? [] : [mzxid, pzxid],
  )
  const later = [trailer.digest?.zxid ?? named, ...zxids].find((zxid) => zxid > named)
  if (later !== undefined)
    throw new Violation(
      'BROADCAST-58',
      `snapshot ${formatHex(named)} of server ${sid} has the later write ${formatHex(later)}`,
    )
}
