/** Plausible protocol changes with their expected verdicts: never `holds` for a variant that was not tested. */
// runner: computes
import test from 'ava'
import { fileURLToPath } from 'node:url'
import { isWithin } from '../../../src/check/larger-bounds/raise-bounds.js'
import { engine } from '../../../src/check/io/engine.js'
import type { CompleteRun } from '../../../src/check/larger-bounds/probe.js'
import type { ModelRequest } from '../../../src/check/model/counterexample.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { smallEngine } from '../../support/small-engine.js'
import { searchBeyond } from '../larger-bounds/search-beyond.js'

interface ChangeTrial {
  readonly change: string
  readonly model: string
  readonly bounds: Readonly<Record<string, number | boolean>>
  readonly verdict: string
  /** The rule that is broken. */
  readonly rule?: string
}

const tries: readonly ChangeTrial[] = [
  { change: 'no-wait', model: 'election', bounds: { servers: 2 }, verdict: 'holds' },
  { change: 'zxid-first', model: 'election', bounds: { servers: 2 }, verdict: 'not exercised' },
  {
    change: 'zxid-first',
    model: 'election',
    bounds: { servers: 2, unequal: true },
    verdict: 'violated',
    rule: 'ELECTION-80',
  },
  { change: 'observers-in-discovery', model: 'ensemble', bounds: { servers: 2 }, verdict: 'not exercised' },
  { change: 'stale-leaderinfo', model: 'ensemble', bounds: { servers: 2 }, verdict: 'not exercised' },
  {
    change: 'stale-leaderinfo',
    model: 'ensemble',
    bounds: { epochs: 3, crashes: 2, transactions: 0 },
    verdict: 'violated',
    rule: 'BROADCAST-79',
  },
  // What is sent in the step that closes its connection arrives before the end, or never.
  { change: 'farewell', model: 'ensemble', bounds: { epochs: 1, transactions: 0 }, verdict: 'holds' },
  {
    change: 'unheard-farewell',
    model: 'ensemble',
    bounds: { epochs: 1, transactions: 0 },
    verdict: 'violated',
    rule: 'BROADCAST-82',
  },
  // One server that stays down stops all writes.
  ...['all-must-acknowledge', 'all-and-majority', 'all-or-no-writes'].map((change) => ({
    change,
    model: 'ensemble',
    bounds: { epochs: 1 },
    verdict: 'violated',
    rule: 'BROADCAST-85',
  })),
  { change: 'process-ends', model: 'ensemble', bounds: {}, verdict: 'holds' },
]
const options = { walk: false, seed: 1, workers: 1, resume: false, maxViolations: 1 }
const never = new AbortController().signal

const modelOf = (name: string) => engine.models.find((model) => model.name === name)!

function requestOf({ change, model, bounds }: Pick<ChangeTrial, 'change' | 'model' | 'bounds'>) {
  const variant = fileURLToPath(new URL(`./${change}.js`, import.meta.url))
  return { model, bounds: { ...defaultsOf(modelOf(model)), ...bounds }, variant }
}

for (const tried of tries)
  test.serial(`${tried.change} with ${JSON.stringify(tried.bounds)}: ${tried.verdict}`, async (t) => {
    const result = await engine.runCheck(requestOf(tried), options, () => {}, never)
    t.is(result.verdict, tried.verdict as typeof result.verdict)
    t.is(result.violations[0]?.violation.rule, tried.rule)
    const changed = result.covered.transitions.filter(({ change }) => change !== undefined)
    t.true(changed.length > 0)
    t.is(
      changed.some(({ differs }) => differs),
      tried.verdict !== 'not exercised',
    )
  })

/** A complete run in which a variant made no difference. */
async function unexercised(request: ModelRequest): Promise<CompleteRun> {
  const result = await smallEngine().runCheck({ model: 'quiet', bounds: {} }, options, () => {}, never)
  return { request, model: modelOf(request.model), result: { ...result, verdict: 'not exercised' } }
}

test.serial('where a change makes no difference, larger bounds are found at which it does', async (t) => {
  const wanted = [
    { change: 'zxid-first', model: 'election', bounds: { servers: 2 }, min: { unequal: true } },
    { change: 'observers-in-discovery', model: 'ensemble', bounds: { servers: 2 }, min: { observers: 1 } },
    { change: 'claims-restored', model: 'restoration', bounds: { servers: 2 }, min: { servers: 3 } },
  ]
  for (const { min, ...tried } of wanted) {
    const request = requestOf(tried)
    const { exercise: found } = await searchBeyond(await unexercised(request))
    t.not(found, null)
    t.true(isWithin(min, found!.bounds))
    const raised = Object.entries(found!.bounds).filter(([name, value]) => value > request.bounds[name]!)
    t.deepEqual(
      raised.map(([name]) => name),
      Object.keys(min),
    )
  }
})

test.serial('the search for such bounds ends when it is told to, whatever they would take', async (t) => {
  const request = requestOf({ change: 'changes-nothing', model: 'broadcast', bounds: {} })
  const started = performance.now()
  const { exercise } = await searchBeyond(await unexercised(request), {
    signal: AbortSignal.timeout(3000),
  })
  t.is(exercise, null)
  t.true(performance.now() - started < 30_000)
})
