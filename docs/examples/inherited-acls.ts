/** A changed request: a znode that is created with an empty ACL inherits its parent's. The spec refuses it (TREE-34). */
import { named } from 'zoospec/spec/notation/named'
import type { Case } from 'zoospec/spec/tree/checks'
import { parentOf } from 'zoospec/spec/tree/paths'
import type { TreeContext, TreeEvent } from 'zoospec/spec/tree/tree-machine'
import type { Acl } from 'zoospec/spec/vocabulary/index'
import { bring, chain, defineVariant, patch } from 'zoospec/variant'

const { does } = named<TreeContext, TreeEvent>()

/** The machine checks and applies the request that it stores. Its first transition is for creations. */
export function inheriting(inherit: (ofParent: readonly Acl[]) => readonly Acl[]) {
  const rewrite = ({ request, tree }: Case) => {
    if (!('flags' in request) || request.acl?.length !== 0) return request
    const parent = tree.get(String(parentOf(request.path)))
    return { ...request, ...(parent && { acl: inherit(parent.acl) }) }
  }
  const keepCreation = does((_, { asked }) => ({ asked: { ...asked, request: rewrite(asked) } }))
  const on = { REQUEST: { '#1': { actions: 'keepCreation' } } }
  return chain(bring({ actions: { keepCreation } }), patch({ states: { asked: { on } } }))
}

const anyoneCreates = { perms: 4, id: { scheme: 'world', id: 'anyone' } }
const ownerDoesAll = { perms: 31, id: { scheme: 'sasl', id: 'owner' } }

export const variant = defineVariant({
  id: 'inherited-acls',
  title: "a znode without an ACL inherits its parent's",
  forbidden: [],
  bounds: { model: 'service', sessions: 2, requests: 3 },
  replaces: ['TREE-34'],
  machines: { tree: inheriting((acl) => acl) },
  samples: { acls: [[], [anyoneCreates, ownerDoesAll]] },
  stepInvariants: [
    {
      model: 'tree',
      rule: 'INHERIT-1',
      name: "a znode without an ACL gets its parent's",
      broken({ request, reply, after }) {
        const path = reply?.result?.path
        if (path === undefined || JSON.stringify(request?.['acl']) !== '[]') return null
        const [own, parents] = [path, parentOf(path)!].map((each) => JSON.stringify(after.get(each)!.acl))
        return own === parents ? null : `${path} has another ACL than its parent`
      },
    },
  ],
})
