/** ACL-25: only a super user can access a znode whose ACL is missing. */
import test from 'ava'
import { ErrorCode, openAcl, OpCode, type Request, unknownAcl } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { readSnapshot } from '../../../src/server/storage/snapshot/read-snapshot.js'
import { writeSnapshot } from '../../../src/server/storage/snapshot/snapshot-format.js'
import { SnapshotIntake } from '../../../src/server/storage/snapshot/snapshot-stream.js'
import { DataTree } from '../../../src/core/tree/data-tree.js'
import type { Txn } from '../../../src/core/tree/txn.js'
import { filesOf, start, snapshotWritten } from '../../support/data-directory.js'
import {
  contentOf,
  later,
  leaveFuzzySnapshot,
  ofAnn,
  readable,
  readByAnn,
  snapshotZxid,
  unlisted,
} from '../../support/fuzzy-snapshot.js'
import { buffer } from '../../interop/bytes.js'
import { temporaryFolder } from '../../support/folders.js'
import { logMessagesTo } from '../../support/loggers.js'
import { create } from '../../support/requests.js'

const superDigest = 'super:7RJfAeIvrl4zdj6sS2fXrQHDvHM='
const paths = unlisted.map(([path]) => path)
const aclsOf = (tree: DataTree) => paths.map((path) => tree.get(path)?.acl)
const apply = (tree: DataTree, zxid: bigint, txn: Txn) =>
  tree.apply({ header: { clientId: 7n, cxid: 1, zxid, time: 9, type: OpCode[txn.op] }, txn }, () => {})

async function asAnn(client: Client): Promise<void> {
  await client.request({ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from('ann:secret') }, -4)
}

test('ACL-25: the log has the ACLs that a snapshot lacks, for the server and its next snapshot', async (t) => {
  const dataDir = temporaryFolder(t)
  leaveFuzzySnapshot(dataDir, unlisted, later)
  const errors: string[] = []
  const logger = logMessagesTo(errors, 'error')
  const server = await start(dataDir, {}, { logger })
  t.deepEqual(aclsOf(server.core.state.tree), [readByAnn, ofAnn, readable])
  await server.stop()
  t.deepEqual(errors, [])
})

test('ACL-25: znodes without an ACL are protected and logged, after further restarts too; a super user can set one', async (t) => {
  const dataDir = temporaryFolder(t)
  // Only the child's creation is there.
  leaveFuzzySnapshot(
    dataDir,
    unlisted.map(([path, acl, czxid]) => [path, acl, czxid === 4n ? 3n : 1n]),
    [later[1]!],
  )
  const errors: [object, string][] = []
  const logger = {
    debug() {},
    info() {},
    warn() {},
    error: (fields: object, text: string) => void errors.push([fields, text]),
  }
  // With each start another snapshot is the newest one.
  for (const [round, snapCount] of [2, 2].entries()) {
    const server = await start(dataDir, { snapCount }, { logger })
    t.deepEqual(
      errors.splice(0).map(([fields]) => fields),
      [{ paths: ['/closed', '/private'] }],
    )
    const client = await connectClient({ port: server.port })
    await asAnn(client)
    const asked: Request[] = [
      { op: 'getData', path: '/private', watch: false },
      { op: 'setData', path: '/private', data: null, version: -1 },
      { op: 'getACL', path: '/closed' },
      { op: 'setACL', path: '/closed', acl: openAcl, version: -1 },
      create('/closed/x'),
    ]
    for (const request of asked) t.is((await client.request(request)).err, ErrorCode.NoAuth, request.op)
    t.is((await client.request({ op: 'getData', path: '/private/own', watch: false })).err, 0)
    client.destroy()
    await snapshotWritten(server)
    await server.stop()
    t.true(filesOf('snapshot', dataDir).length > round + 1)
  }
  const server = await start(dataDir, { superDigest: superDigest.replace('super', 'ann') }, { logger })
  const client = await connectClient({ port: server.port })
  await asAnn(client)
  t.is((await client.request({ op: 'setACL', path: '/closed', acl: ofAnn, version: -1 })).err, 0)
  t.deepEqual([...server.core.state.tree.withoutAcl], ['/private'])
  client.destroy()
  await server.stop()
})

test('ACL-25: a leader’s snapshot lacks them too, and its transactions have them', (t) => {
  const intake = new SnapshotIntake(snapshotZxid, { extendedTypes: false }, 1000)
  t.deepEqual(intake.push(Buffer.concat([contentOf(unlisted), buffer('BenWasHere')])), Buffer.alloc(0))
  const { tree } = intake
  t.deepEqual(aclsOf(tree), [unknownAcl, unknownAcl, unknownAcl])
  for (const [at, txn] of later.entries()) apply(tree, snapshotZxid + BigInt(at) + 1n, txn)
  t.deepEqual(aclsOf(tree), [readByAnn, ofAnn, readable])
  t.is(tree.withoutAcl.size, 0)
})

test('ACL-25: only the creation that a znode stems from has its ACL', (t) => {
  const intake = new SnapshotIntake(snapshotZxid, { extendedTypes: false }, 1000)
  // Created, deleted and created again while the snapshot was written: the log's first creation is another znode's.
  intake.push(Buffer.concat([contentOf([['/twice', 2n, 5n]]), buffer('BenWasHere')]))
  const { tree } = intake
  const creation = { op: 'create', path: '/twice', data: null, ephemeral: false, parentCVersion: -1 } as const
  apply(tree, 3n, { ...creation, acl: openAcl })
  t.is(tree.get('/twice')?.acl, unknownAcl)
  apply(tree, 4n, { op: 'delete', path: '/twice' })
  apply(tree, 5n, { ...creation, acl: ofAnn })
  t.deepEqual(tree.get('/twice')?.acl, ofAnn)
  t.is(tree.withoutAcl.size, 0)
})

test('ACL-25: a snapshot has the ACLs of its beginning', (t) => {
  const tree = new DataTree()
  const node = { op: 'create', path: '/a', data: null, ephemeral: false, parentCVersion: -1 } as const
  apply(tree, 1n, { ...node, acl: readable })
  const chunks = writeSnapshot(tree, [])
  const written = [chunks.next().value as Buffer]
  apply(tree, 2n, { op: 'setACL', path: '/a', acl: ofAnn, version: 1 })
  written.push(...chunks)
  const { tree: read } = readSnapshot(written, { extendedTypes: false }, 1n)
  t.deepEqual(read.get('/a')?.acl, readable)
  apply(read, 2n, { op: 'setACL', path: '/a', acl: ofAnn, version: 1 })
  t.deepEqual(read.get('/a')?.acl, ofAnn)
})

test('a snapshot names only ACLs that a znode has', (t) => {
  const tree = new DataTree()
  const node = { op: 'create', data: null, ephemeral: false, parentCVersion: -1 } as const
  const before = [...tree.aclLists]
  apply(tree, 1n, { ...node, path: '/a', acl: ofAnn })
  apply(tree, 2n, { ...node, path: '/b', acl: [...ofAnn] })
  t.is(tree.get('/a')?.acl, tree.get('/b')?.acl)
  apply(tree, 3n, { op: 'delete', path: '/a' })
  t.deepEqual([...tree.aclLists], [...before, ofAnn])
  apply(tree, 4n, { op: 'setACL', path: '/b', acl: openAcl, version: 1 })
  t.deepEqual([...tree.aclLists], before)
})
