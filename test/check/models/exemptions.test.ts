/** Each excuse of a built-in goal: a mistake inside its condition is still caught, and a run that uses it says so. */
// runner: computes, large
import test from 'ava'
import * as follower from '../../../spec/broadcast/follower-actions.js'
import * as leader from '../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { makeZxid } from '../../../spec/broadcast/zxid.js'
import { beginRound, tellAll, updateEpoch } from '../../../spec/election/election-actions.js'
import type { ElectionContext, ElectionEvent } from '../../../spec/election/election-types.js'
import { newWorld, type World } from '../../../spec/ensemble/ensemble-world.js'
import { livenessOf } from '../../../spec/ensemble/liveness.js'
import { named } from '../../../spec/notation/named.js'
import { patch, provide } from '../../../spec/variants/index.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { walk } from '../../../src/check/io/walk-space.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { summaryJson, summaryRows } from '../../../src/check/report/format-result.js'
import { findModel } from '../../../src/check/models/built-in-models.js'
import { temporaryFolder } from '../../support/folders.js'
import { variantOf } from './explore-model.js'

type Bounds = Readonly<Record<string, number | boolean>>

const follows = named<follower.FollowerContext, follower.FollowerEvent>()
const leads = named<LeaderContext, LeaderEvent>()
const elects = named<ElectionContext, ElectionEvent>()

function spaceOf(model: string, bounds: Bounds, variant?: Variant) {
  const builtIn = findModel(model)!
  return builtIn.make({ ...defaultsOf(builtIn), ...bounds }, variant)
}

const explore = (model: string, bounds: Bounds, variant?: Variant) =>
  exploreSpace(spaceOf(model, bounds, variant), { request: requestOf(model) })

/** The violated rule, and the excuse of the state that violates it. */
async function findViolation(model: string, bounds: Bounds, variant?: Variant): Promise<string> {
  const space = spaceOf(model, bounds, variant)
  const { verdict, violations } = await exploreSpace(space, { request: requestOf(model) })
  if (verdict !== 'violated') return verdict
  const { steps, violation } = violations[0]!
  const { plain } = space
  const end = steps.reduce((state, { action }) => plain.next(state, action), plain.initial()[0])
  return `${violation.rule}, ${plain.goal!.excuse!(end)}`
}

const refusesItsEpoch = variantOf(
  'follower',
  provide({ guards: { isAcceptedEpoch: follows.when(() => false) } }),
)
const forgetsCommits = variantOf(
  'follower',
  provide({
    actions: { commit: follows.does((context) => ({ ...context, pending: context.pending.slice(1) })) },
  }),
)

test('BROADCAST-85: a follower that never returns is found after the last election', async (t) => {
  const bounds = { servers: 3, epochs: 1, transactions: 0, crashes: 1 }
  t.is(await findViolation('ensemble', bounds, refusesItsEpoch), 'BROADCAST-85, last try')
})

test('ELECTION-87: a server that joins no settled leader is found in the last round', async (t) => {
  const never = elects.when(() => false)
  const joinsNobody = variantOf(
    'election',
    provide({ guards: { isDecidedOutside: never, isDecidedInRound: never } }),
  )
  t.is(await findViolation('election', { servers: 1, observers: 1 }, joinsNobody), 'ELECTION-87, last try')
})

/** Server 3 leads again after a crash, and server 1 settles on its vote from before. Then server 2 hears two different votes. */
const toOldVote = [
  '2 starts',
  '3 starts',
  '2 takes .* 3',
  '2 has waited',
  '3 has heard',
  '2 takes .* 3',
  '3 takes .* 2',
  '3 is established',
  '3 crashes',
  '1 starts',
  '1 takes .* 3',
  '1 has waited',
  '3 starts',
  '2 takes .* 3',
  '3 takes .* 2',
  '3 takes .* 1',
  '1 takes .* 2',
  '1 takes .* 3',
  '2 loses touch',
  '2 takes .* 1',
  '3 takes .* 2',
  '2 takes .* 3',
]

