/** The ranges of small bounds: the rule that chooses them, and generated mistakes that show only when a step is repeated. */
// runner: computes
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { oneThread } from '../../../src/check/engine/engine-options.js'
import type { Engine } from '../../../src/check/run/context.js'
import { probeAll } from '../../../src/check/run/search/run-probes.js'
import { formatSmallCorners } from '../../../src/check/larger-bounds/format-larger-bounds.js'
import { rangesAround } from '../../../src/check/larger-bounds/search-ranges.js'
import { findLargest, isBroken, type Subject } from '../../../src/check/larger-bounds/probe.js'
import type { Bounds } from '../../../src/check/larger-bounds/raise-bounds.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { temporaryFile } from '../../support/folders.js'
import { rotate } from '../../support/skips.js'
import { modelNamed, quietResult, signal, startSearch } from './search-beyond.js'

const ensemble = modelNamed('ensemble')
const own = { ...defaultsOf(ensemble), servers: 2, epochs: 1, transactions: 1, crashes: 0 }

function probeRanges(on: Engine, subject: Subject) {
  const ranges = rangesAround(subject.request.bounds, subject.model)
  const probes = ranges.map((range) => ({ method: 'range', ...range, states: 100_000 }) as const)
  return probeAll(subject, probes, { on, workers: 1, signal })
}

/** The row `small`, from an engine that only counts states. */
async function listSmall(name: string, bounds: Bounds, statesAt: (bounds: Bounds) => number) {
  const on: Engine = {
    ...engine,
    async runCheck(request, { states = Infinity }) {
      const all = statesAt(request.bounds)
      return { ...(await quietResult()), distinct: Math.min(all, states), exhausted: all <= states }
    },
  }
  const outcomes = await probeRanges(on, { request: { model: name, bounds }, model: modelNamed(name) })
  return formatSmallCorners({ small: findLargest(outcomes) }, name)[0]![1]
}

test('a model that is not swept gets a run for each combination that fits', async (t) => {
  const statesAt = ({ servers, rounds, epochs, crashes }: Bounds) =>
    20 ** Number(servers) * Number(rounds) * 2 ** Number(epochs) * 30 ** Number(crashes)
  t.is(
    await listSmall('election', defaultsOf(modelNamed('election')), statesAt),
    'all states up to these rounds/epochs/crashes: with 2 servers 4/1/1, 2/2/1, 4/3/0, 1/3/1; with 3 servers 4/1/0, 3/2/0, 1/3/0',
  )
})

test("the ranges of a variant's own goal keep its servers and writes", async (t) => {
  const statesAt = ({ servers, epochs, transactions, crashes }: Bounds) =>
    20 ** Number(servers) * Number(epochs) * 2 ** Number(transactions) * 4 ** Number(crashes)
  t.is(
    await listSmall('ensemble', { ...own, servers: 3, transactions: 2, goal: 'OWN-1' }, statesAt),
    'all states up to these epochs/transactions/crashes: with 3 servers 3/2/0, 1/3/0',
  )
})

type Mistake = readonly [machine: string, action: string, occurrence: number]

function fileOf(t: ExecutionContext, mistake: Mistake): string {
  const generator = JSON.stringify(new URL('../changes/skip-occurrence.js', import.meta.url).href)
  return temporaryFile(
    t,
    'change.mjs',
    `import { skipOccurrence } from ${generator}
export const variant = skipOccurrence(...${JSON.stringify(mistake)})\n`,
  )
}

/** The actions without which two servers violate a rule. */
const needed = {
  follower: [
    'sendInfo',
    'rememberEpoch',
    'writeAcceptedEpoch',
    'ackEpoch',
    'ackEpochAgain',
    'beginTrunc',
    'truncateLog',
    'takeSnapshotOver',
    'keepProposal',
    'keepCommit',
    'writeSynchronized',
    'logCommitted',
    'ackNewLeader',
    'startServing',
    'takeProposal',
    'commit',
    'ackLogged',
    'catchUpWithLog',
  ],
  leader: [
    'beginLeading',
    'addLearner',
    'keepLearner',
    'addLateLearner',
    'writeAcceptedEpoch',
    'offerEpoch',
    'acceptLearner',
    'synchronizeWaiting',
    'synchronizeLate',
    'addSynced',
    'establish',
    'sendUptodate',
    'propose',
    'ackOwn',
    'dropLearner',
    'catchUpWithLog',
  ],
}
const mistakes = Object.entries(needed).flatMap(([machine, actions]) =>
  actions.flatMap((action) => [2, 3].map((occurrence) => [machine, action, occurrence] as const)),
)

/** No search reaches a third synchronization that has committed writes to log. */
const isWithinReach = ([, action, occurrence]: Mistake) => action !== 'logCommitted' || occurrence < 3

async function ownRunOf(t: ExecutionContext, mistake: Mistake) {
  t.timeout(1_800_000)
  const request = { model: 'ensemble', bounds: own, variant: fileOf(t, mistake) }
  return { request, model: ensemble, result: await engine.runCheck(request, oneThread, () => {}, signal) }
}

test.serial('the ranges alone find that the third truncation is skipped', async (t) => {
  const run = await ownRunOf(t, ['follower', 'truncateLog', 3])
  t.deepEqual(run.result.violations, [])
  t.true((await probeRanges(engine, run)).some(isBroken))
})

for (const [declare, mistake] of rotate(test.serial, mistakes.filter(isWithinReach), 34))
  declare(
    `the default search finds a ${mistake[0]} that skips ${mistake[1]} at occurrence ${mistake[2]}`,
    async (t) => {
      const run = await ownRunOf(t, mistake)
      t.truthy(run.result.violations[0] ?? (await startSearch(run)).model.violation)
    },
  )
