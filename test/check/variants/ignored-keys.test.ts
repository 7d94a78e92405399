/** Keys that change no step, in the machines of a variant. */
// runner: computes
import test from 'ava'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { add } from '../../../spec/variants/patch.js'
import { findIgnoredKeys } from '../../../src/check/variants/ignored-keys.js'
import { refusalOf } from '../../../src/check/variants/refused-changes.js'
import { specMachines } from '../../../src/check/variants/spec-machines.js'

const refusalWith = (more: object) =>
  refusalOf(add({ states: { more } } as never)(followerMachine), followerMachine)

test('the spec has none, so a warning is about the variant', (t) => {
  t.deepEqual(
    specMachines.flatMap(({ root }) => findIgnoredKeys(root)),
    [],
  )
})

test('a key is refused only if it stands for another', (t) => {
  t.is(refusalWith({ title: 'at rest', on: { LOG: { note: 'rare' } } }), null)
  t.regex(refusalWith({ entyr: 'commit' })!, /follower\.more: the state has `entyr`.*did you mean entry\?/)
  t.regex(refusalWith({ on: { LOG: { cond: 'isNextCommit' } } })!, /on LOG has `cond`.*did you mean guard\?/)
  t.regex(refusalWith({ entry: { type: 'commit', parms: {} } })!, /`parms`.*did you mean params\?/)
})
