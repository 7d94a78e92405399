/** No model ignores a part of a variant's machine: it runs the part, or refuses it. */
// runner: large
import { join } from 'node:path'
import test from 'ava'
import { and, assign, raise } from 'xstate'
import { add, patch } from '../../../spec/variants/patch.js'
import { provide } from '../../../spec/variants/provide.js'
import { chain, type Change } from '../../../spec/variants/variant.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { changedEvents } from '../../../src/check/variants/changed-events.js'
import { refusalOf } from '../../../src/check/variants/refused-changes.js'
import { specMachines } from '../../../src/check/variants/spec-machines.js'
import { runCli } from '../../support/cli.js'
import { temporaryFolder } from '../../support/folders.js'
import { variantOf } from '../models/explore-model.js'

const machineOf = (id: string) => specMachines.find((each) => each.id === id)!
const refusal = (id: string, change: Change) => refusalOf(change(machineOf(id)), machineOf(id))
const smallest: Readonly<Record<string, number>> = { servers: 2, epochs: 1, crashes: 0 }

for (const id of new Set(builtInModels.flatMap(({ machines }) => machines)))
  test(`a variable in the context of ${id} reaches its guards, or is refused`, async (t) => {
    const seen = new Set<unknown>()
    type Guard = (args: { context: { added?: unknown } }, params: unknown) => boolean
    const watched = Object.entries(machineOf(id).implementations.guards as Record<string, Guard>).map(
      ([name, guard]): [string, Guard] => [
        name,
        (args, params) => (seen.add(JSON.stringify(args.context.added)), guard(args, params)),
      ],
    )
    const change = chain(
      patch({ context: { added: [] } }),
      // The service's other guards are built on submodels, which this copy of its machine lacks.
      provide({
        guards: Object.fromEntries(
          watched.filter(([name]) => id !== 'service' || name === 'isOpen'),
        ) as never,
      }),
    )
    if (['server', 'restoration'].includes(id)) return void t.regex(refusal(id, change)!, /`context`/)
    t.is(refusal(id, change), null)
    const model =
      builtInModels.find(({ machines }) => machines[0] === id) ??
      builtInModels.find(({ machines }) => machines.includes(id))!
    const defaults = Object.entries(defaultsOf(model))
    const bounds = Object.fromEntries(defaults.map(([name, usual]) => [name, smallest[name] ?? usual]))
    const request = { model: model.name, bounds }
    const result = await exploreSpace(model.make(bounds, variantOf(id, change)), { request, maxStates: 60 })
    if (id === 'session' || id === 'watchLife')
      t.regex(JSON.stringify(result.violations), /can't keep the variable added/)
    else t.deepEqual([result.violations, [...seen]], [[], ['[]']])
  })

test('a change that a model can’t run is refused before the check, also where xstate steps the machine', (t) => {
  const later = { after: { 10: { actions: [] } } } as never
  t.regex(refusal('watcher', add({ states: { watching: later } }))!, /^machine watcher\.watching: `after`/)
  t.regex(refusal('service', add({ states: { requests: later } }))!, /^machine service\.requests: `after`/)
  t.regex(refusal('service', add({ states: { requests: { entry: assign({}) as never } } }))!, /`entry`/)
  t.regex(refusal('service', patch({ context: { now: 5 } }))!, /`context` would have no effect/)
  t.regex(refusal('server', patch({ initial: 'looking' }))!, /`initial` would have no effect/)
  t.regex(refusal('lock', add({ on: { X: { actions: raise({ type: 'Y' }) } } }))!, /^machine lock: .*raise/)
  t.throws(() => provide({ guard: {} } as never)(machineOf('lock')), { message: /no kind of function guard/ })
})

test('a changed context or entry action may matter for any event, and an operand for its guard’s', (t) => {
  const proposal = patch({ states: { broadcast: { on: { PROPOSAL: { guard: and(['isNextProposal']) } } } } })
  const events = (change: Change) => changedEvents(variantOf('follower', chain(proposal, change)))
  t.deepEqual(events(patch({})), ['PROPOSAL'])
  t.is(events(patch({ context: { credits: 1 } })), null)
  t.is(events(patch({ states: { broadcast: { entry: 'logOldest' } } })), null)
})

const variantFile = (
  lines: string,
  change: string,
): string => `import { add, defineVariant } from 'zoospec/variant'
${lines}
export const variant = defineVariant({
  id: 'v', title: 'v', forbidden: [], machines: { follower: ${change} },
  bounds: { model: 'ensemble', servers: 2, epochs: 1, transactions: 1, crashes: 0 },
})`

test('an error from a timer or a rejected promise exits with 2', (t) => {
  for (const late of ["setTimeout(() => { throw new Error('late') })", "Promise.reject(new Error('late'))"]) {
    const folder = temporaryFolder(t, { 'v.mjs': variantFile(late, 'add({})') })
    const { status, stderr } = runCli(['check', '--variant', join(folder, 'v.mjs'), '--workers', '1'])
    t.like({ status, isNamed: stderr.includes('Error: late') }, { status: 2, isNamed: true })
  }
})

test('a follower that ignores all other events still serves', async (t) => {
  const model = builtInModels.find(({ name }) => name === 'ensemble')!
  const bounds = { ...defaultsOf(model), ...smallest, transactions: 1 }
  const variant = variantOf('follower', add({ states: { broadcast: { on: { '*': {} } } } }))
  t.is(
    (await exploreSpace(model.make(bounds, variant), { request: { model: 'ensemble', bounds } })).verdict,
    'holds',
  )
})
