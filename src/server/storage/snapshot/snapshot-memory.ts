/** WIRE-84: the memory that unfinished snapshots take: those of a server's files, or the one for a learner. */
import type { FrozenTree } from '../../../core/tree/frozen-tree.js'
import type { JuteWriter } from '../../../core/wire/index.js'

export class SnapshotMemory {
  readonly trees = new Set<FrozenTree>()
  maxPieceLength = 0

  /** @param pieceSize bytes at which a piece ends. The default is for tools, which have no configuration */
  constructor(readonly pieceSize = 1 << 18) {}

  /** Bytes of the earlier versions of znodes that are still to be written. */
  get oldVersions(): number {
    if (this.trees.size === 0) return 0
    let bytes = 0
    for (const { keptBytes } of this.trees) bytes += keptBytes
    return bytes
  }

  takePiece(writer: JuteWriter): Buffer {
    this.maxPieceLength = Math.max(this.maxPieceLength, writer.position)
    return writer.take()
  }
}
