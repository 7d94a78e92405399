/**
 * Compares the implementation's tree with the spec's: pending writes, reads and ended sessions must have the same errors, results, changes
 * and Stats.
 */
// runner: computes
import assert from 'node:assert/strict'
import test from 'ava'
import * as fc from 'fast-check'
import { closeSession, emptyTree, evaluate, reapable } from '../../spec/tree/tree-model.js'
import { at as nodeAt, childrenOf, statOf } from '../../spec/tree/stat.js'
import type { Reaping, Requester, Settings, Tree } from '../../spec/tree/tree-types.js'
import {
  ErrorCode,
  EventType,
  isTreeRead,
  type MultiResult,
  operationsWith,
  type Request,
  type Result,
} from '../../spec/vocabulary/index.js'
import { Access } from '../../src/core/acl/access.js'
import { type Outcome, outcomeOf } from '../../src/server/requests/outcome.js'
import { Database } from '../../src/server/database.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import { Preparer, type WriteRequest } from '../../src/core/tree/prepare.js'
import type { Transaction } from '../../src/core/tree/txn.js'
import { WatchTable } from '../../src/core/watcher/watchers-by-path.js'
import { initialClient, initialRequests, walk } from '../support/tree-walks.js'
import { sampleRequest } from '../../src/compare/scenario/sample-request.js'
import { sortResult } from '../../src/compare/traces/compare-outputs.js'
import { JuteReader, JuteWriter, readTransaction, writeTransaction } from '../../src/core/wire/index.js'

const changeNames = new Map<number, string>([
  [EventType.NodeCreated, 'created'],
  [EventType.NodeDeleted, 'deleted'],
  [EventType.NodeDataChanged, 'dataChanged'],
  [EventType.NodeChildrenChanged, 'childrenChanged'],
])

/** The implementation's tree and what it needs, without sessions, log and watches. */
function implementation(rules: Settings) {
  const tree = new DataTree({ extendedTypes: rules.extendedTypes })
  const access = new Access({ skipAcl: rules.skipAcl, x509: false, existsNeedsRead: rules.existsNeedsRead! })
  const preparer = new Preparer(tree, access, { enforceQuota: rules.enforceQuota })
  const changes: string[] = []
  const state = new Database({
    tree,
    access,
    preparer,
    watches: new WatchTable(),
    findsAnyWatch: false,
    authenticate: () => undefined,
    reaping: { maxNeverUsedIntervalMs: 0 },
  })
  const apply = (transaction: Transaction, asked?: Request): Outcome => {
    const applied = tree.apply(
      transaction,
      (type, path) => changes.push(`${changeNames.get(type)} ${path}`),
      asked,
    )
    preparer.outstanding.applied(transaction.header.zxid)
    return outcomeOf(applied)
  }
  return { tree, state, preparer, changes, apply }
}

const nobody = () => undefined

/** A write in the implementation's form. */
function asTransaction(asked: Request | Reaping): WriteRequest {
  return asked.op === 'reap' ? { op: 'deleteContainer', path: asked.path } : (asked as WriteRequest)
}

/** Whatever array they are in. */
const bytesOf = (data: Uint8Array | null) => data && [...data]

/** A result with data as plain lists. */
function withPlainData(result: Result | MultiResult): object {
  if ('results' in result) return { ...result, results: result.results.map(withPlainData) }
  return Object.fromEntries(
    Object.entries(result).map(([name, value]) => [name, value instanceof Uint8Array ? [...value] : value]),
  )
}

const sorted = ({ err, result }: Outcome) => ({ err, result: result && withPlainData(sortResult(result)) })

const writer = new JuteWriter()

/** A transaction as a follower or a restarted server reads it. */
function throughLog(transaction: Transaction): Transaction {
  writeTransaction(writer, transaction)
  return readTransaction(new JuteReader(writer.take()))
}

function sameTrees(spec: Tree, tree: DataTree, rules: Settings): void {
  assert.deepEqual([...tree.entries()].map(([path]) => path || '/').sort(), [...spec.keys()].sort())
  for (const path of spec.keys()) {
    const node = tree.get(path)!
    assert.deepEqual(tree.stat(node), statOf(spec, path, rules), path)
    assert.deepEqual(tree.childNames(node).sort(), childrenOf(spec, path), path)
    assert.deepEqual(
      { data: bytesOf(node.data), acl: node.acl },
      (({ data, acl }) => ({ data: bytesOf(data), acl }))(nodeAt(spec, path)!),
      path,
    )
  }
}