function isStuckAfterOldVote(variant?: Variant): boolean {
  const { plain } = spaceOf('election', { rounds: 3, crashes: 1, lapses: 1, epochs: 1 }, variant)
  const end = toOldVote.reduce((state, text) => {
    const isNamed = (action: unknown) =>
      new RegExp(text).test(plain.tell(state, action, plain.next(state, action)).text)
    return plain.next(state, plain.actions(state).find(isNamed))
  }, plain.initial()[0])
  return typeof new ModelWalk(plain, end).wayToGoal(10_000) === 'number'
}

test('ELECTION-58: a restarted leader replaces old votes although no epoch is left, so a follower that keeps one is found', (t) => {
  const onlyOnce = elects.does<'ESTABLISHED'>((context, event) =>
    event.peerEpoch > 1 && context.vote!.leader !== context.server.sid ? {} : updateEpoch(context, event),
  )
  t.false(isStuckAfterOldVote())
  t.true(isStuckAfterOldVote(variantOf('election', provide({ actions: { updateEpoch: onlyOnce } }))))
})

test('BROADCAST-85: in the model composed, a hang in the last round is found', async (t) => {
  const losesBatch = variantOf(
    'follower',
    provide({
      actions: { logOldest: follows.does((context) => ({ ...follower.logOldest(context), toLog: [] })) },
    }),
  )
  t.is(await findViolation('composed', { rounds: 1, crashes: 0 }, losesBatch), 'BROADCAST-85, last try')
})

test('RECONFIGURATION-85: a change of members may need two rounds, and one that never commits is found', async (t) => {
  const bounds = { removed: 1, rounds: 2, transactions: 0 }
  t.is(await findViolation('composed', bounds), 'holds')
  const ackOwn = leads.does((context) => (context.ensemble.pending ? context : leader.ackOwn(context)))
  const stalls = variantOf('leader', provide({ actions: { ackOwn } }))
  t.is(await findViolation('composed', { ...bounds, crashes: 0 }, stalls), 'RECONFIGURATION-85, last try')
})

const growing = { servers: 1, joining: 2, leaving: 0, messages: false }

test('RECONFIGURATION-85: a leader that commits nothing after an override is found', async (t) => {
  const ackOwn = leads.does((context) => {
    const { overridden, participants } = context.ensemble
    return overridden !== undefined && participants.length > 1 ? context : leader.ackOwn(context)
  })
  const stalls = variantOf('leader', provide({ actions: { ackOwn } }))
  const bounds = { ...growing, joining: 1, overrides: 1, transactions: 1 }
  t.is(await findViolation('reconfiguration', bounds, stalls), 'RECONFIGURATION-85, last try')
})

test('RECONFIGURATION-85: a static follower that never serves is found, even with too few elections', async (t) => {
  const ackNewLeader = follows.does((context) =>
    context.ensemble.reconfigEnabled === false ? context : follower.ackNewLeader(context),
  )
  const hangs = variantOf('follower', provide({ actions: { ackNewLeader } }))
  const bounds = { ...growing, static: true, crashes: 0 }
  t.is(await findViolation('reconfiguration', bounds, hangs), 'RECONFIGURATION-85, last try')
})

test('MEMBERSHIP-33: a client that waits for its own znode is found in its last call', async (t) => {
  const waits = patch({
    states: { joining: { states: { looking: { on: { ZNODE: { '#1': { target: 'waiting' } } } } } } },
  })
  const found = await findViolation(
    'membership',
    { clients: 1, calls: 1, abandoned: 0 },
    variantOf('membership', waits),
  )
  t.is(found, 'MEMBERSHIP-33, last try')
})

const once = { servers: 2, epochs: 1, transactions: 1, crashes: 0 }

const appliesPending: Pick<Variant, 'goals'> = {
  goals: [
    {
      model: 'ensemble',
      rule: 'MINE-1',
      name: 'a follower applies a pending write',
      from: ({ locals }) => locals.some((each) => each.life === 'following' && each.peer.pending.length > 0),
      holds: ({ locals }) => locals.every(({ peer }) => peer.database.lastProcessed === makeZxid(1, 1)),
    },
  ],
}

