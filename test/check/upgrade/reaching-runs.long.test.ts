/** The runs of `--upgrade` take the spec's transitions while the versions differ, so that a correct change gets a plain answer. */
// runner: computes, alone
import test from 'ava'
import { coveredByAll, type CoverageSummary } from '../../../src/check/coverage/coverage.js'
import { placeOf } from '../../../src/check/coverage/transitions-of.js'
import { engine } from '../../../src/check/io/engine.js'
import { oneThread } from '../../../src/check/engine/engine-options.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { planReachingRuns } from '../../../src/check/upgrade/reaching-runs.js'
import { changes } from './changes.js'

/** `docs/check.md` lists these. */
const needsRareHistory = ['isInSnapshot', 'wouldSkipMembers', 'disprovesNewEnsemble']
const neverCaused =
  / (PING|REVALIDATE|NAMED) |^follower elected DISK_ERROR|^leader  OBSERVERINFO|^server \w+ CLOSED/

test('only the documented transitions are never taken', async (t) => {
  t.timeout(600_000)
  const machines = Object.fromEntries(['leader', 'election'].map((id) => [id, <Same>(same: Same) => same]))
  const own = { model: 'ensemble', bounds: defaultsOf(engine.models[0]!) }
  const covered: CoverageSummary[] = []
  for (const { request, limits } of planReachingRuns(
    { ...changes.local, bounds: {}, machines },
    [own],
    true,
    [],
    engine.models,
  )) {
    const result = await engine.runCheck(
      request,
      { ...oneThread, ...limits },
      () => {},
      new AbortController().signal,
    )
    t.deepEqual(result.violations, [])
    covered.push(result.covered)
  }
  const untaken = coveredByAll(covered)
    .transitions.filter(({ taken, guard = '' }) => taken === 0 && !needsRareHistory.includes(guard))
    .map((each) => `${each.machine} ${placeOf(each)}`)
  t.deepEqual(
    untaken.filter((each) => !neverCaused.test(each)),
    [],
  )
})
