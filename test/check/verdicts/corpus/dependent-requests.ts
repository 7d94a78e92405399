/** Changes that show only after an earlier request: in a session's or a znode's lifetime, within a multi, or below another ACL. */
import { named } from '../../../../spec/notation/named.js'
import type { ServiceEvent } from '../../../../spec/service/service-events.js'
import type { Service } from '../../../../spec/service/service-state.js'
import { type Check, mayCreate, versionMatches } from '../../../../spec/tree/checks.js'
import { containerOwner } from '../../../../spec/tree/owners.js'
import type { treeMachine } from '../../../../spec/tree/tree-machine.js'
import { reapable } from '../../../../spec/tree/tree-model.js'
import type { Znode } from '../../../../spec/tree/tree-types.js'
import { changed } from '../../../../spec/tree/znode-map.js'
import { newRequest, patch, provide } from '../../../../spec/variants/index.js'
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import type { Case } from './case.js'

const inService = {
  model: 'service',
  bounds: { sessions: 1, requests: 1 },
  machines: {},
  isLong: true,
} as const

/** The service decides a reaping as if the znode had other fields. */
function reapingWith(fields: (znode: Znode) => Partial<Znode>) {
  const isReapable = named<Service, ServiceEvent>().when<'reap'>(({ tree, settings }, { path, now }) => {
    const znode = tree.get(path)
    return (
      znode !== undefined &&
      reapable(changed(tree, [path, { ...znode, ...fields(znode) }]), now, settings).includes(path)
    )
  })
  return { service: provide({ guards: { isReapable } }) }
}

/** Replaces a check of the tree. In a multi, `counted` is the tree before the first part. */
const checkingWith = (name: 'versionMatches' | 'mayCreate', check: Check) => ({
  tree: provide<typeof treeMachine>({
    guards: {
      [name]: ({ context }: { context: { asked?: Parameters<Check>[0] | null } }) => check(context.asked!),
    },
  }),
})

/** Lists the children of a znode's children. @param checksEach whether it leaves out those of an unreadable child */
const grandchildren = (checksEach: boolean) =>
  newRequest({
    kind: 'read',
    samples: [{ path: '/a' }],
    evaluate(tree, { path }, { run }) {
      const errorAt = (at: string) => run(tree, { op: 'getChildren', path: at, watch: false }).err
      const paths = [...tree.keys()].filter((each) => {
        const [, parent, grandparent] = /^((.+)\/[^/]+)\/[^/]+$/.exec(each) ?? []
        return grandparent === path && (!checksEach || errorAt(parent!) === ErrorCode.Ok)
      })
      return { err: errorAt(path), result: { paths } }
    },
  })

const fromCreation = reapingWith(({ ctime, ephemeralOwner }) =>
  ephemeralOwner === containerOwner ? {} : { mtime: ctime },
)
const staleVersions = checkingWith(
  'versionMatches',
  (asked) => versionMatches(asked) || versionMatches({ ...asked, tree: asked.counted ?? asked.tree }),
)
const withoutPassword = {
  session: patch({ states: { detached: { on: { RENEW: { '#1': { guard: null } } } } } }),
}

export const dependentRequests: readonly Case[] = [
  {
    ...inService,
    change: 'a session without a connection asks for no password',
    why: 'anybody can take it over after a lost connection',
    machines: withoutPassword,
    verdict: 'violated',
    rule: 'SESSION-41',
  },
  {
    model: 'session',
    bounds: { sessions: 1 },
    change: 'a session without a connection asks for no password, on purpose',
    why: 'it replaces the rule of passwords',
    machines: withoutPassword,
    replaces: ['SESSION-41'],
    verdict: 'holds',
    isLong: true,
  },
  {
    ...inService,
    change: 'a write does not renew a TTL node',
    why: 'a znode that is in use disappears',
    machines: fromCreation,
    verdict: 'violated',
    rule: 'TREE-87',
  },
  {
    ...inService,
    change: 'a TTL is a fixed lifetime, on purpose',
    why: 'it replaces the rule of TTL nodes',
    machines: fromCreation,
    replaces: ['TREE-87'],
    verdict: 'holds',
  },
  {
    ...inService,
    change: 'a part of a multi may name the version before the multi',
    why: 'two parts then succeed with the same version',
    machines: staleVersions,
    verdict: 'violated',
  },
  {
    ...inService,
    change: 'some multis need no CREATE, on purpose',
    why: 'it replaces that permission, and the failure of a multi',
    machines: checkingWith('mayCreate', (asked) => mayCreate(asked) || asked.counted?.has('/a/b') === false),
    replaces: ['TREE-36', 'TREE-81'],
    verdict: 'holds',
  },
  {
    ...inService,
    change: 'a read of grandchildren checks each child',
    why: 'getChildren shows the same names',
    requests: { grandchildren: grandchildren(true) },
    verdict: 'holds',
  },
  {
    ...inService,
    change: 'a read of grandchildren checks only its own znode',
    why: 'it names the children of an unreadable child',
    requests: { grandchildren: grandchildren(false) },
    verdict: 'violated',
    rule: 'TREE-72',
  },
]
