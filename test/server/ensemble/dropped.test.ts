/** A learner saves and reports the transactions that its leader lacks. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { openAcl, OpCode } from '../../../spec/vocabulary/index.js'
import type { Logger } from '../../../src/base/platform/logger.js'
import { FileDisk } from '../../../src/server/io/disk/file-disk.js'
import { nodeCompression } from '../../../src/server/io/disk/node-compression.js'
import { outsideOf } from '../../../src/server/io/server.js'
import { DiskMetrics } from '../../../src/server/metrics/disk-metrics.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { MemberData } from '../../../src/server/ensemble/member-data.js'
import { readSnapshot, snapshotChunks } from '../../../src/server/storage/snapshot/read-snapshot.js'
import { writeSnapshotStream } from '../../../src/server/storage/snapshot/snapshot-stream.js'
import { unnamedHistory } from '../../../src/core/history/history.js'
import { DataTree } from '../../../src/core/tree/data-tree.js'
import type { Txn } from '../../../src/core/tree/txn.js'
import { fill, filesOf } from '../../support/data-directory.js'
import { temporaryFolder } from '../../support/folders.js'

interface Warning {
  readonly transactions: number
  readonly from: string
  readonly kept: string
}

/** A server that has run alone: a session, then `/a`, `/b` and `/c`, of the zxids 1 to 4. */
async function grown(t: ExecutionContext) {
  const dataDir = temporaryFolder(t)
  await fill(dataDir, [['a', 'b', 'c']])
  const warnings: Warning[] = []
  const warn: Logger['warn'] = (fields) => void warnings.push(fields as unknown as Warning)
  const config = { ...defaultConfig(), dataDir, preAllocSizeInKb: 64 }
  const data = new MemberData({
    outside: outsideOf(config),
    config,
    logger: { debug() {}, info() {}, warn, error: warn },
    metrics: new DiskMetrics(),
    onFailure: (error) => t.fail(String(error)),
  })
  data.load()
  return { data, dataDir, warnings }
}

async function send(data: MemberData, tree: DataTree): Promise<void> {
  await data.directory.history.offer({ epoch: 1, terms: unnamedHistory.terms })
  const intake = data.beginSnapshot(tree.lastProcessedZxid)
  intake.push(Buffer.concat([...writeSnapshotStream(tree, [])]))
  data.takeSnapshot(intake)
  await data.installSnapshot()
  await data.close()
}

function apply(tree: DataTree, zxid: bigint, txn: Txn): void {
  tree.apply({ header: { clientId: 1n, cxid: 1, zxid, time: 1, type: OpCode[txn.op] }, txn }, () => {})
}

const create = (path: string): Txn => {
  return { op: 'create', path, data: null, acl: openAcl, ephemeral: false, parentCVersion: -1 }
}

test('BROADCAST-45: a leader that began with an empty disk replaces the data of a server that had run standalone', async (t) => {
  const { data, dataDir, warnings } = await grown(t)
  const { lastProcessedZxid: last } = data.tree
  const others = new DataTree()
  // More than was there, of the same names too: it is another past all the same.
  for (const [at, name] of ['a', 'x', 'y', 'z'].entries())
    apply(others, 0x1_0000_0001n + BigInt(at), create(`/${name}`))
  await send(data, others)
  t.is(warnings.length, 1)
  const [{ transactions, from, kept }] = warnings as [Warning]
  t.deepEqual([BigInt(transactions), from], [last, '0x1'])
  t.is(filesOf('log', dataDir).length, 0)
  // The saved transactions open as a data directory.
  const names = readdirSync(kept)
  t.deepEqual(names.sort(), ['log.1', 'snapshot.0'])
  const chunks = snapshotChunks(new FileDisk(), join(kept, 'snapshot.0'), nodeCompression)
  t.notThrows(() => readSnapshot(chunks, { extendedTypes: false }, 0n))
})

test('BROADCAST-45: a leader that continued from the same data, and deleted some, is followed without a warning', async (t) => {
  const { data, warnings } = await grown(t)
  const stream = Buffer.concat([...data.snapshotChunks()])
  const ahead = data.beginSnapshot(data.tree.lastProcessedZxid)
  ahead.push(stream)
  const { tree } = ahead
  data.load()
  for (const [at, path] of ['/a', '/b'].entries())
    apply(tree, 0x1_0000_0001n + BigInt(at), { op: 'delete', path })
  apply(tree, 0x1_0000_0003n, create('/a'))
  await send(data, tree)
  t.deepEqual(warnings, [])
})

test('BROADCAST-41: truncated transactions are saved in a log of their own', async (t) => {
  const { data, warnings } = await grown(t)
  const { lastProcessedZxid: last } = data.tree
  t.true((await data.truncate(last - 2n)).isTruncated)
  await data.close()
  const [{ transactions, from, kept }] = warnings as [Warning]
  t.deepEqual([transactions, from], [2, `0x${(last - 1n).toString(16)}`])
  t.deepEqual(readdirSync(kept), [`log.${(last - 1n).toString(16)}`])
  t.is(data.tree.get('/c'), undefined)
  t.is(data.tree.lastProcessedZxid, last - 2n)
})
