/** The model `watcher`: number of states, and detected mistakes. */
// runner: computes, alone, large
import test from 'ava'
import { add, patch } from '../../../spec/variants/patch.js'
import { formatCounterexample } from '../../../src/check/report/format-counterexample.js'
import { subsystems } from '../../../src/check/models/subsystems.js'
import { watcher } from '../../../src/check/models/watcher-model.js'
import { noPaint } from '../../../src/base/text/colors.js'
import { exampleVariant } from '../../support/example-variant.js'
import { explore, firstBroken, variantOf } from './explore-model.js'

const watchesSurvive = await exampleVariant('watches-survive')
const small = { connections: 1, paths: 1 }

/** A variant of the machine `watcher` selects it, even if it changes nothing. */
const of38 = variantOf('watcher', patch({}))

test('WATCHER-10, WATCHER-12: a connection can have a watch in any of the four tables of two paths', async (t) => {
  const result = await explore(watcher({ connections: 1, paths: 2, watches: 8 }))
  t.is(result.verdict, 'holds')
  t.true(result.exhausted)
  // Away: a path is awaited in neither standard table, in one, or in both, and what each waits for has happened, or nothing has.
  t.is(result.distinct, (2 ** 4) ** 2 + (1 + 4 + 3 + 5) ** 2 - 1)
})

test('WATCHER-90: in Apache 3.8, a connection can be in any mode in either table of two paths', async (t) => {
  const result = await explore(watcher({ connections: 1, paths: 2, watches: 4 }, of38))
  t.deepEqual(result.violations, [])
  t.true(result.exhausted)
  // None, standard, persistent, recursive in each table, but never persistent in one and recursive in the other.
  const connected = (4 * 4 - 2) ** 2
  t.is(result.distinct, connected + (1 + 4 + 3 + 5) ** 2 - 1)
})

test('two connections, of which neither is the first', async (t) => {
  const result = await explore(watcher({ connections: 2, paths: 1, watches: 8 }))
  t.is(result.verdict, 'holds')
  const connected = (16 * 17) / 2
  t.is(result.distinct, connected + 108)
})

test('two connections and two paths, with few watches', async (t) => {
  const result = await explore(watcher({ watches: 2 }))
  t.is(result.verdict, 'holds')
  t.true(result.exhausted)
  t.is(result.distinct, 244)
})

test('WATCHER-70, WATCHER-83: watches that survive their connection, so that the client misses changes, are found', async (t) => {
  const { make } = subsystems.find(({ name }) => name === 'watcher')!
  const { verdict, violations } = await explore(make(small, watchesSurvive))
  t.is(verdict, 'violated')
  t.is(violations[0]?.violation.rule, 'WATCHER-83')
  t.deepEqual(
    violations[0]?.steps.map(({ text }) => text.replace(/;.*/, '')),
    [
      'connection 1: exists / with a watch comes to Ok',
      'connection 1 is lost',
      '/: dataChanged',
      'the client of connection 1 is back',
    ],
  )
})

const inData = (mode: string, on: Readonly<Record<string, object>>) =>
  patch({ states: { watching: { states: { data: { states: { [mode]: { on } } } } } } })

test('WATCHER-80: a standard watch that fires twice is found', async (t) => {
  const change = inData('standard', { DATA_CHANGED: { target: null } })
  const [rule, , steps] = await firstBroken(watcher(small, variantOf('watcher', change)))
  t.deepEqual([rule, steps], ['WATCHER-80', 2])
})

test('WATCHER-11: a persistent watch that is used up is found', async (t) => {
  const change = inData('persistent', { CREATED: { target: 'none' } })
  const [rule, , steps] = await firstBroken(watcher(small, variantOf('watcher', change)))
  t.deepEqual([rule, steps], ['WATCHER-11', 2])
})

test('WATCHER-35: a change that is reported as another kind is detected', async (t) => {
  const change = inData('persistentRecursive', { DELETED: { actions: 'tellDataChanged' } })
  const [rule, , steps] = await firstBroken(watcher(small, variantOf('watcher', change)))
  t.deepEqual([rule, steps], ['WATCHER-35', 2])
})

test('WATCHER-80: a mode that a variant adds, in which a watch fires twice, is found', async (t) => {
  const sets = patch({
    states: { watching: { states: { data: { on: { GET_DATA: { target: '.twice' } } } } } },
  })
  const fires = { guard: 'isHere', target: 'standard', actions: 'tellDataChanged' }
  const modes = { twice: { on: { DATA_CHANGED: fires } } }
  const adds = add({ states: { watching: { states: { data: { states: modes } } } } })
  const variant = variantOf('watcher', (machine) => sets(adds(machine)))
  const { make } = subsystems.find(({ name }) => name === 'watcher')!
  const { violations } = await explore(make(small, { ...variant, replaces: ['WATCHER-12', 'WATCHER-11'] }))
  t.is(violations[0]?.violation.rule, 'WATCHER-80')
})

test('a change of WATCHER-63 is a difference from the spec, and no broken rule', async (t) => {
  const { make } = subsystems.find(({ name }) => name === 'watcher')!
  const variant = variantOf(
    'watcher',
    patch({ states: { watching: { states: { child: { on: { SET_CHILD: { '#2': null } } } } } } }),
  )
  const { violations } = await explore(make(small, variant))
  const [first] = violations
  t.regex(first!.violation.found, /^WATCHER-63 is changed: .*add replaces: \['WATCHER-63'\] to the variant$/)
  const request = { ...first!.request, variant: './change.ts' }
  const text = formatCounterexample({ ...first!, request }, { width: 100, paint: noPaint })
  t.regex(text, /^the variant differs from the spec after 1 step /)
  t.regex(text, /\ndiffers from the spec after step \d+, and violates no rule:\n/)
  t.notRegex(text, /is violated/)
  const meant = await explore(make(small, { ...variant, replaces: ['WATCHER-63'] }))
  t.is(meant.violations[0]?.violation.rule, 'WATCHER-83', 'a rule that it breaks is still found')
})
