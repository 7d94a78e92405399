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
function findWithout(missed: RegExp, variant: Variant, never: readonly string[] = []) {
  const coverage = new Coverage()
  coverage.add(followerMachine, varied(followerMachine, variant))
  const transitions = coverage
    .covered()
    .transitions.map((each) => ({ ...each, taken: missed.test(placeOf(each)) ? 0 : 1 }))
  return findUnreachedTransitions(variant, [followerMachine], [{ transitions }], [{ never }])
}

test('a replaced action is mixed if it ran on the same event in another state', (t) => {
  t.deepEqual(findWithout(/^broadcast PING/, version(replacing('answerPing'))), {
    assumed: 1,
    neverRan: ['follower broadcast: PING (BROADCAST-59)'],
  })
})

test('a replaced action is not mixed by a run on another event', (t) => {
  t.regex(findWithout(/^broadcast INFORM /, version(replacing('takeInform'))).unmixed!, /broadcast: INFORM /)
})

test('a replaced action is not mixed by another one on the same event', (t) => {
  const variant = version(replacing('ackEpoch', 'writeSynchronized'))
  t.regex(findWithout(/savingSnapshot/, variant).unmixed!, /savingSnapshot: WRITE/)
})

test('a rewritten or removed transition is not mixed by another state', (t) => {
  for (const PING of [{ actions: 'closeConnection' }, null]) {
    const variant = version(patch({ states: { broadcast: { on: { PING } } } }))
    t.regex(findWithout(/^broadcast PING/, variant).unmixed!, /broadcast: PING/)
    t.deepEqual(findWithout(/awaitingUptodate/, variant), { assumed: 0, neverRan: [] })
  }
})

test('a change is what differs from the old version', (t) => {
  const from = version(replacing('answerPing'))
  t.deepEqual(findWithout(/PING/, { ...from, from }), { assumed: 0, neverRan: [] })
  t.regex(findWithout(/PING/, { ...version(), from }).unmixed!, /PING/)
})

test('a check with fixed members only assumes the transitions of a reconfiguration', (t) => {
  const [variant, never] = [version(replacing('flushLog')), ['RECONFIG', 'INFORMANDACTIVATE']]
  t.deepEqual(findWithout(/INFORMANDACTIVATE|UPTODATE 2/, variant, never), { assumed: 2, neverRan: [] })
  t.regex(findWithout(/UPTODATE 2/, variant).unmixed!, /UPTODATE/)
  t.regex(findWithout(/GIVE_UP/, variant, never).unmixed!, /GIVE_UP/)
})
