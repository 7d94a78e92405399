/** The search beyond the bounds of a variant that holds: its order, and its limits. */
// runner: computes, large
import test from 'ava'
import type { CoverageSummary } from '../../../src/check/coverage/coverage.js'
import type { Engine } from '../../../src/check/run/context.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import type { Job } from '../../../src/check/engine/jobs.js'
import { walk } from '../../../src/check/io/walk-space.js'
import { boundsToWalk, byDemand } from '../../../src/check/larger-bounds/demanded-bounds.js'
import { cornerTable, formatAhead } from '../../../src/check/larger-bounds/format-larger-bounds.js'
import { cornersAround, searchRanges } from '../../../src/check/larger-bounds/search-ranges.js'
import { boundsAbove, type Bounds } from '../../../src/check/larger-bounds/raise-bounds.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { summaryRows } from '../../../src/check/report/format-result.js'
import { idleEngine, modelNamed, quietResult, searchBeyond } from './search-beyond.js'

/** A run in which a variant's change handles an event. */
const changing = (machine: string, event: string): CoverageSummary => ({
  exercised: true,
  transitions: [{ machine, source: '', event, turn: 1, actions: [], rules: [], taken: 1, change: 'changed' }],
})

const firstRaised = (name: string, summary: CoverageSummary): string | undefined => {
  const model = modelNamed(name)
  return byDemand(boundsAbove(defaultsOf(model), model), model, summary)[0]?.raised
}

test('the faults that a change handles come first, then other faults', (t) => {
  t.is(firstRaised('ensemble', changing('follower', 'DISK_ERROR')), 'errors')
  t.is(firstRaised('ensemble', changing('leader', 'CLOSED')), 'partitions')
  t.is(firstRaised('ensemble', changing('server', 'START')), 'crashes')
  t.is(firstRaised('ensemble', changing('follower', 'PROPOSAL')), 'crashes')
  t.is(firstRaised('election', changing('election', 'LOOK')), 'lapses')
})

test('where a change makes no difference, bounds that bring about its events are tried first', (t) => {
  const model = modelNamed('restoration')
  const bounds = { ...defaultsOf(model), crashes: 0 }
  const tried = boundsToWalk(bounds, model, changing('restoration', 'LEADS'))
  const later = tried.findIndex((each) => each['later'] === true)
  const transactions = tried.findIndex((each) => each['transactions'] === 2)
  t.true(later < transactions, `${later} ${transactions}`)
})

test('walks of changing members try observers, and never more than seven servers', (t) => {
  const model = modelNamed('reconfiguration')
  const tried = boundsToWalk(defaultsOf(model), model, changing('leader', 'ACK'))
  const sizes = tried.map((each) =>
    ['servers', 'joining', 'observers', 'promoted'].reduce((sum, name) => sum + Number(each[name]), 0),
  )
  t.is(Math.max(...sizes), 7)
  t.true(tried.some((each) => each['observers'] === 1))
})

test('plans name only bounds that their models have', (t) => {
  for (const [name, { corners = [], ranges = {}, failovers = [], restart = {} }] of Object.entries(
    searchRanges,
  ))
    for (const bounds of [...corners.map((corner) => corner.bounds), ranges, ...failovers, restart])
      for (const bound of Object.keys(bounds)) t.true(bound in modelNamed(name).bounds, `${name} ${bound}`)
})

const ensemble = modelNamed('ensemble')
const usual = defaultsOf(ensemble)

test("corners keep the variant's other bounds, and leave out what its bounds include", (t) => {
  const around = cornersAround({ ...usual, servers: 4, errors: 1 }, ensemble).map(({ bounds }) => bounds)
  t.true(around.every(({ errors }) => errors === 1))
  t.false(around.some(({ servers, epochs }) => servers === 4 && epochs === 1))
  t.true(around.some(({ servers }) => servers === 2))
})

/** Searches with an engine that explores nothing. @param differsAt where the variant differs from the spec */
async function search(
  differsAt: (bounds: Bounds) => boolean,
  { workers = 1, isThorough = false, maxWalked = Infinity } = {},
) {
  const result = await quietResult()
  const unseen = changing('leader', 'ACK').transitions.map((each) => ({ ...each, differs: true as const }))
  const { on: idle, asked } = idleEngine((bounds) => ({
    transitions: differsAt(bounds) ? unseen : [],
    exercised: differsAt(bounds),
    ...(bounds['servers'] === 7 && { waived: ['no election'] as const }),
  }))
  const on: Engine = {
    ...idle,
    runJob: async (job, signal) =>
      Number(job.request.bounds['servers']) > maxWalked ? undefined : idle.runJob(job, signal),
  }
  const run = { request: { model: 'ensemble', bounds: usual }, model: ensemble, result }
  return { asked, result, ...(await searchBeyond(run, { on, workers, isThorough })) }
}

