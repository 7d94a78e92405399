/** A tree of many znodes says what a small one says: children are found by another way there. */
// runner: computes
import test from 'ava'
import { defaultSettings } from '../../../spec/tree/default-settings.js'
import { emptyTree, evaluate } from '../../../spec/tree/tree-model.js'
import type { Tree } from '../../../spec/tree/tree-types.js'
import type { Request } from '../../../spec/vocabulary/index.js'

const by = { sessionId: 1n, identities: [] }
const acl = [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]
const run = (tree: Tree, request: Request) =>
  evaluate(tree, request, by, { zxid: 1n, now: 0 }, defaultSettings)
const create = (path: string): Request => ({ op: 'create', path, data: null, acl, flags: 0 })

test('TREE-22, TREE-74: children and their number, before and after each change', (t) => {
  let tree = run(emptyTree(), create('/a')).tree
  const names = (of: Tree) => {
    const { result } = run(of, { op: 'getChildren2', path: '/a', watch: false })
    if (result?.op !== 'getChildren2') return t.fail()
    t.is(result.stat.numChildren, result.children.length)
    return result.children
  }
  const expected: string[] = []
  const versions: { readonly tree: Tree; readonly names: readonly string[] }[] = []
  for (let at = 0; at < 120; at++) {
    const name = `n${String(at).padStart(3, '0')}`
    tree = run(tree, create(`/a/${name}`)).tree
    tree = run(tree, create(`/a/${name}/below`)).tree
    expected.push(name)
    if (at % 3 === 0) {
      const gone = expected.shift()!
      tree = run(tree, { op: 'delete', path: `/a/${gone}/below`, version: -1 }).tree
      tree = run(tree, { op: 'delete', path: `/a/${gone}`, version: -1 }).tree
    }
    versions.push({ tree, names: [...expected] })
  }
  for (const version of versions) t.deepEqual(names(version.tree), version.names)
  t.is(run(tree, { op: 'delete', path: '/a', version: -1 }).err, -111)
})