const writes = operationsWith({ on: 'tree', kind: 'write' })
const [someRules] = (await fc.sample(walk, { numRuns: 1 }))[0]!

/** Each write behind each pending one on the same znode, which random walks seldom draw. */
const pendingPairs = writes.flatMap((first) =>
  writes.map((second): typeof walk extends fc.Arbitrary<infer Walk> ? Walk : never => [
    { ...someRules, extendedTypes: true, enforceQuota: false },
    (['create', first, second] as const).map((op) => [initialClient, sampleRequest(op, '/pending')]),
  ]),
)

test('TREE-14, TREE-31, TREE-52, TREE-54: the implementation’s tree equals the spec’s, also with pending writes', async (t) => {
  const lags = fc.iterator(fc.integer({ min: 0, max: 5 }))
  const closings = fc.array(fc.nat(30), { maxLength: 3 })
  const succeeded = new Set<string>()
  const examples = pendingPairs.map((pair): [typeof pair, IteratorObject<number, undefined>, number[]] => [
    pair,
    Iterator.from({ next: () => ({ value: 1 }) }),
    [],
  ])
  await fc.assert(
    fc.property(walk, lags, closings, ([rules, requests], lag, closed) => {
      const { tree, state, preparer, changes, apply } = implementation(rules)
      let spec = emptyTree()
      let zxid = 0n
      let waiting: (() => void)[] = []
      const applyAll = () => {
        for (const apply of waiting) apply()
        waiting = []
      }
      const step = (who: Requester, asked: Request | Reaping | { op: 'closeSession' }) => {
        if (asked.op === 'deleteContainer') return // TREE-88: refused before it reaches the tree
        const now = 1000 + Number(zxid) * 10
        if (isTreeRead(asked)) {
          applyAll()
          const at = { zxid, now }
          const expected = evaluate(spec, asked, who, at, rules)
          const got = state.read(asked, who, 1, nobody)
          assert.deepEqual(sorted(got), sorted(expected), asked.op)
          if (got.err === ErrorCode.Ok) succeeded.add(asked.op)
          return
        }
        // Quotas may be validated by somewhat earlier counts while writes are under way (TREE-92).
        if (rules.enforceQuota || lag.next().value === 0) applyAll()
        zxid++
        const at = { zxid, now }
        const before = spec
        const expected =
          asked.op === 'closeSession'
            ? { ...closeSession(before, who.sessionId, at, rules), result: { op: 'closeSession' } }
            : evaluate(before, asked as Request | Reaping, who, at, rules)
        spec = expected.tree
        const transaction = preparer.prepare(
          asTransaction(asked),
          { ...who, sessionErr: ErrorCode.Ok },
          { cxid: 0, ...at },
        )
        waiting.push(() => {
          changes.length = 0
          const got = apply(at.zxid % 2n === 0n ? transaction : throughLog(transaction), asked as Request)
          if (got.err === ErrorCode.Ok) succeeded.add(asked.op)
          assert.deepEqual(
            sorted(asked.op === 'reap' ? { err: got.err } : got),
            sorted(expected as Outcome),
            `${asked.op} ${JSON.stringify(asked, text)}`,
          )
          const told = expected.changes.map(({ type, path }) => `${type} ${path}`)
          if (asked.op === 'closeSession') assert.deepEqual([...changes].sort(), told.sort())
          else assert.deepEqual(changes, told)
        })
      }
      for (const asked of initialRequests) step(initialClient, asked)
      requests.forEach(([who, asked], index) => {
        if (closed.includes(index)) step(who, { op: 'closeSession' })
        step(who, asked)
      })
      applyAll()
      sameTrees(spec, tree, rules)
      const last = 1000 + Number(zxid) * 10
      for (const now of [0, 1000, last - 100, last - 60, last, last + 55, 9999])
        assert.deepEqual(
          [...state.reapable(now)].sort(),
          reapable(spec, now, rules).sort(),
          `reapable at ${now}`,
        )
    }),
    { numRuns: 800 + examples.length, examples },
  )
  const others = operationsWith({ on: 'tree' }).filter((op) => !succeeded.has(op))
  t.deepEqual(
    others,
    ['deleteContainer'],
    'each other operation must succeed in a walk of test/support/tree-walks.ts',
  )
})

/** For messages: JSON has no bigint. */
const text = (_: string, value: unknown) => (typeof value === 'bigint' ? `${value}` : value)
