/** The model `election`: a walk by its own functions, and the texts of its steps. */
// runner: computes, large
import test from 'ava'
import * as fc from 'fast-check'
import { patch } from '../../../spec/variants/patch.js'
import { defineVariant } from '../../../spec/variants/variant.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import type { ElectionLocal } from '../../../spec/election/process-state.js'
import type { BoundedElectionWorld } from '../../../src/check/models/bounded-election.js'
import { majority } from '../../../spec/quorum/quorum.js'
import type { ElectionEvent } from '../../../spec/election/election-types.js'
import type { ToldMessage } from '../../../src/check/model/model.js'
import { electionModel } from '../../../src/check/models/election-model.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'

const fresh = { zxid: 0, peerEpoch: 0 }
const model = electionModel({
  ensemble: { quorums: [majority([1, 2, 3])], observers: [4] },
  histories: [fresh, { zxid: 1, peerEpoch: 0 }, fresh, fresh],
  rounds: 3,
  crashes: 2,
  lapses: 2,
  epochs: 1,
  capacity: 2,
  repeats: true,
})

test('ELECTION-80 to ELECTION-86: hold along random walks with crashes, an observer and repeated notifications', async (t) => {
  const told = new Set<string>()
  let settled = 0
  await fc.assert(
    fc.property(fc.array(fc.nat(1000), { minLength: 20, maxLength: 120 }), (choices) => {
      let { locals, world }: { locals: readonly ElectionLocal[]; world: BoundedElectionWorld } =
        model.initial()
      const take = (process: number, event: ElectionEvent) => {
        const before = locals[process]!
        const step = model.step(process, before, event)
        if (step === null) return
        locals = locals.with(process, step.local)
        world = step.notes.reduce((now, note) => model.recordNote(now, process, note), world)
        const { text, messages = [] } = model.tell(process, before, event, step)
        if (text !== '') for (const { as } of messages) told.add(as satisfies ToldMessage['as'])
      }
      for (const choice of choices) {
        const views = locals.map((local, process) => model.view(process, local))
        if (views.some(({ value }) => value === 'leading')) settled++
        const own = locals.flatMap((local, process) =>
          model.events(process, local).map((event) => () => take(process, event)),
        )
        const whole = model.worldSteps(world, views).map(({ world: next, events }) => () => {
          world = next
          for (const { process, event } of events) take(process, event)
        })
        const all = [...own, ...whole]
        if (all.length === 0) return true
        all[choice % all.length]!()
        const { invariants } = model
        const broken = [
          ...invariants.world.map((each) => each.broken(world)),
          ...locals.flatMap((local, process) => [
            ...invariants.each.map((each) => each.broken({ process, local })),
            ...invariants.known.map((each) => each.broken({ process, local, world })),
            ...invariants.pair.flatMap((each) =>
              locals.slice(process + 1).map((second, b) => {
                return each.broken({ a: process, b: process + 1 + b, first: local, second })
              }),
            ),
          ]),
          ...invariants.all.map((each) => each.broken({ locals, world })),
        ].filter((each) => each !== null)
        if (broken.length > 0) throw new Error(broken.join('\n'))
      }
      return true
    }),
    { numRuns: 100 },
  )
  t.deepEqual([...told].sort(), ['sent', 'taken'])
  t.true(settled > 0)
})

test('messages in flight are shown', (t) => {
  const { locals, world } = model.initial()
  t.deepEqual(model.processes, ['server 1', 'server 2', 'server 3', 'observer 4'])
  const [start] = model.worldSteps(
    world,
    locals.map((local, process) => model.view(process, local)),
  )
  t.is(start?.text, 'server 1 starts')
  const step = model.step(0, locals[0]!, start!.events[0]!.event)!
  const after = step.notes.reduce((now, note) => model.recordNote(now, 0, note), start!.world)
  t.deepEqual(model.showWorld(after), {
    'server 1 to server 2': ['looking (1, 0) in round 1'],
    'server 1 to server 3': ['looking (1, 0) in round 1'],
  })
  t.deepEqual(model.show(0, step.local), { election: 'looking.collecting', vote: '(1, 0)', round: '1' })
})

test('ELECTION-88: a notification that no rule covers is reported', async (t) => {
  const deaf = patch({ states: { following: { on: { NOTIFICATION: { '#3': null } } } } })
  const variant = defineVariant({
    id: 'deaf',
    title: 'a follower has no rule for those that have settled',
    forbidden: ['ELECTION-37'],
    bounds: {},
    machines: { election: deaf },
  })
  const bounds = { servers: 2, rounds: 2, crashes: 1, lapses: 1, epochs: 1 }
  const election = builtInModels.find(({ name }) => name === 'election')!
  const all = { ...defaultsOf(election), ...bounds }
  const { violations } = await exploreSpace(election.make(all, variant), {
    request: { model: 'election', bounds: all },
  })
  t.is(violations[0]?.violation.rule, 'ELECTION-88')
})
