/** Which changed transitions an order of upgrades needs to have been reached. */
import test from 'ava'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { named } from '../../../spec/notation/named.js'
import { patch, provide } from '../../../spec/variants/index.js'
import { type Change, varied, type Variant } from '../../../spec/variants/variant.js'
import { Coverage } from '../../../src/check/coverage/coverage.js'
import { placeOf } from '../../../src/check/coverage/transitions-of.js'
import { findUnreachedTransitions } from '../../../src/check/upgrade/unmixed-parts.js'
import { changes } from './changes.js'

const version = (follower?: Change): Variant => ({ ...changes.local, machines: follower ? { follower } : {} })

const replacing = (...names: readonly string[]) =>
  provide({
    actions: Object.fromEntries(
      names.map((name) => [name, named<object, { type: string }>().does(() => ({}))]),
    ),
  })

/** The result for runs that take every transition but the missed ones. */
function findWithout(missed: RegExp, variant: Variant, hasFixedMembers = false): string {
  const coverage = new Coverage()
  coverage.add(followerMachine, varied(followerMachine, variant))
  const transitions = coverage
    .covered()
    .transitions.map((each) => ({ ...each, taken: missed.test(placeOf(each)) ? 0 : 1 }))
  return findUnreachedTransitions(variant, [followerMachine], { transitions }, hasFixedMembers).join('; ')
}

test('a replaced action must run in each transition that uses it', (t) => {
  t.is(
    findWithout(/^broadcast PING/, version(replacing('answerPing'))),
    'follower broadcast: PING (BROADCAST-59)',
  )
  t.regex(findWithout(/^broadcast INFORM /, version(replacing('takeInform'))), /broadcast: INFORM /)
  t.regex(
    findWithout(/savingSnapshot/, version(replacing('ackEpoch', 'writeSynchronized'))),
    /savingSnapshot: WRITE/,
  )
})

test('a rewritten or removed transition is not mixed by another state', (t) => {
  for (const PING of [{ actions: 'closeConnection' }, null]) {
    const variant = version(patch({ states: { broadcast: { on: { PING } } } }))
    t.regex(findWithout(/^broadcast PING/, variant), /broadcast: PING/)
    t.is(findWithout(/awaitingUptodate/, variant), '')
  }
})

test('a change is what differs from the old version', (t) => {
  const from = version(replacing('answerPing'))
  t.is(findWithout(/PING/, { ...from, from }), '')
  t.regex(findWithout(/PING/, { ...version(), from }), /PING/)
})

test('a variant with fixed members needs no transition of a reconfiguration', (t) => {
  const variant = version(replacing('flushLog'))
  t.is(findWithout(/INFORMANDACTIVATE|UPTODATE 2/, variant, true), '')
  t.regex(findWithout(/UPTODATE 2/, variant), /UPTODATE/)
  t.regex(findWithout(/GIVE_UP/, variant, true), /GIVE_UP/)
})