test('a goal is not excused by a step that leaves its from', async (t) => {
  t.is(await findViolation('ensemble', once, { ...forgetsCommits, ...appliesPending }), 'MINE-1, last try')
})

async function walkFor(model: string, bounds: Bounds, walks: number, variant?: Variant) {
  const options = { request: requestOf(model), seed: 1, walks, depth: 200 }
  return (await walk(spaceOf(model, bounds, variant), options)).violations.map(
    ({ counterexample }) => counterexample.violation.rule,
  )
}

test('ELECTION-87: running out of rounds does not excuse a failover that elects the dead leader again', async (t) => {
  const keepingVote = elects.does<'START' | 'LOOK'>((context, event) => {
    const begun = { ...context, ...beginRound(context, event) }
    const voting = { ...begun, vote: context.vote ?? begun.vote }
    return { ...voting, ...tellAll(voting) }
  })
  const machines = { election: provide({ actions: { beginRound: keepingVote } }) }
  const variant = { id: 'loyal', title: 'a server keeps its vote', forbidden: [], bounds: {}, machines }
  const bounds = { rounds: 2, crashes: 1 }
  t.deepEqual(await walkFor('election', bounds, 100, variant), ['ELECTION-87'])
  t.deepEqual(await walkFor('election', bounds, 100), [])
})

test('BROADCAST-85: only a server that is cut off from a settled quorum need not join it', (t) => {
  const [ensemble, world] = [{ participants: [1, 2, 3], observers: [] }, newWorld([])]
  const serving = { leader: 1, isServing: true, isBehind: false, served: 0, acceptedEpoch: 1 }
  const looking = { ...serving, life: 'looking', leader: 0, isServing: false }
  const views = [{ ...serving, life: 'leading' }, { ...serving, life: 'following' }, looking] as never
  const holds = (joinsByElection: boolean, cut: World['cut']) =>
    livenessOf(ensemble as never, joinsByElection).holds({ ...world, cut }, views)
  t.deepEqual([holds(true, [[2, 3]]), holds(true, []), holds(false, [[2, 3]])], [true, false, false])
})

test('each excuse is named if a state needs it, and only then', async (t) => {
  const waived = async (...run: Parameters<typeof explore>) => (await explore(...run)).covered.waived
  t.is(await waived('ensemble', { ...once, servers: 1 }), undefined)
  t.deepEqual(await waived('ensemble', { ...once, crashes: 1 }), ['no election'])
  t.deepEqual(await waived('election', { servers: 2, crashes: 1 }), ['no round'])
  t.deepEqual(await waived('composed', { rounds: 1, transactions: 0 }), ['no round'])
  t.deepEqual(await waived('reconfiguration', { ...growing, overrides: 1 }), ['no election', 'no override'])
  t.deepEqual(await waived('membership', { clients: 1, calls: 1 }), ['no call'])
  t.deepEqual(
    await waived('ensemble', once, {
      ...forgetsCommits,
      goals: [{ ...appliesPending.goals![0]!, from: () => false }],
    }),
    ['not asked'],
  )
})

test('the summary, the JSON, walks and a resumed run name the excuse', async (t) => {
  const bounds = { ...once, crashes: 1 }
  const request = requestOf('ensemble')
  const directory = temporaryFolder(t)
  const begun = await exploreSpace(spaceOf('ensemble', bounds), {
    request,
    maxDepth: 20,
    checkpoint: { directory },
  })
  t.like(begun, { verdict: 'unfinished', covered: { waived: undefined } })
  const result = await exploreSpace(spaceOf('ensemble', bounds), { request, resume: directory })
  t.deepEqual(
    summaryRows(request, result).filter(([name]) => name === 'waived'),
    [['waived', 'the goal is not required where no server leads, and the bounds allow no further election']],
  )
  t.like(JSON.parse(summaryJson(request, result)), { covered: { waived: ['no election'] } })
  const walked = await walk(spaceOf('ensemble', bounds), { request, seed: 1, walks: 20, depth: 100 })
  t.deepEqual(walked.covered.waived, ['no election'])
})
