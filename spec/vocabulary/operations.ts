/**
 * The table of the operations that clients request. Types, lists, codecs, formatters and generated requests are derived from
 * it. Behaviour and permissions are not: spec and server each have their own, and the model tests compare them.
 * `CONTRIBUTING.md` describes how to add an operation.
 */
import type { ArgumentKind, ResultKind } from './field-kinds.js'

/** A row of {@link operations}. */
export type OperationRow = {
  /** Its number on the wire (`RequestHeader.type`). */
  readonly code: number
  /** A write takes a zxid, even if it fails. */
  readonly kind: 'read' | 'write'
  /** The fields of the request's record, in their order on the wire. */
  readonly request: Readonly<Record<string, ArgumentKind>>
  /** The fields of a successful reply, in their order on the wire. */
  readonly result: Readonly<Record<string, ResultKind>>
  /** The request that can contain it. */
  readonly partOf?: 'multi' | 'multiRead'
  /** Apache ZooKeeper lacks it, so it is an optional feature in `zoospec conform`. */
  readonly isExtension?: true
} &
  /** `spec/tree` evaluates it, and `rule` defines its effect or answer. */
  ({ readonly on: 'tree'; readonly rule: string } | { readonly on: 'watches' | 'service' })

const read = { kind: 'read', on: 'tree' } as const
const write = { kind: 'write', on: 'tree' } as const
const onWatches = { kind: 'read', on: 'watches', result: {} } as const
const onService = { kind: 'read', on: 'service' } as const

const [path, data, acl, version, watch, stat] = ['path', 'data', 'acl', 'version', 'watch', 'stat'] as const

const creation = {
  ...write,
  rule: 'TREE-41',
  request: { path, data, acl, flags: 'createMode' },
  result: { path: 'string', stat },
  partOf: 'multi',
} as const
const watches = {
  relativeZxid: 'long',
  dataWatches: 'paths',
  existWatches: 'paths',
  childWatches: 'paths',
} as const

/** Every operation that a client can request, by its name. */
export const operations = {
  create: { code: 1, ...creation, result: { path: 'string' } },
  delete: { code: 2, ...write, rule: 'TREE-50', request: { path, version }, result: {}, partOf: 'multi' },
  exists: { code: 3, ...read, rule: 'TREE-70', request: { path, watch }, result: { stat } },
  getData: {
    code: 4,
    ...read,
    rule: 'TREE-73',
    request: { path, watch },
    result: { data, stat },
    partOf: 'multiRead',
  },
  setData: {
    code: 5,
    ...write,
    rule: 'TREE-59',
    request: { path, data, version },
    result: { stat },
    partOf: 'multi',
  },
  getACL: { code: 6, ...read, rule: 'TREE-75', request: { path }, result: { acl, stat } },
  setACL: { code: 7, ...write, rule: 'TREE-65', request: { path, acl, version }, result: { stat } },
  getChildren: {
    code: 8,
    ...read,
    rule: 'TREE-74',
    request: { path, watch },
    result: { children: 'unorderedStrings' },
    partOf: 'multiRead',
  },
  sync: { code: 9, ...onService, request: { path }, result: { path: 'requestedPath' } },
  ping: { code: 11, ...onService, request: {}, result: {} },
  getChildren2: {
    code: 12,
    ...read,
    rule: 'TREE-74',
    request: { path, watch },
    result: { children: 'unorderedStrings', stat },
  },
  check: { code: 13, ...write, rule: 'TREE-69', request: { path, version }, result: {}, partOf: 'multi' },
  multi: { code: 14, ...write, rule: 'TREE-80', request: { ops: 'writes' }, result: { results: 'parts' } },
  create2: { code: 15, ...creation },
  reconfig: {
    code: 16,
    ...onService,
    kind: 'write',
    request: {
      joiningServers: 'nullableString',
      leavingServers: 'nullableString',
      newMembers: 'nullableString',
      curConfigId: 'long',
    },
    result: { data, stat },
  },
  checkWatches: { code: 17, ...onWatches, request: { path, type: 'watcherType' } },
  removeWatches: { code: 18, ...onWatches, request: { path, type: 'watcherType' } },
  createContainer: { code: 19, ...creation },
  // The service refuses a client's request, whatever its record contains.
  deleteContainer: { code: 20, ...write, rule: 'TREE-88', request: {}, result: {} },
  createTTL: { code: 21, ...creation, request: { ...creation.request, ttl: 'ttl' } },
  multiRead: { code: 22, ...read, rule: 'TREE-78', request: { ops: 'reads' }, result: { results: 'parts' } },
  auth: {
    code: 100,
    ...onService,
    request: { authType: 'int', scheme: 'string', auth: 'bytes' },
    result: {},
  },
  setWatches: { code: 101, ...onWatches, request: watches },
  sasl: { code: 102, ...onService, request: { token: 'bytes' }, result: { token: data } },
  getEphemerals: {
    code: 103,
    ...read,
    rule: 'TREE-77',
    request: { prefixPath: 'prefix' },
    result: { ephemerals: 'unorderedStrings' },
  },
  getAllChildrenNumber: {
    code: 104,
    ...read,
    rule: 'TREE-76',
    request: { path },
    result: { totalNumber: 'int' },
  },
  setWatches2: {
    code: 105,
    ...onWatches,
    request: { ...watches, persistentWatches: 'nullablePaths', persistentRecursiveWatches: 'nullablePaths' },
  },
  addWatch: { code: 106, ...onWatches, request: { path, mode: 'watchMode' } },
  whoAmI: { code: 107, ...onService, request: {}, result: { clientInfo: 'unorderedIdentities' } },
  closeSession: { code: -11, ...onService, kind: 'write', request: {}, result: {} },
} as const satisfies Record<string, OperationRow>

/** The name of an operation that a client can request. */
export type OperationName = keyof typeof operations

/** The operations whose rows match `Filter`. */
export type OperationWith<Filter> = {
  [Op in OperationName]: (typeof operations)[Op] extends Filter ? Op : never
}[OperationName]
