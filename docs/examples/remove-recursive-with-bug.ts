/** `removeRecursive` with a mistake: only the root of the subtree needs a permission. */
import { ErrorCode } from 'zoospec/spec/vocabulary/index'
import { deleted } from 'zoospec/spec/tree/writes'
import { defineVariant, newRequest } from 'zoospec/variant'
import { removeRecursive, subtree, variant as right } from './remove-recursive.js'

export const variant = defineVariant({
  ...right,
  id: 'remove-recursive-with-bug',
  title: 'removeRecursive checks only the permission to delete its root',
  forbidden: ['TREE-47'],
  requests: {
    removeRecursive: newRequest({
      ...removeRecursive,
      evaluate(tree, { path }, { run, at }) {
        const root = run(tree, { op: 'delete', path, version: -1 })
        if (root.err !== ErrorCode.NotEmpty) return root
        return subtree(tree, path).reduce(
          (done, each) => {
            const gone = deleted(done.tree, each, at)
            return { tree: gone.tree, changes: [...done.changes, ...gone.changes] }
          },
          { tree, changes: root.changes },
        )
      },
    }),
  },
})
