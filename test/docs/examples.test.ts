/** The examples of `docs/examples`: the reference lists each, and the small ones behave as their comments say. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import type { Model } from '../../src/check/model/model.js'
import { engine } from '../../src/check/io/engine.js'
import { loadModel } from '../../src/check/io/model-file.js'
import { explore, firstBroken } from '../check/models/explore-model.js'
import { exampleFile } from '../support/example-variant.js'
import { defaultsOf } from '../../src/check/model/model-options.js'
import { inGate } from '../support/skips.js'

test('the reference of variants lists every example for the checker, and guides link the rest', (t) => {
  const listed = readFileSync('spec/variants/README.md', 'utf8').matchAll(/^\| \[.*?\]\(\S*examples\/(.*?)\)/gm)
  const linked = ['client', 'importing', 'running', 'check', 'conform', 'writing-a-client'].flatMap((guide) => [
    ...readFileSync(`docs/${guide}.md`, 'utf8').matchAll(/\]\(examples\/(.*?)\)/g),
  ])
  const files = [...new Set([...listed, ...linked].map(([, file]) => file))]
  t.deepEqual(files.toSorted(), readdirSync('docs/examples').toSorted())
})

const goalOf = async (goal: string) => {
  const usual = defaultsOf(engine.models.find(({ name }) => name === 'ensemble')!)
  const request = {
    model: 'ensemble',
    bounds: { ...usual, servers: 2, epochs: 2, transactions: 0, crashes: 1, goal },
    variant: exampleFile('goals'),
  }
  const options = { walk: false, seed: 1, workers: 1, resume: false, maxViolations: 1 }
  return engine.runCheck(request, options, () => {}, new AbortController().signal)
}

inGate(test)('goals: a goal is reachable, unreachable without repairs, or required from some states only', async (t) => {
  t.is((await goalOf('MINE-1')).verdict, 'holds')
  const [lost] = (await goalOf('MINE-2')).violations
  t.is(lost?.violation.rule, 'MINE-2')
  t.deepEqual(
    lost?.steps.map(({ text }) => text),
    ['server 1 crashes'],
  )
  t.is((await goalOf('MINE-3')).verdict, 'holds')
  await t.throwsAsync(goalOf('MINE-33'), { message: /has no goal MINE-33.*did you mean MINE-3\?/ })
})

const lease = (bounds: Readonly<Record<string, number | string>>): Promise<Model<unknown, unknown>> =>
  loadModel({ model: exampleFile('lease-reads'), bounds })
const brokenRule = async (bounds: Parameters<typeof lease>[0]) => (await firstBroken(await lease(bounds)))[0]

for (const [length, drift] of [
  [1, 0],
  [3, 1],
  [2, 3],
] as const)
  test(`lease-reads: a lease of ${length} with a drift of ${drift} is safe if servers wait for both, and no shorter`, async (t) => {
    const result = await explore(await lease({ lease: length, drift, wait: length + drift }))
    t.true(result.verdict === 'holds' && result.exhausted)
    t.is(await brokenRule({ lease: length, drift, wait: length + drift - 1 }), 'LEASE-1')
  })

test('lease-reads: a lease must count from when PING was sent, and a restarted server must wait', async (t) => {
  for (const wait of [4, 7]) t.is(await brokenRule({ from: 'answer', wait }), 'LEASE-1')
  t.is(await brokenRule({ waitAtStart: 3 }), 'LEASE-1')
  t.is((await explore(await lease({ waitAtStart: 4 }))).verdict, 'holds')
})
