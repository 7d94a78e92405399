/** Mistakes with owners and lifetimes of znodes: ephemerals, containers, TTL nodes. */
import type { Mutant } from '../mutant.js'

export const ownerMutants: readonly Mutant[] = [
  {
    id: 'ephemeral-gets-children',
    file: 'src/core/tree/operations.ts',
    find: 'if (this.isEphemeral(parent))',
    replace: 'if (false)',
    rules: ['TREE-39'],
  },
  {
    id: 'ephemeral-sequential-persists',
    file: 'src/core/tree/create-modes.ts',
    find: 'flags === CreateMode.ephemeral || flags === CreateMode.ephemeralSequential',
    replace: 'flags === CreateMode.ephemeral',
    rules: ['TREE-43'],
  },
  {
    id: 'ephemeral-left-behind',
    file: 'src/core/tree/operations.ts',
    find: 'const paths = this.outstanding.ephemeralsOf(session);',
    replace: 'const paths = [];',
    rules: ['SESSION-33', 'SERVICE-59'],
  },
  {
    id: 'ephemerals-under-way-left-behind',
    file: 'src/core/tree/outstanding.ts',
    find: '[...applied, ...proposed]',
    replace: '[...applied]',
    rules: ['SESSION-33', 'SERVICE-59'],
  },
  {
    id: 'deleted-ephemeral-still-owned',
    file: 'src/core/tree/node-lifecycle.ts',
    find: 'if (paths?.delete(path) && paths.size === 0)',
    replace: 'if (paths?.size === 0)',
    rules: ['SERVICE-59'],
  },
  {
    id: 'container-that-had-no-child-reaped',
    file: 'src/core/tree/reap.ts',
    find: 'const never = node.creations === 0;',
    replace: 'const never = false;',
    rules: ['TREE-86', 'SERVICE-60'],
  },
  {
    id: 'ttl-node-reaped-early',
    file: 'src/core/tree/reap.ts',
    find: 'now - node.mtime > ttl',
    replace: 'now - node.mtime >= 0',
    rules: ['TREE-87', 'SERVICE-60'],
  },
  {
    id: 'reaped-with-children',
    file: 'src/core/tree/operations.ts',
    find: 'const node = this.existing(path);\n        if (node.childCount > 0)\n            refuse(ErrorCode.NotEmpty);\n        if (this.isEphemeral(node))',
    replace: 'const node = this.existing(path);\n        if (this.isEphemeral(node))',
    rules: ['SERVICE-61'],
    tests: ['dist/test/core/tree/data-tree.test.js'],
  },
  {
    id: 'ttl-beyond-its-bits',
    file: 'src/core/tree/ephemeral-owner.ts',
    find: 'ttl > 0n && ttl <= maxTtl',
    replace: 'ttl > 0n',
    rules: ['TREE-32'],
  },
  {
    id: 'ephemerals-of-everybody',
    file: 'src/core/tree/evaluate-read.ts',
    find: '[...tree.ephemeralsOf(session)]',
    replace: '[...tree.entries()].filter(([, node]) => tree.shownOwner(node) !== 0n).map(([path]) => path)',
    rules: ['TREE-77'],
  },
]
