/** A new request with a new type of transaction, as `create2` was in 3.5.0 (ZOOKEEPER-1297): a creation that returns the Stat. */
import { CreateMode, openAcl } from 'zoospec/spec/vocabulary/index'
import { defineVariant, newRequest } from 'zoospec/variant'

export const createWithStat = newRequest({
  kind: 'write',
  samples: [{ path: '/a/x' }],
  evaluate: (tree, { path }, { run }) =>
    run(tree, { op: 'create2', path, data: null, acl: openAcl, flags: CreateMode.persistent }),
})

export const variant = defineVariant({
  id: 'create-with-stat',
  title: 'createWithStat creates a znode and returns its Stat',
  forbidden: [],
  bounds: { model: 'service', requests: 1 },
  machines: {},
  requests: { createWithStat },
})
