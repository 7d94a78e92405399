/** Writes parts of a znode's record as replies and snapshots have them, without decoding them. */
import { Field, type Znode } from '../tree/znode.js'
import type { JuteWriter } from './jute-writer.js'

/** As a string. */
export function writePathOf(out: JuteWriter, { chunk, at, pathLength }: Znode): void {
  out.int(pathLength)
  out.copy(chunk.words, at + Field.path, pathLength)
}

/** As a buffer. */
export function writeDataOf(out: JuteWriter, node: Znode): void {
  if (node.longData !== undefined || node.hasNullData) return out.buffer(node.longData ?? null)
  out.int(node.dataLength)
  out.copy(node.chunk.words, node.dataAt, node.dataLength)
}

/** As a reply's Stat. */
export function writeStatOf(out: JuteWriter, node: Znode, shownOwner: bigint): void {
  const { words } = node.chunk
  out.copy(words, node.at + Field.czxid, Field.creations - Field.czxid)
  out.int(node.cversion)
  out.int(node.aversion)
  out.long(shownOwner)
  out.int(node.dataLength)
  out.int(node.childCount)
  out.copy(words, node.at + Field.pzxid, 8)
}
