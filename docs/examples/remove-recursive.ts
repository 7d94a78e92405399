/** A new write: ClickHouse Keeper's `removeRecursive` deletes a subtree in one transaction. */
import { childrenOf } from 'zoospec/spec/tree/stat'
import type { Tree } from 'zoospec/spec/tree/tree-types'
import { ErrorCode } from 'zoospec/spec/vocabulary/index'
import { defineVariant, newRequest } from 'zoospec/variant'

/** A znode and its descendants, children first. */
export const subtree = (tree: Tree, path: string): string[] => [
  ...childrenOf(tree, path).flatMap((name) => subtree(tree, `${path === '/' ? '' : path}/${name}`)),
  path,
]

export const removeRecursive = newRequest({
  kind: 'write',
  samples: [{ path: '/a' }],
  // The spec's own `delete` checks each permission, and fires the watches.
  evaluate(tree, { path }, { runAll }) {
    const deletes = subtree(tree, path).map((each) => ({ op: 'delete' as const, path: each, version: -1 }))
    return runAll(tree, deletes)
  },
})

export const variant = defineVariant({
  id: 'remove-recursive',
  title: 'removeRecursive deletes a znode with all its descendants',
  forbidden: [],
  bounds: { model: 'service', sessions: 2, requests: 3 },
  machines: {},
  requests: { removeRecursive },
  stepInvariants: [
    {
      model: 'tree',
      rule: 'REMOVE-1',
      name: 'removeRecursive deletes the subtree, and nothing else',
      broken({ before, request, reply, after }) {
        if (request?.op !== 'removeRecursive' || reply?.err !== ErrorCode.Ok) return null
        const isInside = (path: string) => `${path}/`.startsWith(`${request.path}/`)
        const wrong = [...before.keys()].find((path) => after.has(path) === isInside(path))
        return wrong === undefined ? null : `${wrong} is ${after.has(wrong) ? 'left' : 'gone'}`
      },
    },
  ],
})
