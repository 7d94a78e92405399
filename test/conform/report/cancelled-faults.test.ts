/** The test of generated servers excuses only faults that cancel each other. */
import test from 'ava'
import type { Result } from '../../../src/conform/suite/result.js'
import { hideCancelledFaults, type ServerRun } from './cancelled-faults.js'
import { fails, isSkipped, passes } from './runs.js'

const name = 'SERVICE-47: a case'
const passed = passes(name)
const failsAt = (line: number, code = 'new') => fails(name, code, { line, code })

const run = (result: Result, tellsUnreadable = false): ServerRun => ({
  results: [result],
  more: { suite: 'server', behaviours: { server: { tellsUnreadable } } },
})

test('a failure is excused only if it repeats, at a step that passed in both earlier runs', (t) => {
  const now = failsAt(5)
  const isExcused = (old: Result, older = old, again = now) =>
    hideCancelledFaults([run(old), run(older)], [run(now), run(again)], run(passed)).results[0] === old
  t.true(isExcused(passed))
  t.true(isExcused(failsAt(6, 'old')))
  t.false(isExcused(failsAt(5, 'old')))
  t.false(isExcused(failsAt(4, 'old')))
  t.false(isExcused(isSkipped(name, 'not reached: old')))
  t.false(isExcused(passed, now))
  t.false(isExcused(passed, passed, passed))
})

test('a changed behaviour is excused only if it was right, and is now wrong in both runs', (t) => {
  const reported = (old: boolean, now: boolean, again: boolean) =>
    hideCancelledFaults(
      [run(passed, old), run(passed, old)],
      [run(passed, now), run(passed, again)],
      run(passed),
    ).more.behaviours.server.tellsUnreadable
  t.false(reported(false, true, true))
  t.true(reported(false, true, false))
  t.false(reported(true, false, false))
})
