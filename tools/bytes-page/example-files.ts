/** A short log, and a snapshot of what its first two transactions have made, with the names of their fields. */
import { type Acl, ErrorCode, OpCode } from '../../spec/vocabulary/index.js'
import { logHeader, writeRecord } from '../../src/server/storage/log/log-format.js'
import { writeSnapshot } from '../../src/server/storage/snapshot/snapshot-format.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import { crc32Of } from '../../src/core/tree/digest/crc32.js'
import { digestVersion } from '../../src/core/tree/digest/znode-digest.js'
import { halvesOf } from '../../src/core/tree/digest/sum.js'
import type { Transaction, Txn } from '../../src/core/tree/txn.js'
import { JuteWriter } from '../../src/core/wire/index.js'
import type { FieldName } from './read-fields.js'

/** Bytes that belong together, with the names of their fields. */
export interface Part {
  readonly says: string
  readonly bytes: Buffer
  readonly fields: readonly FieldName[]
}

const sessionId = 0x1000a2f4c5d0000n
const time = Date.UTC(2026, 0, 1)
const everyone: readonly Acl[] = [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]
const text = (value: string): Buffer => Buffer.from(value)

const recordStart: readonly FieldName[] = [
  'long checksum',
  'int length',
  'long clientId',
  'int cxid',
  'long zxid',
  'long time',
]
const recordEnd: readonly FieldName[] = [
  'int version: of the digest',
  'long digest: of the tree after it',
  'mark end',
]
const acl: readonly FieldName[] = ['int acl: one entry', 'int perms', 'ustring scheme', 'ustring id']

interface Example {
  readonly says: string
  readonly type: number
  readonly txn: Txn
  readonly fields: readonly FieldName[]
}

const examples: readonly Example[] = [
  {
    says: 'a session begins',
    type: OpCode.createSession,
    txn: { op: 'createSession', timeOut: 10_000 },
    fields: ['int type: createSession', 'int timeOut'],
  },
  {
    says: 'the session creates /app',
    type: OpCode.create,
    txn: { op: 'create', path: '/app', data: text('v1'), acl: everyone, ephemeral: false, parentCVersion: 1 },
    fields: [
      ...(['int type: create', 'ustring path', 'buffer data', ...acl, 'boolean ephemeral'] as const),
      "int parentCVersion: the root's first child",
    ],
  },
  {
    says: 'the deletion of a znode that does not exist',
    type: OpCode.error,
    txn: { op: 'error', err: ErrorCode.NoNode },
    fields: ['int type: error', 'int err: NoNode'],
  },
  {
    says: 'a multi checks that /app has version 0, and changes its data',
    type: OpCode.multi,
    txn: {
      op: 'multi',
      txns: [
        { op: 'check', path: '/app', version: 1 },
        { op: 'setData', path: '/app', data: text('v2'), version: 1 },
      ],
    },
    fields: [
      ...(['int type: multi', 'int txns: two parts'] as const),
      ...(['int type: check', 'int length', 'ustring path', 'int version: the checked one plus 1'] as const),
      ...([
        'int type: setData',
        'int length',
        'ustring path',
        'buffer data',
        'int version: after it',
      ] as const),
    ],
  },
  {
    says: 'a multi fails at its second part, so its first part must not be applied',
    type: OpCode.multi,
    txn: {
      op: 'multi',
      txns: [
        { op: 'delete', path: '/app' },
        { op: 'error', err: ErrorCode.NoNode },
        { op: 'error', err: ErrorCode.RuntimeInconsistency },
      ],
    },
    fields: [
      ...(['int type: multi', 'int txns: three parts'] as const),
      ...(['int type: delete', 'int length', 'ustring path'] as const),
      ...(['int type: error', 'int length', 'int err: NoNode'] as const),
      ...(['int type: error', 'int length', 'int err: RuntimeInconsistency'] as const),
    ],
  },
]

const znode = (path: string): readonly FieldName[] => [
  `ustring path${path}`,
  ...([
    'buffer data',
    'long acl',
    'long czxid',
    'long mzxid',
    'long ctime',
    'long mtime',
    'int version',
  ] as const),
  ...(['int cversion: children ever created', 'int aversion', 'long ephemeralOwner', 'long pzxid'] as const),
]
const seal: readonly FieldName[] = ['long checksum: of all before it', 'ustring path: the end']

/** The parts of both files, in their order. */
export function exampleFiles(): { readonly log: readonly Part[]; readonly snapshot: readonly Part[] } {
  const crc32 = crc32Of({})
  const tree = new DataTree({ extendedTypes: false, digests: { crc32, mismatches: 0, mismatch() {} } })
  const log: Part[] = [
    { says: 'header', bytes: logHeader(), fields: ['text magic', 'int version', 'long database: ignored'] },
  ]
  let snapshot: readonly Part[] = []
  examples.forEach(({ says, type, txn, fields }, at) => {
    const header = { clientId: sessionId, cxid: at, zxid: BigInt(at + 1), time: time + at, type }
    const transaction: Transaction = { header, txn }
    tree.apply(transaction, () => {})
    const digest = { version: digestVersion, ...halvesOf(tree.digest!.value) }
    const writer = new JuteWriter()
    writeRecord(writer, { ...transaction, digest })
    log.push({ says, bytes: writer.take(), fields: [...recordStart, ...fields, ...recordEnd] })
    if (at === 1) snapshot = snapshotOf(tree)
  })
  return { log, snapshot }
}

function snapshotOf(tree: DataTree): readonly Part[] {
  const bytes = Buffer.concat([...writeSnapshot(tree, [[sessionId, 10_000]])])
  const fields: readonly FieldName[] = [
    ...(['text magic', 'int version', 'long database: ignored'] as const),
    ...(['int sessions: one', 'long id', 'int timeOut'] as const),
    ...(['int acls: two', 'long number: unused here, FILES-43', ...acl, 'long number', ...acl] as const),
    ...[': the root', '', '', '', ''].flatMap(znode),
    'ustring path: the end of the znodes',
    ...seal,
    ...(['long zxid', 'int version: of the digest', 'long digest: of the tree', ...seal] as const),
    ...(['long zxid: the last one', ...seal] as const),
  ]
  return [{ says: 'the whole file', bytes, fields }]
}
