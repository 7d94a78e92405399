/** A variant replaces the choice between DIFF, TRUNC and SNAP. */
// runner: computes, large
import test from 'ava'
import { usualSync } from '../../../spec/broadcast/leader-actions.js'
import { chooseSync, type SyncChooser } from '../../../spec/variants/index.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { ensemble } from '../../../src/check/models/ensemble-model.js'

const bounds = { servers: 2, epochs: 2, transactions: 2, crashes: 1 }

function explore(chooser: SyncChooser) {
  const variant = {
    id: 'choice',
    title: 'another choice',
    forbidden: [],
    bounds: {},
    machines: { leader: chooseSync(chooser) },
  }
  return exploreSpace(networkSpace(ensemble(bounds, variant)), { request: requestOf('ensemble') })
}

const snapUnlessEqual: SyncChooser = (leader, learner) => {
  const upTo = leader.database.lastProcessed
  return learner.lastZxid === upTo ? usualSync(leader, learner) : { packets: null, upTo }
}

const emptyDiff: SyncChooser = (_, { lastZxid }) => ({
  packets: [{ type: 'DIFF', zxid: lastZxid }],
  upTo: lastZxid,
})

test('SNAP for each learner that differs holds, for waiting and late learners', async (t) => {
  const { verdict, covered } = await explore(snapUnlessEqual)
  t.is(verdict, 'holds')
  const differing = covered.transitions.filter(({ differs }) => differs).flatMap(({ actions }) => actions)
  for (const action of ['synchronizeWaiting', 'synchronizeLate']) t.true(differing.includes(action), action)
})

test('an empty DIFF for a learner that is behind is caught', async (t) => {
  t.is((await explore(emptyDiff)).verdict, 'violated')
})

test('a choice without packets and upTo fails', async (t) => {
  const { verdict, violations } = await explore(() => 'SNAP' as never)
  t.is(verdict, 'failed')
  t.regex(violations[0]!.violation.found, /chooseSync needs .*found "SNAP"/)
})
