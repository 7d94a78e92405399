/**
 * For each field, request and error that clients of a default server can meet beyond the basics: a mutant that omits it, and one that gets it wrong.
 * `test/conform/essential/` runs real libraries on them, to decide which of these are Essential.
 */
import { OpCode } from '../../../spec/vocabulary/index.js'
import type { Mutant } from '../mutant.js'

/** The patches of one faulty server. The last one names it. */
export type Patches = readonly Mutant[]

const patchIn =
  (file: string) =>
  (id: string, rule: string, find: string, replace: string): Mutant => ({
    id,
    file,
    find,
    replace,
    rules: [rule],
  })

const inZnode = patchIn('src/core/tree/znode.ts')
const inTree = patchIn('src/core/tree/data-tree.ts')
const inTable = patchIn('src/core/tree/znode-table.ts')
const inOperations = patchIn('src/core/tree/operations.ts')
const inReplies = patchIn('src/core/wire/replies.ts')

/** A patch that runs a statement after `find`. */
const after = (patch: typeof inZnode, id: string, rule: string, find: string, statement: string): Patches => [
  patch(id, rule, find, `${find} ${statement};`),
]

const cversion = (id: string, value: string) =>
  after(inZnode, id, 'TREE-22', 'get cversion() {', `return ${value}`)

/** Only replies show it, so `setWatches` still works. */
const pzxid = (id: string, value: string): Patches => [
  patchIn('src/core/wire/znode-bytes.ts')(
    id,
    'TREE-20',
    'writer.copy(words, node.at + Field.pzxid, 8);',
    `writer.long(${value});`,
  ),
  inZnode(id, 'TREE-20', 'pzxid: this.pzxid,', `pzxid: ${value.replace('node', 'this')},`),
]

const notificationZxid = (id: string, value: string) =>
  after(inReplies, id, 'WATCHER-37', 'writeNotification(writer, { zxid, event }) {', `zxid = ${value}`)

const failedZxid = (id: string, value: string) =>
  after(
    inReplies,
    id,
    'SERVICE-20',
    'writeReplyHeader(writer, xid, zxid, err) {',
    `if (err === ErrorCode.NodeExists || err === ErrorCode.BadVersion) zxid = ${value}`,
  )

const partOfMulti = (id: string, changes: string) =>
  after(
    inReplies,
    id,
    'TREE-82',
    'function writePart(writer, part) {',
    `if (part.op === 'create2') part = { ...part, ${changes} }`,
  )

const fields: readonly Patches[] = [
  cversion('cversion-omitted', '0'),
  cversion('cversion-is-child-count', 'this.childCount'),
  cversion('cversion-doubled', '2 * (this.creations * 2 - this.childCount)'),
  pzxid('pzxid-omitted', '0n'),
  pzxid('pzxid-is-mzxid', 'node.mzxid'),
  after(inZnode, 'empty-data-is-null', 'TREE-73', 'writeData(data) {', 'if (data?.length === 0) data = null'),
  after(inZnode, 'null-data-is-empty', 'TREE-59', 'writeData(data) {', 'data ??= new Uint8Array()'),
  notificationZxid('notification-zxid-omitted', '-1n'),
  notificationZxid('notification-zxid-wrong', 'zxid + 1000n'),
  failedZxid('failed-write-zxid-omitted', '0n'),
  failedZxid('failed-write-zxid-wrong', 'zxid - 1n'),
  partOfMulti('stat-in-multi-omitted', "op: 'create'"),
  partOfMulti('stat-in-multi-wrong', 'stat: { ...part.stat, version: 7 }'),
  after(
    inTable,
    'config-znode-omitted',
    'TREE-15',
    '    get(path) {',
    'if (path === configPath) return undefined',
  ),
  [
    inTable(
      'own-znodes-have-data',
      'TREE-15',
      'const noData = new Uint8Array(0);',
      "const noData = Buffer.from('x');",
    ),
  ],
]

/** Each request with its rule, and a wrong part of its reply. */
const requests = [
  ['createTTL', 'TREE-32', 'err: ErrorCode.NodeExists, result: undefined'],
  ['getAllChildrenNumber', 'TREE-76', 'result: reply.result && { ...reply.result, totalNumber: 0 }'],
  ['getEphemerals', 'TREE-77', 'result: reply.result && { ...reply.result, ephemerals: [] }'],
  ['multiRead', 'TREE-78', 'result: reply.result && { ...reply.result, results: [] }'],
  ['whoAmI', 'SERVICE-38', 'result: reply.result && { ...reply.result, clientInfo: [] }'],
  ['checkWatches', 'WATCHER-52', 'err: reply.err === ErrorCode.Ok ? ErrorCode.NoWatcher : ErrorCode.Ok'],
  ['reconfig', 'SERVICE-36', 'err: ErrorCode.BadArguments'],
  ['sasl', 'WIRE-55', 'err: ErrorCode.AuthFailed, result: undefined'],
  ['check', 'WIRE-54', 'err: ErrorCode.BadVersion, result: undefined'],
] as const

