/** Lists the names of a znode's children. They are decoded together, since each call of the decoder costs more than its name. */
import { copyBytes, viewOf } from '../../../base/collections/copy-bytes.js'
import { Field, type Znode } from '../znode.js'
import { eachChild } from './families.js'
import type { ZnodeRecords } from './znode-records.js'

const scratch = Buffer.alloc(1 << 13)
const scratchWords = viewOf(scratch)

export function childNames({ families, heap }: ZnodeRecords, parent: Znode): string[] {
  const names: string[] = []
  // Each name comes with the slash before it.
  const skipped = parent.pathLength
  let end = 0
  const decode = (): void => {
    if (end > 0) for (const name of scratch.toString('utf8', 1, end).split('/')) names.push(name)
    end = 0
  }
  eachChild(families, parent.id, (id) => {
    const { words, bytes } = heap.chunkOf(id)
    const at = heap.offsetOf(id)
    const start = at + Field.path + skipped
    const length = words.getInt32(at + Field.pathLength) - skipped
    if (end + length > scratch.length) decode()
    if (length > scratch.length) return void names.push(bytes.toString('utf8', start + 1, start + length))
    copyBytes(words, start, length, scratchWords, end)
    end += length
  })
  decode()
  return names
}
