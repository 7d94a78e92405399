/** Changes of requests and transactions whose safe rollout is known, for the tests of the model `replicas`. */
import { guards as aclGuards } from '../../../spec/acl/acl-machine.js'
import type { RecoveryContext, RecoveryEvent } from '../../../spec/files/recovery-machine.js'
import { replayCreate, replaySetAcl, replaySetData, update } from '../../../spec/files/replay-model.js'
import { named } from '../../../spec/notation/named.js'
import { changed } from '../../../spec/tree/znode-map.js'
import {
  bring,
  chain,
  logAs,
  newRequest,
  patch,
  provide,
  type Variant,
} from '../../../spec/variants/index.js'
import { variant as stalePzxid } from '../../../spec/variants/zookeeper-3125.js'
import { ErrorCode, openAcl } from '../../../spec/vocabulary/index.js'

const { does, when } = named<RecoveryContext, RecoveryEvent>()

const change = (parts: Partial<Variant>): Variant => ({
  id: 'change',
  title: 'a change',
  forbidden: [],
  bounds: {},
  machines: {},
  ...parts,
})
const ofReplay = (recovery: Variant['machines'][string], more: Partial<Variant> = {}) =>
  change({ machines: { recovery }, replaces: ['FILES-46'], ...more })

const clear = newRequest({
  kind: 'write',
  samples: [{ path: '/a' }],
  evaluate: (tree, { path }, { run }) => run(tree, { op: 'setData', path, data: null, version: -1 }),
})
const plainClear = { clear: { ...clear, transaction: 'existing' } } as const
const keep = newRequest({
  kind: 'write',
  samples: [{}],
  evaluate: (tree) =>
    tree.has('/a/d')
      ? { tree: changed(tree, ['/a/d', { ...tree.get('/a/d')!, ephemeralOwner: 0n }]) }
      : { err: ErrorCode.NoNode },
})

const typed = { transactions: { setData2: ({ op }: { op: string }) => op === 'setData' } }
const knowsType = change({ transactions: { setData2: false } })

/** A version that a new field carries. Old servers drop the field when they log it. */
const writesField = logAs((each) =>
  each.type === 'SET_DATA' ? { ...each, version: 0, wide: each.version } : each,
)
const readsField = provide({
  actions: {
    replaySetData: does<'SET_DATA'>((context, event) =>
      replaySetData(context, { ...event, version: 'wide' in event ? Number(event.wide) : event.version }),
    ),
  },
})
const afterReader = (more: Partial<Variant>) =>
  ofReplay(chain(writesField, readsField), { from: ofReplay(readsField, more) })

const canDelete = when<'DELETE'>(({ tree }, event) => tree.has(event.path) || 'isRepeatable' in event)

export const changes = {
  spec: change({}),
  newType: change(typed),
  knowsType,
  secondRelease: change({ ...typed, from: knowsType }),
  skippedType: change({ ...typed, from: change({ unknown: { transaction: 'skip' } }) }),
  typeInMulti: change({ transactions: { check2: ({ op, version }) => op === 'check' && version === 1 } }),
  misspeltType: change({ transactions: { setData2: ({ op }) => op === 'setdata' } }),
  newWrite: change({ requests: { clear } }),
  plainWrite: change({ requests: plainClear }),
  refusedWrite: change({ requests: plainClear, from: change({ unknown: { forwarded: 'refuse' } }) }),
  ignoredWrite: change({
    requests: plainClear,
    from: change({ unknown: { forwarded: 'refuse', request: 'ignore' } }),
  }),
  removedWrite: change({ from: change({ requests: { clear } }) }),
  newOwner: change({ requests: { keep } }),
  plainOwner: change({ requests: { keep: { ...keep, transaction: 'existing' } } }),
  plainReset: change({
    requests: {
      reset: newRequest({
        kind: 'write',
        transaction: 'existing',
        samples: [{}],
        evaluate(tree, _, { run }) {
          const cleared = run(tree, { op: 'setData', path: '/a', data: null, version: -1 })
          const opened = run(cleared.tree, { op: 'setACL', path: '/a', acl: openAcl, version: -1 })
          return { ...opened, changes: cleared.changes }
        },
      }),
    },
  }),
  failsHalfway: change({
    requests: {
      clear: newRequest({
        ...clear,
        evaluate: (...args) => ({ ...clear.evaluate!(...args), err: ErrorCode.BadVersion }),
      }),
    },
  }),
  aclSetsMzxid: ofReplay(
    provide({
      actions: {
        replaySetAcl: does<'SET_ACL'>((context, event) =>
          update(replaySetAcl(context, event), event.path, { mzxid: event.zxid }),
        ),
      },
    }),
  ),
  /** Only the requests that prepare a scene create such znodes. */
  quotasLackAcl: ofReplay(
    provide({
      actions: {
        replayCreate: does<'CREATE'>((context, event) =>
          replayCreate(context, event.path.startsWith('/zookeeper/') ? { ...event, acl: [] } : event),
        ),
      },
    }),
  ),
  typedQuotas: change({ transactions: { quota: ({ path }) => String(path).endsWith('zookeeper_limits') } }),
  countsVersions: ofReplay(
    provide({
      actions: {
        replaySetData: does<'SET_DATA'>((context, event) =>
          replaySetData(context, { ...event, version: (context.tree.get(event.path)?.version ?? 0) + 1 }),
        ),
      },
    }),
  ),
  notesSize: ofReplay(
    provide({
      actions: {
        replaySetData: does<'SET_DATA'>((context, event) => {
          const noted = { data: event.data, size: event.data?.length ?? 0 }
          return update(replaySetData(context, event), event.path, noted)
        }),
      },
    }),
  ),
  /** Old servers leave a stale pzxid after a fuzzy snapshot, and new ones don't. */
  repairsPzxid: change({ from: stalePzxid }),
  /** The same repair, by a version that can't replay an old server's deletion of a znode that is gone. */
  repairsAndRefuses: change({
    from: { ...stalePzxid, keeps: [] },
    machines: {
      recovery: chain(
        logAs((each) => (each.type === 'DELETE' ? { ...each, isRepeatable: true } : each)),
        bring({ guards: { canDelete } }),
        patch({ states: { replaying: { on: { DELETE: { guard: 'canDelete' } } } } }),
      ),
    },
  }),
  keptField: afterReader({ keeps: ['wide'] }),
  droppedField: afterReader({ keeps: [] }),
  undeclaredField: afterReader({}),
  /** New servers accept an empty ACL, which permits nothing. For old ones it permits everything. */
  emptyAclLocks: change({
    samples: { acls: [[]] },
    machines: { acl: provide({ guards: { listHasNoEntry: () => false, listIsEmpty: () => false } }) },
  }),
  /** New servers call every user `super`, and ignore that identity. Old leaders obey it. */
  markedUsers: change({
    machines: {
      acl: provide({ guards: { digestIsSuper: aclGuards.schemeIsDigest, clientIsSuper: () => false } }),
    },
  }),
} satisfies Record<string, Variant>