const withReply = (id: string, op: keyof typeof OpCode, rule: string, changes: string) =>
  after(
    inReplies,
    `${op}-${id}`,
    rule,
    'writeReply(writer, reply, type) {',
    `if (type === ${OpCode[op]}) reply = { ...reply, ${changes} }`,
  )

const omitted = (op: keyof typeof OpCode, rule: string) =>
  withReply('omitted', op, rule, 'err: ErrorCode.Unimplemented, result: undefined')

/** The conditions under which a write is refused. */
const checks = [
  ['flags', 'TREE-30', '!isKnownMode(flags)'],
  ['extended-types', 'TREE-31', '!this.tree.options.extendedTypes'],
  ['ttl', 'TREE-32', '!isValidTtl(ttl)'],
  ['create-path', 'TREE-33', "parentPath === undefined || op.path.includes('\\0')"],
  ['delete-path', 'TREE-45', "parentPath === undefined || path.includes('\\0') || specialPaths.has(path)"],
  ['set-data-path', 'TREE-55', 'pathProblem(op.path) !== undefined'],
  ['set-acl-path', 'TREE-60', 'pathProblem(request.path) !== undefined'],
] as const

const inPaths = patchIn('src/core/tree/paths.ts')

/** The error of a write becomes another one. */
const otherError = (error: string, rule: string) =>
  after(
    inOperations,
    `${error}-wrong`,
    rule,
    'function refuse(err) {',
    `if (err === ErrorCode.${error}) err = ErrorCode.SystemError`,
  )

const errors: readonly Patches[] = [
  ...checks.map(([name, rule, condition]) => [
    inOperations(`${name}-unchecked`, rule, `if (${condition})`, 'if (false)'),
  ]),
  after(inPaths, 'names-unchecked', 'TREE-37', 'function pathProblem(path) {', 'return undefined'),
  after(
    inPaths,
    'names-only-ascii',
    'TREE-11',
    'function isForbidden(unit) {',
    'if (unit > 0x7f) return true',
  ),
  otherError('BadArguments', 'TREE-37'),
  otherError('Unimplemented', 'TREE-31'),
  otherError('InvalidACL', 'ACL-40'),
  otherError('MarshallingError', 'ACL-45'),
  after(
    inOperations,
    'node-exists-first',
    'TREE-14',
    'create(op, by, place) {',
    'if (!isSequential(op.flags) && this.outstanding.expected(op.path)) refuse(ErrorCode.NodeExists)',
  ),
  after(
    inOperations,
    'root-is-no-path',
    'TREE-13',
    'create(op, by, place) {',
    "if (op.path === '/') refuse(ErrorCode.BadArguments)",
  ),
]

/** As a store with prefix deletion would do it. */
const occupiedReaped: Patches = [
  ...after(
    patchIn('src/core/tree/reap.ts'),
    'occupied-container-due',
    'TREE-86',
    '{ maxNeverUsedIntervalMs }) {',
    'return node.creations > 0',
  ),
  ...after(
    inOperations,
    'reaping-unchecked',
    'TREE-53',
    'deleteContainer(path, place) {',
    "return { op: 'deleteContainer', path }",
  ),
  ...after(
    inTree,
    'occupied-container-reaped',
    'TREE-53',
    'applyPart(header, txn, onChange) {',
    `if (txn.op === 'deleteContainer' && this.get(txn.path))
       for (const name of this.childNames(this.get(txn.path))) this.applyPart(header, { ...txn, path: txn.path + '/' + name }, onChange)`,
  ),
]

const sizes: readonly Patches[] = [
  after(
    patchIn('src/core/wire/records.ts'),
    'children-cut',
    'TREE-74',
    'writeStrings(writer, strings) {',
    'strings = strings.slice(0, 1000)',
  ),
  after(
    inTree,
    'ephemerals-cut',
    'TREE-85',
    'closeSession(header, paths, onChange) {',
    'if (paths?.length > 1000) return paths.slice(0, 1000).forEach((path) => this.delete(header, path, onChange))',
  ),
  [
    patchIn('src/core/watcher/watch-requests.ts')(
      'restored-watches-cut',
      'WATCHER-60',
      'of dataWatches)',
      'of dataWatches.slice(0, 1000))',
    ),
  ],
]

export const exactMutants: readonly Patches[] = [
  ...fields,
  ...requests.flatMap(([op, rule, wrong]) => [omitted(op, rule), withReply('wrong', op, rule, wrong)]),
  ...errors,
  occupiedReaped,
  after(
    inTree,
    'reaping-unheard',
    'TREE-86',
    'applyPart(header, txn, onChange) {',
    "if (txn.op === 'deleteContainer') onChange = () => {}",
  ),
  ...sizes,
  // The suite can skip the cases of these requests, although they are Essential.
  omitted('createContainer', 'TREE-43'),
  omitted('addWatch', 'WATCHER-25'),
]
