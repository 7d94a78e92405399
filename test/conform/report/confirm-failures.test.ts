/** Which new failures count on a server with a known race, on made-up results. */
// runner: computes
import test from 'ava'
import { emptyFile, type Entry } from '../../../src/conform/suite/baseline/baseline-file.js'
import { Baseline } from '../../../src/conform/suite/baseline/baseline.js'
import { confirmFailures, type Observation } from '../../../src/conform/suite/confirm-failures.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { notReached } from '../../../src/conform/suite/skip.js'
import { failedProbe } from '../../../src/conform/suite/target/failed-probe.js'
import { fails, isSkipped, passes } from './runs.js'

const name = 'TREE-49: a case'
const key = 'server case a case'
const race: Entry = { suite: 'server', kind: 'case', name: 'another', value: 'flaky' }
const limit: Entry = { suite: 'server', kind: 'behaviour', name: 'maxBuffer', value: '4096' }
const of = (...results: Result[]): Observation => ({ results })
const [good, bad] = [of(passes(name)), of(fails(name))]
const times = (count: number, each: Observation) => Array<Observation>(count).fill(each)

/** @returns also the number of further runs */
async function confirm(
  [first, ...later]: readonly Observation[],
  entries = [race, limit],
  isUpdating = false,
) {
  let runs = 0
  const baseline = new Baseline({ ...emptyFile, entries })
  const criteria = { suite: 'server', waivers: new Map(), baseline, isUpdating } as const
  const found = await confirmFailures(first!, criteria, async () => later[runs++]!)
  return { ...found, runs }
}

test('a new failure counts only if it recurs in five more runs', async (t) => {
  t.like(await confirm(times(6, bad)), { runs: 5, confirmed: [key] })
  t.like(await confirm([...times(5, bad), good]), { runs: 5, unconfirmed: [key] })
  t.like(await confirm([bad, good]), { runs: 1, unconfirmed: [key] })
})

test('no case runs again without a flaky line, during --update, or after a crash', async (t) => {
  t.like(await confirm([bad], [limit]), { runs: 0 })
  t.like(await confirm([bad], [race], true), { runs: 0 })
  t.like(await confirm([of(fails(name, 'it is down', { rule: 'WIRE-44' }))]), { runs: 0 })
})

test('a crash in a further run becomes the result', async (t) => {
  const crash = fails(name, 'it is down', { rule: 'WIRE-44' })
  t.like(await confirm([bad, { results: [crash], isLost: true }]), { results: [crash], confirmed: [key] })
})

test('a run in which a failed probe holds back the case counts neither way', async (t) => {
  const found = { rule: 'SERVICE-12', why: 'no reply', allowed: [] }
  const probe = failedProbe('sync is answered', 'try-operations', found, [], 'sync')
  const heldBack = of(probe, isSkipped(name, notReached('no reply', 'sync')))
  t.like(await confirm([bad, heldBack, ...times(5, bad)]), { runs: 6, confirmed: [key] })
  t.like(await confirm([heldBack, ...times(6, bad)]), {
    runs: 6,
    unconfirmed: ['server feature sync'],
    confirmed: [key],
  })
})

test('a changed behaviour counts unless a further run measures the recorded value', async (t) => {
  const [changed, recorded] = [1024, 4096].map((maxBuffer) => ({ ...good, behaviours: { maxBuffer } }))
  const keys = ['server behaviour maxBuffer']
  t.like(await confirm([changed!, good, recorded!]), { runs: 2, unconfirmed: keys })
  t.like(await confirm(times(6, changed!)), { runs: 5, confirmed: keys })
})
