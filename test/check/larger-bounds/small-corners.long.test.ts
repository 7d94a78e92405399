/** The small corners: the rule that chooses them, and generated mistakes that show only when a step is repeated. */
// runner: computes
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { oneThread } from '../../../src/check/io/prober.js'
import {
  type SearchStage,
  stages,
  searchBeyond,
  VariantSearch,
} from '../../../src/check/io/variant-search.js'
import { formatSmallCorners } from '../../../src/check/larger-bounds/format-larger-bounds.js'
import { type Bounds, isIncluded } from '../../../src/check/larger-bounds/raise-bounds.js'
import {
  combinationsAround,
  smallRanges,
  smallStates,
} from '../../../src/check/larger-bounds/small-corners.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { temporaryFile } from '../../support/folders.js'
import { rotate } from '../../support/skips.js'
import { smallEngine } from '../../support/small-engine.js'

const { signal } = new AbortController()
const modelNamed = (name: string) => engine.models.find((model) => model.name === name)!
const ensemble = modelNamed('ensemble')
const own = { ...defaultsOf(ensemble), servers: 2, epochs: 1, transactions: 1, crashes: 0 }

test('the ranges name only bounds that their models have', (t) => {
  for (const [name, ranges] of Object.entries(smallRanges))
    for (const bound of Object.keys(ranges)) t.true(bound in modelNamed(name).bounds, `${name} ${bound}`)
})

/** Searches with an engine that only counts states, and whose walks see no difference. */
async function search(statesAt: (bounds: Bounds) => number, bounds: Bounds, isBrief = false) {
  const result = await smallEngine().runCheck({ model: 'quiet', bounds: {} }, oneThread, () => {}, signal)
  const covered = { transitions: [], exercised: false }
  const on = {
    ...smallEngine(),
    async *walkEach() {
      yield { met: [], walked: {}, covered }
    },
    async runCheck(request: { bounds: Bounds }, { states = Infinity }: { states?: number | undefined }) {
      const all = statesAt(request.bounds)
      return { ...result, covered, distinct: Math.min(all, states), exhausted: all <= states }
    },
  }
  const run = { request: { model: 'ensemble', bounds }, model: ensemble, result }
  return (await searchBeyond(on, run, { workers: 1, signal, isBrief })).ahead
}

const growth =
  (factor: number) =>
  ({ servers, epochs, transactions, crashes }: Bounds): number =>
    factor * 20 ** Number(servers) * Number(epochs) * 2 ** Number(transactions) * 4 ** Number(crashes)

for (const [factor, isBrief] of [
  [1, false],
  [8, true],
] as const)
  test(`a ${isBrief ? 'brief' : 'full'} search explores exactly the combinations that fit`, async (t) => {
    const { small } = await search(growth(factor), own, isBrief)
    const all = combinationsAround(own, ensemble)
    t.is(all.length, 2 * 4 * 10 * 5)
    t.deepEqual(
      all.filter((bounds) => small.some((largest) => isIncluded(bounds, largest))),
      all.filter((bounds) => growth(factor)(bounds) <= smallStates),
    )
  })

test("the small corners of a variant's own goal keep its servers and writes", async (t) => {
  const ahead = await search(growth(1), { ...own, servers: 3, transactions: 2, goal: 'OWN-1' })
  t.deepEqual(formatSmallCorners(ahead, 'ensemble'), [
    ['small', 'all states up to these epochs/transactions/crashes: with 3 servers 3/2/0, 1/3/0'],
  ])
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

async function isFound(t: ExecutionContext, mistake: Mistake, taken: readonly SearchStage[]) {
  t.timeout(900_000)
  const request = { model: 'ensemble', bounds: own, variant: fileOf(t, mistake) }
  const result = await engine.runCheck(request, oneThread, () => {}, signal)
  const beyond = new VariantSearch(engine, { request, model: ensemble, result }, { workers: 1, signal })
  for (const stage of taken) await beyond.take(stage)
  return { within: result.violations.length > 0, beyond: beyond.hasViolation }
}

test.serial('the small corners alone find that the third truncation is skipped', async (t) => {
  t.deepEqual(await isFound(t, ['follower', 'truncateLog', 3], ['exhaust']), { within: false, beyond: true })
})

for (const [declare, mistake] of rotate(test.serial, mistakes.filter(isWithinReach), 34))
  declare(
    `the default search finds a ${mistake[0]} that skips ${mistake[1]} at occurrence ${mistake[2]}`,
    async (t) => {
      const { within, beyond } = await isFound(t, mistake, stages)
      t.true(within || beyond)
    },
  )
