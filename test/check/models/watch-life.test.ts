/** The machine `watchLife` in the service and the models: variants change it, and a server must keep the watches that it has. */
// runner: computes, large
import test from 'ava'
import { named } from '../../../spec/notation/named.js'
import { serveWatchRequest } from '../../../spec/service/serve-requests.js'
import type { ServiceEvent } from '../../../spec/service/service-events.js'
import type { Service } from '../../../spec/service/service-state.js'
import { standardSubmodels } from '../../../spec/service/standard-service.js'
import type { Submodels } from '../../../spec/service/submodels.js'
import { add, chain, patch, provide, type Variant } from '../../../spec/variants/index.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { hintedRule } from '../../../src/check/models/replaced-rules.js'
import { servedIn } from '../../../src/check/models/service/taken.js'
import { subsystems } from '../../../src/check/models/subsystems.js'
import { explore } from './explore-model.js'

type Parts = Pick<Variant, 'machines' | 'replaces'>

const modelOf = (model: string, parts: Parts, bounds = {}) =>
  subsystems
    .find(({ name }) => name === model)!
    .make(bounds, { id: 'test', title: 'a change', forbidden: [], bounds: {}, ...parts })

/** The verdict of the model `watcher`, its violated rule, or the rule of its hint. */
async function inWatcher(parts: Parts): Promise<string> {
  const { verdict, violations } = await explore(
    modelOf('watcher', parts, { connections: 1, paths: 1, watches: 1 }),
  )
  if (violations.length === 0) return verdict
  const { rule, found } = violations[0]!.violation
  return hintedRule(found) ? `changes ${hintedRule(found)}` : rule
}

/** The rules that a run of the model `service` violates. */
function inService(parts: Parts, scene: string, ...moves: readonly string[]): readonly string[] {
  const walk = new ModelWalk(modelOf('service', parts))
  const { refusal } = walk.take([{ kind: 'setUp', scene }, ...moves.map((move) => ({ kind: 'move', move }))])
  if (refusal !== null) throw new Error(`the model has no ${JSON.stringify(refusal.action)}`)
  return walk.broken().map(({ rule }) => rule)
}

const inState = (state: string, on: object) => patch({ states: { [state]: { on } } } as never)
const inTable = (table: string, change: object) =>
  patch({ states: { watching: { states: { [table]: change } } } })
const setData = 'client 1 asks: setData /a/b version -1 data "new"'
const back = 'client 2 reconnects'

const forgetting = named<Service, ServiceEvent>().does<'serve'>((before, event) => {
  const after = serveWatchRequest(before, event, standardSubmodels as Submodels<unknown>)
  return servedIn({ before, event })!.request.op === 'addWatch'
    ? after
    : { ...after, watches: before.watches }
})

for (const [kind, event, replaced, rule] of [
  ['persistent', 'SET_PERSISTENT', 'WATCHER-64', 'WATCHER-11'],
  ['recursive', 'SET_RECURSIVE', 'WATCHER-64', 'WATCHER-11'],
  ['child', 'SET_CHILD', 'WATCHER-63', 'SERVICE-47'],
] as const)
  test(`${rule}: a server that doesn't restore a ${kind} watch is found, although ${replaced} is replaced`, async (t) => {
    const replaces = [replaced]
    const watches = inTable(kind, { on: { [event]: null } })
    const service = provide({ actions: { serveWatchRequest: forgetting } })
    t.is(await inWatcher({ machines: { watches }, replaces }), rule)
    for (const machines of [{ watches }, { service }] as Parts['machines'][])
      t.deepEqual(inService({ machines, replaces }, `${kind} watches`, back), [rule])
  })

test('WATCHER-80, WATCHER-83: the service checks the invariants of the watch machines', (t) => {
  const stays = { watchLife: inState('oneTimeWatch', { CHANGE: { '#2': { target: null } } }) }
  t.deepEqual(inService({ machines: stays, replaces: ['WATCHER-31'] }, 'data watches', setData), [
    'WATCHER-80',
    'WATCHER-80',
  ])
  const misses = {
    machines: { watches: provide({ guards: { dataChangedSince: () => false } }) },
    replaces: ['WATCHER-61'],
  }
  t.deepEqual(inService(misses, 'data watches of a disconnected client', setData, back), ['WATCHER-83'])
})

test('WATCHER-67: watchLife decides what a client without READ is notified of', async (t) => {
  const machines = { watchLife: provide({ guards: { missedUnreadable: () => false } }) }
  t.is(await inWatcher({ machines }), 'changes WATCHER-67')
  t.is(await inWatcher({ machines, replaces: ['WATCHER-67'] }), 'holds')
  t.deepEqual(
    inService({ machines, replaces: ['WATCHER-61'] }, 'data watches that missed unreadable changes', back),
    ['WATCHER-67'],
  )
})

test('WATCHER-71: a watch that outlives its session is found', async (t) => {
  t.is(await inWatcher({ machines: { watchLife: inState('disconnected', { EXPIRED: null }) } }), 'WATCHER-71')
})

test('the tables keep a state that a variant adds to watchLife', async (t) => {
  const via = (actions: readonly string[]): Parts => {
    const on = {
      CHANGE: { guard: 'firesPersistent', target: 'persistentWatch', actions },
      REMOVE_WATCHES: 'removed',
      CLOSE: 'removed',
      CONNECTION_LOST: 'persistentDisconnected',
    }
    const watchLife = chain(
      add({ states: { fired: { on } } } as never),
      inState('persistentWatch', { CHANGE: { '#1': { target: 'fired' } } }),
    )
    return { machines: { watchLife }, replaces: ['WATCHER-30', 'WATCHER-31', 'WATCHER-32', 'WATCHER-33'] }
  }
  t.is(await inWatcher(via(['tellChange'])), 'holds')
  t.is(await inWatcher(via([])), 'WATCHER-11')
})

test('SERVICE-47: a variant of both watchLife and the tables must change them alike', async (t) => {
  const replaces = ['WATCHER-21', 'WATCHER-22']
  const watchLife = provide({ guards: { awaitsCreation: () => false } })
  const alike = inTable('data', { on: { EXISTS: { guard: 'succeeds' } } })
  const other = inTable('data', { on: { GET_DATA: { guard: 'succeedsOrNoNode' } } })
  t.is(await inWatcher({ machines: { watchLife, watches: alike }, replaces }), 'holds')
  t.is(await inWatcher({ machines: { watchLife, watches: other }, replaces }), 'SERVICE-47')
})
