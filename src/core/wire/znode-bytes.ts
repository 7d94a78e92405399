/** Writes parts of a znode's record as replies and snapshots have them, without decoding them. */
import { Field, type Znode } from '../tree/znode.js'
import type { JuteWriter } from './jute-writer.js'

/** As a string. */
export function writePathOf(writer: JuteWriter, { chunk, at, pathLength }: Znode): void {
  writer.int(pathLength)
  writer.copy(chunk.words, at + Field.path, pathLength)
}

/** As a buffer. */
export function writeDataOf(writer: JuteWriter, node: Znode): void {
  if (node.longData !== undefined || node.hasNullData) return writer.buffer(node.longData ?? null)
  writer.int(node.dataLength)
  writer.copy(node.chunk.words, node.dataAt, node.dataLength)
}

/** As a reply's Stat. */
export function writeStatOf(writer: JuteWriter, node: Znode, shownOwner: bigint): void {
  const { words } = node.chunk
  writer.copy(words, node.at + Field.czxid, Field.creations - Field.czxid)
  writer.int(node.cversion)
  writer.int(node.aversion)
  writer.long(shownOwner)
  writer.int(node.dataLength)
  writer.int(node.childCount)
  writer.copy(words, node.at + Field.pzxid, 8)
}