const shallow = cornersAround(usual, ensemble).filter(({ also }) => also === 'first states')

test('corners get many walks where the variant differs, and some everywhere else', async (t) => {
  const { ahead } = await search(({ transactions }) => Number(transactions) > 5)
  t.like(ahead.corners[0], { differs: true, complete: false, walks: 600 })
  t.like(ahead.corners.at(-1), { differs: false, states: 0, walks: 100 })
})

test('no walk is taken twice', async (t) => {
  const { asked } = await search(() => true)
  const inCorner = asked.flatMap(({ bounds, job }) =>
    job && 'walks' in job && !job.guided && bounds['transactions'] === 9 ? [[job.first, job.walks]] : [],
  )
  t.deepEqual(inCorner, [
    [0, 20],
    [20, 80],
    [100, 500],
  ])
})

test('two and three servers are swept, and two servers with each further feature', async (t) => {
  const swept = (await search(() => true)).asked.flatMap(({ bounds, job }) =>
    job && 'sweep' in job ? [bounds] : [],
  )
  t.deepEqual(swept.filter(({ servers }) => servers === 3).length, 1)
  for (const feature of ['observers', 'forwarded', 'partitions', 'errors', 'history', 'snap'])
    t.is(swept.filter((bounds) => bounds[feature] && bounds['servers'] === 2).length, 1, feature)
})

test('the table names a corner whose walks have not ended', async (t) => {
  const { ahead } = await search(() => true, { maxWalked: 6 })
  const rows = cornerTable(ahead.corners, { model: 'ensemble', bounds: usual })
  t.deepEqual(
    rows.filter((row) => row.at(-1)!.startsWith('nothing: ')).map(([servers]) => servers),
    ['7', '7'],
  )
})

test('the summary names an excuse that only a corner has used', async (t) => {
  const { ahead, result } = await search(() => true)
  const rows = summaryRows({ model: 'ensemble', bounds: usual }, result, { ahead })
  t.regex(rows.find(([name]) => name === 'waived')![1], /election/)
})

test('a thorough search also takes many walks in the corners without a difference', async (t) => {
  const { ahead } = await search(({ transactions }) => Number(transactions) > 5, { isThorough: true })
  t.true(ahead.corners.some(({ differs, walks }) => !differs && walks === 600))
})

test('a variant that differs nowhere gets every shallow corner, and long guided walks', async (t) => {
  const { asked, ahead } = await search(() => false)
  t.is(asked.filter(({ states }) => states).length, shallow.length)
  t.is(ahead.corners.filter(({ guidedSteps }) => guidedSteps === 200_000).length, 3)
})

test('limits count states, so that a busy machine and more workers reach the same verdict', async (t) => {
  const alone = await search(() => true)
  t.true(alone.asked.every(({ job, states, workers }) => job || (states! <= 100_000 && workers === 1)))
  const many = await search(() => true, { workers: 5 })
  t.deepEqual(many.ahead, alone.ahead)
  const sorted = ({ asked }: typeof many) => asked.map((each) => JSON.stringify(each)).sort()
  t.deepEqual(sorted(many), sorted(alone))
})

test('a model with costly steps has a budget, and the summary names what it left out', async (t) => {
  const result = { ...(await quietResult()), generated: 2000, distinct: 100 }
  const { on: idle, asked } = idleEngine(() => result.covered)
  const cut = async (job: Job, signal: AbortSignal) => ({ ...(await idle.runJob(job, signal)), isCut: true })
  const model = modelNamed('watcher')
  const request = { model: 'watcher', bounds: defaultsOf(model) }
  const { ahead } = await searchBeyond(
    { request, model, result },
    { on: { ...idle, runJob: cut as Engine['runJob'] } },
  )
  const steps = asked.reduce(
    (sum, { job, states }) => sum + (job && 'walks' in job ? job.maxSteps! : 20 * states!),
    0,
  )
  t.true(steps > 10_000 && steps < 300_000, `${steps} steps`)
  t.regex(
    formatAhead(ahead, request.bounds).at(-1)!.join(' '),
    /^budget left out states at .*--paths \d.*, and walks at/,
  )
})

test('walks end when their budget is used up', async (t) => {
  const request = { model: 'wire', bounds: defaultsOf(modelNamed('wire')) }
  const options = { request, seed: 1, walks: 1000, depth: 10, maxSteps: 1 }
  t.is((await walk(await spaceOf(request), options)).walks, 1)
})
