/** Variants of earlier versions name states that have another name today. */
// runner: computes
import test from 'ava'
import { type AnyStateMachine, createMachine, initialTransition, transition } from 'xstate'
import { permissionMachine } from '../../spec/acl/permission-machine.js'
import { add, patch } from '../../spec/variants/patch.js'
import { chain, type Change, varied } from '../../spec/variants/variant.js'
import { Perms } from '../../spec/vocabulary/index.js'
import { loadVariant } from '../../src/check/io/variant-file.js'
import { temporaryFile } from '../support/folders.js'

/** The decision on a super user's read of a znode that only another client may read. */
function decide(machine: AnyStateMachine): unknown {
  const client = {
    settings: { skipAcl: false, superDigest: null },
    identities: [{ scheme: 'super', id: '' }],
  }
  const znode = [{ perms: Perms.READ, id: { scheme: 'ip', id: '10.0.0.1' } }]
  const [start] = initialTransition(machine, client)
  return transition(machine, start, { type: 'REQUEST', op: 'getData', znode, parent: [] })[0].value
}

const vary = (permission: Change) =>
  varied(permissionMachine, { id: 'earlier', title: '', bounds: {}, forbidden: [], machines: { permission } })

const withoutSuper = patch<typeof permissionMachine>({ states: { secondCheck: { always: { '#1': null } } } })

const changes: Readonly<Record<string, Change>> = {
  'a typed patch': withoutSuper,
  'a target': patch({ states: { onTheZnode: { always: { target: 'thirdCheck' } } } }),
  'a target with the machine’s id': patch({ states: { onTheZnode: { always: '#permission.thirdCheck' } } }),
  'a chain with today’s names': chain(
    patch({ states: { firstCheck: { always: 'thirdCheck' } } }),
    patch({ states: { checkingEntries: { description: 'the only check' } } }),
  ),
  'a patch with names of both versions': patch({
    states: {
      firstCheck: { always: { '#3': { target: 'thirdCheck' } } },
      checkingEntries: { description: 'last' },
    },
  }),
  'a function that edits the definition': ({ config, implementations }) =>
    createMachine(
      { ...config, states: { ...config.states, secondCheck: { always: 'NoAuth' } } },
      implementations as never,
    ),
}

for (const [kind, change] of Object.entries(changes))
  test(`${kind} can use the earlier names of the permission machine’s states`, (t) => {
    t.deepEqual([permissionMachine, vary(change)].map(decide), ['permitted', 'NoAuth'])
    t.deepEqual(Object.keys(vary(change).states), Object.keys(permissionMachine.states))
  })

test('patch and add accept earlier names outside a variant', (t) => {
  t.is(decide(withoutSuper(permissionMachine)), 'NoAuth')
  const { states } = add({ states: { thirdCheck: { entry: 'needAdmin' } } })(permissionMachine)
  t.deepEqual(states['checkingEntries']!.entry, ['needAdmin'])
})

test('the error for an unknown state lists today’s names', (t) => {
  t.throws(() => vary(patch({ states: { fourthCheck: null } })), {
    message: /there is no state fourthCheck; .* checkingEntries/,
  })
})

test('a variant’s file can read a state by its earlier name, and must still return a machine', async (t) => {
  const load = (change: string) => {
    const fields = `id: 'earlier', title: 'earlier', bounds: {}, forbidden: [], machines: { permission: ${change} }`
    return loadVariant(temporaryFile(t, 'earlier.mjs', `export const variant = { ${fields} }`), [
      permissionMachine,
    ])
  }
  const variant = await load(
    '(old) => old.provide({ guards: { [old.states.secondCheck.always[0].guard]: () => false } })',
  )
  t.is(decide(varied(permissionMachine, variant)), 'NoAuth')
  await t.throwsAsync(load('() => {}'), { message: /must return a machine, found nothing/ })
})

test('a program finds a state by its earlier name, also in a changed machine', (t) => {
  const changed = [
    permissionMachine.provide({}),
    withoutSuper(permissionMachine),
    ...Object.values(changes).map(vary),
  ]
  for (const machine of [permissionMachine, ...changed] as AnyStateMachine[]) {
    const state = machine.states['checkingEntries']!
    t.is(machine.states['thirdCheck'], state)
    t.is(machine.getStateNodeById('permission.thirdCheck'), state)
    t.is(machine.config.states!['thirdCheck'], state.config)
    t.false(Object.keys(machine.states).includes('thirdCheck'))
  }
})

test('a patch with both names of one state is refused', (t) => {
  t.throws(() => vary(patch({ states: { thirdCheck: {}, checkingEntries: {} } })), {
    message: /are the same state/,
  })
})
