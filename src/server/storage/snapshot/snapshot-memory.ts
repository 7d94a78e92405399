/** WIRE-84: accounts for the memory of snapshots in progress, to disk or to a learner: copied old versions of znodes, and the largest chunk. */
import type { FrozenTree } from '../../../core/tree/frozen-tree.js'
import type { JuteWriter } from '../../../core/wire/index.js'

export class SnapshotMemory {
  readonly trees = new Set<FrozenTree>()
  maxChunkLength = 0

  /** @param chunkSize bytes at which a chunk ends. The default is for tools, which have no configuration */
  constructor(readonly chunkSize = 1 << 18) {}

  /** Bytes of the earlier versions of znodes that are still to be written. */
  get oldVersions(): number {
    if (this.trees.size === 0) return 0
    let bytes = 0
    for (const { keptBytes } of this.trees) bytes += keptBytes
    return bytes
  }

  takeChunk(writer: JuteWriter): Buffer {
    this.maxChunkLength = Math.max(this.maxChunkLength, writer.position)
    return writer.take()
  }
}
