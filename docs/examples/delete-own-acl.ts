/** A znode's own ACL protects it from deletion. `zoospec conform --variant` tests a server that implements this. */
import { permits } from 'zoospec/spec/acl/acl-model'
import { type Check, mayDelete } from 'zoospec/spec/tree/checks'
import type { treeMachine } from 'zoospec/spec/tree/tree-machine'
import { Perms } from 'zoospec/spec/vocabulary/index'
import { defineVariant, provide } from 'zoospec/variant'

const znodePermits: Check = ({ tree, request, by, settings }) => {
  const znode = request.op === 'delete' && tree.get(request.path)
  // A missing znode fails the next check, with NoNode.
  return !znode || permits(znode.acl, Perms.DELETE, by.identities, settings)
}

export const variant = defineVariant({
  id: 'delete-own-acl',
  title: 'delete needs DELETE on the parent and on the znode',
  forbidden: [],
  bounds: {},
  replaces: ['TREE-50'],
  machines: {
    tree: provide<typeof treeMachine>({
      guards: { mayDelete: ({ event: { asked } }) => mayDelete(asked) && znodePermits(asked) },
    }),
  },
})
