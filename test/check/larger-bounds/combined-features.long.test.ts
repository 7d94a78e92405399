/** Mistakes that show only where two features meet, and that their own bounds leave out. */
// runner: computes
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import test from 'ava'
import { explainUnexercised } from '../../../src/check/coverage/untested-parts.js'
import { engine } from '../../../src/check/io/engine.js'
import { searchRanges } from '../../../src/check/larger-bounds/search-ranges.js'
import type { Bounds } from '../../../src/check/larger-bounds/raise-bounds.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { featuresPage, withFeatures } from '../../../tools/generate/model-features.js'
import { signal, startSearch } from './search-beyond.js'

const options = { walk: false, seed: 1, workers: 1, resume: false, maxViolations: 1 }

async function explore(name: string, bounds: Bounds, change?: string) {
  const model = engine.models.find((each) => each.name === name)!
  const variant = change && { variant: fileURLToPath(new URL(`../changes/${change}.js`, import.meta.url)) }
  const request = { model: name, bounds: { ...defaultsOf(model), ...bounds }, ...variant }
  return { model, request, result: await engine.runCheck(request, options, () => {}, signal) }
}

for (const { bounds } of searchRanges['answers']!.corners!.filter((corner) => corner.bounds['lagging'])) {
  test.serial(`SERVICE-33: a sync needs its own trip beside ${bounds['servers']} voters`, async (t) => {
    t.is((await explore('answers', bounds)).result.verdict, 'holds')
    t.deepEqual(
      (await explore('answers', { ...bounds, lagging: false }, 'shared-sync')).result.violations,
      [],
    )
    t.is((await explore('answers', bounds, 'shared-sync')).result.violations[0]?.violation.rule, 'SERVICE-33')
  })
}

for (const isBrief of [false, true])
  test.serial(
    `a ${isBrief ? 'brief' : 'full'} search begins with the feature that a change needs`,
    async (t) => {
      const run = await explore('reconfiguration', { crashes: 0 }, 'unweighted-pending')
      t.is(run.result.verdict, 'not exercised')
      t.regex(
        explainUnexercised(run.result.covered),
        /RECONFIG.* is taken, but always with the spec's result/,
      )
      const { model } = await startSearch(run, { stages: ['sample', 'follow'], isBrief })
      t.truthy(model.violation)
    },
  )

test.serial(
  "a search adds that feature to the model's default bounds, also if another model differs",
  async (t) => {
    const run = await explore('ensemble', { servers: 2, epochs: 1, crashes: 0 }, 'observers-accept')
    const other = await explore('ensemble', { ...run.request.bounds, observers: 1 }, 'observers-accept')
    const { model } = await startSearch(run, {
      stages: ['sample', 'follow'],
      elsewhere: [other.result.covered],
    })
    t.truthy(model.violation)
  },
)

test.serial('ELECTION-87: walks in the corners find a restarted server that never joins', async (t) => {
  const run = await explore('election', { servers: 2 }, 'one-round-to-join')
  t.truthy((await startSearch(run, { stages: ['sample'] })).model.violation)
})

test('the table of features is fresh (npm run generate model-features)', (t) => {
  const page = readFileSync(featuresPage, 'utf8')
  t.is(withFeatures(page), page)
})
