/** The tree's indexes give the answers that a scan would give. */
// runner: computes
import { isDeepStrictEqual } from 'node:util'
import test from 'ava'
import * as fc from 'fast-check'
import { CreateMode, type MultiOp, openAcl } from '../../../spec/vocabulary/index.js'
import { Access } from '../../../src/core/acl/access.js'
import { DataTree } from '../../../src/core/tree/data-tree.js'
import { OutstandingChanges, successor } from '../../../src/core/tree/outstanding.js'
import { Preparer, type WriteRequest } from '../../../src/core/tree/prepare.js'
import { QuotaPaths } from '../../../src/core/tree/quota-paths.js'
import { limitPath, parseQuota, statPath } from '../../../src/core/tree/quota.js'
import { reapable } from '../../../src/core/tree/reap.js'
import type { Transaction } from '../../../src/core/tree/txn.js'

class Writer {
  readonly tree = new DataTree({ extendedTypes: true })
  readonly preparer = new Preparer(this.tree, new Access(), { enforceQuota: false })
  private readonly proposed: Transaction[] = []
  private zxid = 0n

  propose(request: WriteRequest, sessionId = 1n): void {
    const place = { zxid: ++this.zxid, now: 0, cxid: 0 }
    this.proposed.push(this.preparer.prepare(request, { sessionId, identities: [], sessionErr: 0 }, place))
  }

  apply(count: number): void {
    for (const transaction of this.proposed.splice(0, count)) {
      this.tree.apply(transaction, () => {})
      this.preparer.outstanding.applied(transaction.header.zxid)
    }
  }

  write(...ops: MultiOp[]): void {
    this.propose({ op: 'multi', ops })
    this.apply(1)
  }
}

const create = (path: string, flags = 0) =>
  ({ op: 'create', path, data: Buffer.from('x'), acl: openAcl, flags }) as const
const remove = (path: string): MultiOp => ({ op: 'delete', path, version: -1 })
const setData = (path: string, text: string): MultiOp => ({
  op: 'setData',
  path,
  data: Buffer.from(text),
  version: -1,
})

const paths = ['/a', '/ab', '/a/x', '/a/y', '/a/x/z']
const path = fc.constantFrom(...paths)
const isAtOrBelow = (one: string, top: string): boolean => `${one}/`.startsWith(`${top}/`)
const write = fc.oneof(
  path.map((one) => create(one)),
  path.map((one) => create(one, CreateMode.ephemeral)),
  path.map(remove),
  fc.tuple(path, fc.nat(2000)).map(([one, length]) => setData(one, 'x'.repeat(length))),
)

test('TREE-76, TREE-94: the size of a subtree is right, whenever it is first asked for', async (t) => {
  const agrees = fc.property(fc.array(fc.array(write, { minLength: 5 }), { minLength: 3 }), (rounds) => {
    const writer = new Writer()
    const { tree } = writer
    writer.write(create('/zookeeper/quota/a'))
    return rounds.every((ops, round) => {
      // These outgrow the columns.
      for (let at = 0; at < 4; at++) writer.write(create(`/a/${round}-${at}`))
      for (const op of ops) writer.write(op)
      writer.write(create(statPath('/a')))
      const { count, bytes } = parseQuota(tree.get(statPath('/a'))!.data)
      writer.write(remove(statPath('/a')))
      const below = [...tree.entries()].filter(([one]) => isAtOrBelow(one, '/a'))
      const sum = below.reduce((all, [, node]) => all + node.dataLength, 0)
      return count === below.length && bytes === sum && tree.countBelow('/a') === Math.max(count - 1, 0)
    })
  })
  await t.notThrowsAsync(() => fc.assert(agrees, { numRuns: 40 }))
})

test('TREE-91: a path falls under the longest quota above it, while quotas come and go', async (t) => {
  const agrees = fc.property(fc.array(fc.constantFrom('', ...paths)), (changes) => {
    const [quotas, model] = [new QuotaPaths(), new Set<string>()]
    for (const one of changes) for (const set of [quotas, model]) set[model.has(one) ? 'delete' : 'add'](one)
    return paths.every(
      (one) => quotas.covering(one) === paths.findLast((top) => model.has(top) && isAtOrBelow(one, top)),
    )
  })
  await t.notThrowsAsync(() => fc.assert(agrees))
})

test('TREE-93, TREE-95: the parts of a multi count in their order, also in a long text', (t) => {
  const writer = new Writer()
  const counts = statPath('/a')
  const text = () => Buffer.from(writer.tree.get(counts)!.data!).toString()
  const key = 'k'.repeat(2000)
  writer.write(...['/zookeeper/quota/a', limitPath('/a'), '/a', counts, '/a/1'].map((one) => create(one)))
  t.is(text(), 'count=2,bytes=2')
  writer.write(create('/a/2'), setData(counts, `${key}=7;count=10,bytes=20`), create('/a/3'), create('/a/4'))
  writer.write(create('/a/5'))
  t.is(text(), `count=13,bytes=23=;${key}=7`)
})

test('SESSION-33: a session owns the znodes that all proposed writes leave it', async (t) => {
  const step = fc.tuple(write, fc.constantFrom(1n, 2n), fc.constantFrom(0, 0, 1, 2))
  const agrees = fc.property(fc.array(step, { minLength: 30 }), (steps) => {
    const writer = new Writer()
    const { outstanding } = writer.preparer
    return steps.every(([op, session, applied]) => {
      writer.propose(op, session)
      writer.apply(applied)
      const owned = paths.filter((one) => outstanding.expected(one)?.ephemeralOwner === session)
      return isDeepStrictEqual(outstanding.ephemeralsOf(session).sort(), owned.sort())
    })
  })
  await t.notThrowsAsync(() => fc.assert(agrees))
})

test('WIRE-85: sessions that end together read each proposed change once', (t) => {
  const outstanding = new OutstandingChanges(new DataTree())
  let reads = 0
  for (let session = 1n; session <= 100n; session++) {
    outstanding.record({
      ...successor(outstanding.expected('/')!, session),
      get ephemeralOwner() {
        reads++
        return 0n
      },
      path: `/${session}`,
    })
    outstanding.ephemeralsOf(session)
  }
  t.is(reads, 100)
})

test('WIRE-85: the search for due znodes ends when it has enough', (t) => {
  const writer = new Writer()
  writer.write({ ...create('/a', CreateMode.container), op: 'createContainer' })
  for (const one of ['/b', '/c'])
    writer.write({ ...create(one, CreateMode.persistentWithTTL), op: 'createTTL', ttl: 1n })
  t.deepEqual(reapable(writer.tree, 10, { maxNeverUsedIntervalMs: 1 }, 2), ['/a', '/b'])
})
