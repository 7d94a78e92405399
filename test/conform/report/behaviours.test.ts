/** Which changes of a server's detected behaviours fail a run with a baseline. */
import test from 'ava'
import { type Behaviours, changedBehaviours } from '../../../src/conform/suite/report/behaviours.js'

const failingRules = (before: Behaviours, now: Behaviours, hasFixes: boolean) =>
  changedBehaviours('server', now, [before], hasFixes).flatMap((result) => result.case.rules)

test('after a fix, the watch tables may turn out to differ from those of Apache 3.9', (t) => {
  t.deepEqual(failingRules({ removesHalves: false }, { removesHalves: true }, true), [])
  t.deepEqual(failingRules({ keepsWatchesByMode: true }, { keepsWatchesByMode: false }, true), [])
})

test('without a fix, a change of the watch tables is a regression', (t) => {
  t.deepEqual(failingRules({ removesHalves: false }, { removesHalves: true }, false), ['WATCHER-54'])
})

test('a fix does not excuse a permission that is no longer checked', (t) => {
  const before = { existsNeedsRead: true, removesHalves: false }
  t.deepEqual(failingRules(before, { existsNeedsRead: false, removesHalves: true }, true), ['TREE-72'])
})
