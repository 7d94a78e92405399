/** The model `recovery`: which replays of a transaction yield the committed tree. */
// runner: computes, large
import test from 'ava'
import type { RecoveryContext, RecoveryEvent } from '../../../spec/files/recovery-machine.js'
import type { RecoveryStep } from '../../../spec/files/recovery-world.js'
import {
  lacksAcl,
  replayCreate,
  replayDelete,
  replaySetAcl,
  replaySetData,
  update,
} from '../../../spec/files/replay-model.js'
import { named } from '../../../spec/notation/named.js'
import { parentOf } from '../../../spec/tree/paths.js'
import { bring, chain, patch, provide } from '../../../spec/variants/index.js'
import { variant as zookeeper4689 } from '../../../spec/variants/zookeeper-4689.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { recovery, unpackWorld } from '../../../src/check/models/recovery-model.js'
import { boundsOf, spaceOf } from '../verdicts/compared-models.js'
import { variantOf } from './explore-model.js'

const { does } = named<RecoveryContext, RecoveryEvent>()

async function explore(actions?: object, bounds = {}): Promise<string> {
  const request = { model: 'recovery', bounds: boundsOf('recovery', { writes: 2, znodes: 1, ...bounds }) }
  const variant = actions && variantOf('recovery', provide({ actions } as never))
  const { verdict, violations } = await exploreSpace(spaceOf('recovery', request.bounds, variant), {
    request,
  })
  return violations[0]?.violation.found ?? verdict
}

test.serial(
  'FILES-46: the replay of FILES-24 repairs every snapshot, also one from within a multi',
  async (t) => {
    t.is(await explore(undefined, { znodes: 2, multis: true }), 'holds')
  },
)

const nothing = does(() => ({}))
const mistakes: readonly (readonly [title: string, found: RegExp, actions: object])[] = [
  ['skips creations', /^children of \//, { replayCreate: nothing }],
  ["doesn't count creations", /^creations of \//, { countCreation: nothing }],
  [
    'forgets owners',
    /^ephemeralOwner of \/a/,
    { replayCreate: does<'CREATE'>((state, event) => replayCreate(state, { ...event, ephemeralOwner: 0n })) },
  ],
  // The first fix of ZOOKEEPER-3125 did so.
  [
    'lowers a pzxid',
    /^pzxid of \//,
    {
      replayDelete: does<'DELETE'>((state, event) =>
        update(replayDelete(state, event), parentOf(event.path)!, { pzxid: event.zxid }),
      ),
    },
  ],
  ['skips setData', /^data of \/a/, { replaySetData: nothing }],
  [
    'increments a version again',
    /^version of \/a/,
    {
      replaySetData: does<'SET_DATA'>((state, event) =>
        replaySetData(state, { ...event, version: (state.tree.get(event.path)?.version ?? 0) + 1 }),
      ),
    },
  ],
  [
    'skips a setACL whose version the znode has',
    /^acl of \/a: missing/,
    {
      replaySetAcl: does<'SET_ACL'>((state, event) =>
        state.tree.get(event.path)?.aversion === event.aversion ? {} : replaySetAcl(state, event),
      ),
    },
  ],
  ['skips new sessions', /^sessions: \[\]/, { replayCreateSession: nothing }],
  ['keeps closed sessions', /^sessions: \[1\]/, { replayCloseSession: nothing }],
]

for (const [title, found, actions] of mistakes)
  test.serial(`FILES-46 is violated by a replay that ${title}`, async (t) => {
    t.regex(await explore(actions), found)
  })

test.serial("FILES-46: skipping a setData by the znode's mzxid is safe only without multis", async (t) => {
  const actions = {
    replaySetData: does<'SET_DATA'>((state, event) =>
      (state.tree.get(event.path)?.mzxid ?? 0n) >= event.zxid ? {} : replaySetData(state, event),
    ),
  }
  t.is(await explore(actions), 'holds')
  t.regex(await explore(actions, { multis: true }), /^version of \/a/)
})

test('FILES-43: a znode lacks an ACL that the snapshot lists under an earlier number', (t) => {
  const model = recovery()
  const steps: RecoveryStep[] = [
    { kind: 'snapshot' },
    { kind: 'create', path: '/a', isReadOnly: true },
    { kind: 'saveSessions' },
    { kind: 'saveAcls' },
    { kind: 'setACL', path: '/a' },
    { kind: 'setACL', path: '/a' },
    { kind: 'visit', path: '/' },
    { kind: 'visit', path: '/a' },
  ]
  const { context } = unpackWorld(steps.reduce((state, step) => model.next(state, step), model.initial()[0]!))
  t.is(context.aclTable?.length, 2)
  t.deepEqual(context.aclNumbers, { '/': 0, '/a': 2 })
  t.true(lacksAcl(context.tree.get('/a')))
})

test.serial(
  "ACL-25: zookeeper-4689 holds if the replay reserves the numbers of the snapshot's znodes",
  async (t) => {
    const reserve = does(({ aclTable = [], aclNumbers = {} }) => {
      const length = Math.max(aclTable.length, Math.max(...Object.values(aclNumbers)) + 1)
      return { aclTable: Array.from({ length }, (_, number) => aclTable[number] ?? null) }
    })
    const fixed = chain(
      zookeeper4689.machines!.recovery!,
      bring({ actions: { reserve } }),
      patch({ states: { saved: { on: { CRASH: { actions: ['loadAcls', 'reserve'] } } } } }),
    )
    const request = { model: 'recovery', bounds: boundsOf('recovery', {}) }
    const { verdict } = await exploreSpace(
      spaceOf('recovery', request.bounds, variantOf('recovery', fixed)),
      {
        request,
      },
    )
    t.is(verdict, 'holds')
  },
)

test.serial('a replay that changes the tree in place fails', async (t) => {
  const inPlace = does<'DELETE'>((state, event) => {
    const tree = state.tree as Map<string, unknown>
    tree.delete(event.path)
    return replayDelete(state, event)
  })
  t.regex(await explore({ replayDelete: inPlace }), /read-only/)
})
