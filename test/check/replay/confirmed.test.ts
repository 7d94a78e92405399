/** Counterexamples are replayed on the plain machines, so a bug in the checker is reported as one, not as a violation. */
// runner: computes, alone, large
import test from 'ava'
import { rmSync } from 'node:fs'
import type { CheckResult } from '../../../src/check/engine/check-result.js'
import type { Counterexample } from '../../../src/check/model/counterexample.js'
import { formatCounterexample } from '../../../src/check/report/format-counterexample.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { walk } from '../../../src/check/io/walk-space.js'
import { noPaint } from '../../../src/base/text/colors.js'
import { newFolder } from '../../support/folders.js'
import { makeWrongSpace, wrongSpace } from './wrong-space.js'

const request = requestOf('ensemble')

const runs: Readonly<Record<string, () => Promise<Pick<CheckResult, 'verdict' | 'violations'>>>> = {
  'with symmetry': () => exploreSpace(makeWrongSpace(), { request }),
  'several workers': () => exploreSpace(wrongSpace, { request, workers: 2 }),
  async 'a checkpoint'() {
    const directory = newFolder()
    try {
      await exploreSpace(makeWrongSpace(), { request, maxDepth: 8, checkpoint: { directory } })
      return await exploreSpace(makeWrongSpace(), { request, resume: directory })
    } finally {
      rmSync(directory, { recursive: true })
    }
  },
  async 'walks, made short'() {
    const { verdict, violations } = await walk(makeWrongSpace(), { request, seed: 1, walks: 50, depth: 100 })
    return { verdict, violations: violations.map(({ counterexample }) => counterexample) }
  },
}

for (const [how, run] of Object.entries(runs))
  test(`${how}: a counterexample that does not replay is a fault of the checker`, async (t) => {
    const { verdict, violations } = await run()
    t.is(verdict, 'failed')
    t.is(violations.length, 1)
    const [found] = violations as [Counterexample]
    t.is(found.violation.rule, 'checker')
    t.regex(
      found.violation.found,
      /^reported as a violation of BROADCAST-77 .*, but step \d+, .* is not allowed there/,
    )
    t.true(found.steps.length > 10, 'the path as far as it went')
    const told = formatCounterexample(found, { width: 200, paint: noPaint })
    t.regex(told, /bug in zoospec.*\n?.*report it/)
  })
