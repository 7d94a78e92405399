/** The checker never says `holds` of a change that no step within the bounds shows. */
// runner: computes
import test from 'ava'
import { bring, chain, patch, provide } from '../../../spec/variants/index.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { type WireContext, wireMachine } from '../../../spec/wire/wire-machine.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { boundsOf, type Bounds, spaceOf } from './compared-models.js'

const oneWatch = { connections: 1, paths: 1, watches: 1 }

async function verdictOf(model: string, given: Bounds, change: Variant['machines'][string]) {
  const bounds = boundsOf(model, given)
  const variant = {
    id: 'change',
    title: 'a change',
    forbidden: [],
    bounds: {},
    machines: { [model]: change },
  }
  return (await exploreSpace(spaceOf(model, bounds, variant), { request: { model, bounds } })).verdict
}

const onGetData = (transition: object) =>
  patch({ states: { watching: { states: { data: { on: { GET_DATA: transition } } } } } })

test('a watcher machine that does what the spec does is not exercised', async (t) => {
  t.is(await verdictOf('watcher', oneWatch, provide({})), 'not exercised')
})

test('another rule on a transition of the watcher machine is no difference', async (t) => {
  const renamed = onGetData({ guard: 'succeeds', target: '.standard', meta: { rule: 'WATCHER-21' } })
  t.is(await verdictOf('watcher', oneWatch, renamed), 'not exercised')
})

test('a step of the watcher machine beyond the bounds is no difference', async (t) => {
  const lasting = onGetData({ guard: 'succeeds', target: '.persistent', meta: { rule: 'WATCHER-22' } })
  t.is(await verdictOf('watcher', { ...oneWatch, watches: 0 }, lasting), 'not exercised')
  t.is(await verdictOf('watcher', oneWatch, lasting), 'violated')
})

test('a request that the wire machine refuses only beyond the bounds is no difference', async (t) => {
  const REQUEST = wireMachine.config.states!['connected']!.on!['REQUEST'] as readonly object[]
  const isIdle = ({ context }: { context: WireContext }) => context.outstanding === 0
  const onlyIfIdle = REQUEST.with(-1, { ...REQUEST.at(-1), guard: 'isIdle' })
  const refusing = chain(
    bring({ guards: { isIdle } }),
    patch({ states: { connected: { on: { REQUEST: onlyIfIdle } } } }),
  )
  t.is(await verdictOf('wire', { outstanding: 1 }, refusing), 'not exercised')
  t.not(await verdictOf('wire', { outstanding: 2 }, refusing), 'not exercised')
})
