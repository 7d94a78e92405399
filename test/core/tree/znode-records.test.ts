/** The records of znodes behave like a map of objects, wherever their bytes move, and take little more memory than their content. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { type Acl, openAcl } from '../../../spec/vocabulary/index.js'
import { FrozenTree } from '../../../src/core/tree/frozen-tree.js'
import { parentOf } from '../../../src/core/tree/paths.js'
import { childNames } from '../../../src/core/tree/znode-table.js'
import { none } from '../../../src/core/tree/records/column.js'
import { HashIndex } from '../../../src/core/tree/records/hash-index.js'
import { ZnodeRecords } from '../../../src/core/tree/records/znode-records.js'
import type { Znode } from '../../../src/core/tree/znode.js'
import { runs } from '../../support/runs.js'

interface Plain {
  readonly data: string | null
  readonly acl: readonly Acl[]
}

const plain = ({ data, acl }: Znode): Plain => ({ data: data && Buffer.from(data).toString('hex'), acl })
const aclOf = (perms: number): readonly Acl[] => (perms === 0 ? openAcl : [{ ...openAcl[0]!, perms }])

function withRoot(): ZnodeRecords {
  const records = new ZnodeRecords(7)
  records.add('', null, openAcl)
  return records
}

function create(records: ZnodeRecords, path: string, data: Buffer | null, acl = openAcl): void {
  records.adopt(records.get(parentOf(path)!)!, records.add(path, data, acl))
}

const names = ['a', 'b', 'abcd', 'grüße', '日本', 'x'.repeat(200), 'y'.repeat(9000), 'z'.repeat(40_000)]
const step = fc.record({
  action: fc.constantFrom('create', 'create', 'delete', 'setData', 'setData', 'setAcl'),
  place: fc.nat(),
  name: fc.constantFrom(...names),
  length: fc.constantFrom(null, 0, 1, 100, 191, 192, 1000, 1024, 1025),
  perms: fc.nat(3),
})

test('SERVICE-72: records equal a map after any changes, and a frozen tree stays as it was', async (t) => {
  const property = fc.property(fc.array(step, { minLength: 150, maxLength: 300 }), (steps) => {
    const records = withRoot()
    const model = new Map<string, Plain>([['', { data: null, acl: openAcl }]])
    const childrenOf = (path: string) => [...model.keys()].filter((each) => parentOf(each) === path)
    let frozen: { tree: FrozenTree; model: typeof model } | undefined
    steps.forEach(({ action, place, name, length, perms }, at) => {
      if (at === 75) frozen = { tree: new FrozenTree(records, 0n, undefined), model: new Map(model) }
      const path = [...model.keys()][place % model.size]!
      const node = records.get(path)!
      const bytes = length === null ? null : Buffer.alloc(length, at)
      const [data, acl] = [bytes && bytes.toString('hex'), aclOf(perms)]
      frozen?.tree.keep(node)
      if (action === 'create' && !model.has(`${path}/${name}`)) {
        create(records, `${path}/${name}`, bytes, acl)
        model.set(`${path}/${name}`, { data, acl })
      } else if (action === 'delete' && path !== '' && node.childCount === 0) {
        records.delete(path, node)
        model.delete(path)
        t.is(records.get(path), undefined)
      } else if (action === 'setData') {
        records.setData(node, bytes)
        model.set(path, { ...model.get(path)!, data })
      } else if (action === 'setAcl') {
        records.setAcl(node, acl)
        model.set(path, { ...model.get(path)!, acl })
      }
      records.heap.compact()
    })
    t.is(records.size, model.size)
    for (const [path, expected] of model) {
      const node = records.get(path)!
      const children = childrenOf(path).map((child) => child.slice(path.length + 1))
      t.deepEqual(
        [plain(node), childNames(records, node), node.childCount],
        [expected, children, children.length],
      )
    }
    const seen = new Map<string, Plain>()
    for (let node = frozen!.tree.next(); node !== undefined; node = frozen!.tree.next()) {
      t.true(node.path === '' || seen.has(parentOf(node.path)!))
      seen.set(node.path, plain(node))
    }
    t.deepEqual([...seen].sort(), [...frozen!.model].sort())
  })
  await fc.assert(property, { numRuns: runs(50) })
})

test('the memory of deleted and changed znodes is given back', (t) => {
  const records = withRoot()
  for (let at = 0; at < 10_000; at++) create(records, `/${at}`, Buffer.alloc(900, at))
  t.true(records.heap.bytes > 9_000_000)
  for (let at = 0; at < 10_000; at++) {
    const node = records.get(`/${at}`)!
    if (at % 10 === 1) records.setData(node, null)
    else if (at % 10 !== 0) records.delete(`/${at}`, node)
    records.heap.compact()
  }
  t.true(records.heap.bytes < 2_400_000, `${records.heap.bytes} bytes`)
  for (let at = 0; at < 10_000; at += 10) t.deepEqual(records.get(`/${at}`)!.data, Buffer.alloc(900, at))
})

test('the children of a deleted znode don’t belong to the next one with its id', (t) => {
  const records = withRoot()
  for (const path of ['/a', '/a/left']) create(records, path, null)
  records.delete('/a', records.get('/a')!)
  for (const path of ['/b', '/b/own']) create(records, path, null)
  records.delete('/a/left', records.get('/a/left')!)
  t.deepEqual([childNames(records, records.get('/b')!), records.get('/b')!.childCount], [['own'], 1])
})

test('the index finds every id among equal and neighbouring hashes, after any deletions', async (t) => {
  const hashes = fc.array(fc.integer({ min: -3, max: 3 }), { maxLength: 40, size: 'max' })
  const property = fc.property(hashes, fc.array(fc.nat(39), { size: 'medium' }), (added, deleted) => {
    const index = new HashIndex()
    added.forEach((hash, id) => index.add(hash, id))
    for (const id of new Set(deleted)) if (id < added.length) index.delete(added[id]!, id)
    return added.every(
      (hash, id) => index.find(hash, (each) => each === id) === (deleted.includes(id) ? none : id),
    )
  })
  await t.notThrowsAsync(() => fc.assert(property, { numRuns: runs(1000) }))
})
