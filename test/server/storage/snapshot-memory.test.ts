/** The memory of a snapshot that is being written. */
// runner: computes
import test from 'ava'
import { OpCode } from '../../../spec/vocabulary/index.js'
import { DataTree } from '../../../src/core/tree/data-tree.js'
import type { Txn } from '../../../src/core/tree/txn.js'
import { SnapshotMemory } from '../../../src/server/storage/snapshot/snapshot-memory.js'
import { writeSnapshotStream } from '../../../src/server/storage/snapshot/snapshot-stream.js'

const paths = Array.from({ length: 20 }, (_, at) => `/n${at}`)
const data = Buffer.alloc(2000)
const sessions = Array.from({ length: 1000 }, (_, at) => [BigInt(at), 1000] as const)

function apply(tree: DataTree, txn: Txn): void {
  const header = { clientId: 1n, cxid: 0, zxid: tree.lastProcessedZxid + 1n, time: 0, type: OpCode[txn.op] }
  tree.apply({ header, txn }, () => {})
}

test('WIRE-84, SERVICE-72: a snapshot has short chunks, and keeps old versions only until they are written', (t) => {
  const tree = new DataTree()
  for (const path of paths) {
    const acl = [{ perms: 31, id: { scheme: 'digest', id: path.repeat(200) } }]
    apply(tree, { op: 'create', path, data, acl, ephemeral: false, parentCVersion: -1 })
  }
  const whole = Buffer.concat([...writeSnapshotStream(tree, sessions)])
  const memory = new SnapshotMemory(1000)
  const [chunks, kept]: [Buffer[], number[]] = [[], []]
  for (const chunk of writeSnapshotStream(tree, sessions, memory)) {
    for (const path of paths) apply(tree, { op: 'setData', path, data: null, version: chunks.length })
    chunks.push(chunk)
    kept.push(memory.oldVersions)
  }
  t.true(Buffer.concat(chunks).equals(whole))
  t.true(chunks.every(({ length }) => length < memory.chunkSize + data.length))
  t.true(kept[0]! > paths.length * data.length)
  t.is(kept.at(-2), 0)
})
