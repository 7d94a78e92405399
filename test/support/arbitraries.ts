/** Arbitrary requests, results and transactions for property tests: every value that the wire format can carry. */
import * as fc from 'fast-check'
import {
  type Acl,
  OpCode,
  type OperationName,
  operationNames,
  operationsWith,
  type Request,
  type Result,
  resultFieldsOf,
  type ResultKind,
  type ResultValues,
  type Stat,
} from '../../spec/vocabulary/index.js'
import type { MultiTxnPart, Transaction, Txn } from '../../src/core/tree/txn.js'
import {
  arbitraryRequest,
  type ArgumentArbitraries,
} from '../../src/conform/suite/generated/arbitrary-request.js'

/** A record with the ordinary prototype, so that deep equality compares only values. */
function plain<T>(model: { [K in keyof T]: fc.Arbitrary<T[K]> }) {
  return fc.record(model, { noNullPrototype: true })
}

export const int = fc.integer({ min: -0x8000_0000, max: 0x7fff_ffff })
export const long = fc.bigInt({ min: -(1n << 63n), max: (1n << 63n) - 1n })
const time = fc.integer({ min: 0, max: 2 ** 45 })
/** Any text that UTF-8 can carry. */
export const text = fc.string({ unit: 'binary', maxLength: 12 })
export const bytes = fc.uint8Array({ maxLength: 20 }).map((value) => Buffer.from(value))
const nullableBytes = fc.option(bytes)

const acl: fc.Arbitrary<Acl> = plain({ perms: int, id: plain({ scheme: text, id: text }) })
export const acls = fc.array(acl, { maxLength: 3 })
const strings = fc.array(text, { maxLength: 4 })

export const stat: fc.Arbitrary<Stat> = plain({
  czxid: long,
  mzxid: long,
  ctime: time,
  mtime: time,
  version: int,
  cversion: int,
  aversion: int,
  ephemeralOwner: long,
  dataLength: int,
  numChildren: int,
  pzxid: long,
})

const values: Omit<ArgumentArbitraries, 'writes' | 'reads'> = {
  path: text,
  prefix: text,
  paths: strings,
  nullablePaths: strings,
  data: nullableBytes,
  acl: fc.option(acls),
  version: int,
  createMode: int,
  ttl: long,
  watch: fc.boolean(),
  watchMode: int,
  watcherType: int,
  int,
  long,
  boolean: fc.boolean(),
  string: text,
  nullableString: fc.option(text),
  bytes: nullableBytes,
}

/** The copy has the ordinary prototype. */
const anyOf = <Op extends OperationName>(ops: readonly Op[], given: Partial<ArgumentArbitraries> = values) =>
  fc.oneof(...ops.map((op) => arbitraryRequest(given, op))).map((each) => ({ ...each }))

export const request: fc.Arbitrary<Request> = anyOf(operationNames, {
  ...values,
  writes: fc.array(anyOf(operationsWith({ partOf: 'multi' })), { maxLength: 3 }),
  reads: fc.array(anyOf(operationsWith({ partOf: 'multiRead' })), { maxLength: 3 }),
})

const resultValues: { [Kind in ResultKind]: fc.Arbitrary<ResultValues[Kind]> } = {
  string: text,
  requestedPath: text,
  orderedStrings: strings,
  unorderedStrings: strings,
  data: nullableBytes,
  stat,
  acl: acls,
  int,
  long,
  boolean: fc.boolean(),
  unorderedIdentities: fc.array(plain({ authScheme: text, user: text }), { maxLength: 3 }),
  parts: fc.array(plain({ op: fc.constant('error'), err: int }), { maxLength: 3 }),
}

export function arbitraryResult(op: Result['op']): fc.Arbitrary<Result> {
  const fields = resultFieldsOf(op).map(([name, kind]) => [name, resultValues[kind]] as const)
  return plain({ op: fc.constant(op), ...Object.fromEntries(fields) }) as fc.Arbitrary<Result>
}

const createTxn = (op: 'create' | 'create2') =>
  plain({
    op: fc.constant(op),
    path: text,
    data: nullableBytes,
    acl: acls,
    ephemeral: fc.boolean(),
    parentCVersion: int,
  })

/** A `create2` in a multi is read as a `create` (FILES-22). */
const txnPart: fc.Arbitrary<MultiTxnPart> = fc.oneof(
  createTxn('create'),
  plain({
    op: fc.constant('createContainer'),
    path: text,
    data: nullableBytes,
    acl: acls,
    parentCVersion: int,
  }),
  plain({
    op: fc.constant('createTTL'),
    path: text,
    data: nullableBytes,
    acl: acls,
    parentCVersion: int,
    ttl: long,
  }),
  plain({ op: fc.constantFrom('delete', 'deleteContainer'), path: text }),
  plain({ op: fc.constant('setData'), path: text, data: nullableBytes, version: int }),
  plain({ op: fc.constant('check'), path: text, version: int }),
  plain({ op: fc.constant('error'), err: int }),
) as fc.Arbitrary<MultiTxnPart>

const txn: fc.Arbitrary<Txn> = fc.oneof(
  txnPart,
  createTxn('create2'),
  plain({ op: fc.constant('setACL'), path: text, acl: acls, version: int }),
  plain({ op: fc.constant('createSession'), timeOut: int }),
  // No ephemeral has the empty path, and two of them would be the bytes of a digest (FILES-21).
  plain({
    op: fc.constant('closeSession'),
    paths: fc.option(strings.filter((paths) => !paths.includes(''))),
  }),
  plain({ op: fc.constant('multi'), txns: fc.array(txnPart, { maxLength: 3 }) }),
) as fc.Arbitrary<Txn>

export const transaction: fc.Arbitrary<Transaction> = txn.chain((body) =>
  plain({
    header: plain({ clientId: long, cxid: int, zxid: long, time, type: fc.constant(OpCode[body.op]) }),
    txn: fc.constant(body),
  }),
)
