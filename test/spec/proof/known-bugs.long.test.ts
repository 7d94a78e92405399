/** The known bugs of `ensemble` leave the proof where `docs/prove.md` says, and the others don't. */
// runner: computes, alone
import { readFileSync } from 'node:fs'
import test from 'ava'
import { lemmas } from '../../../spec/proof/zab-lemmas.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { engine } from '../../../src/check/io/engine.js'
import { departureOnPath } from '../../../src/check/run/search/search-departure.js'
import { keptCounterexamples } from '../../support/kept-counterexamples.js'
import { rotate } from '../../support/skips.js'
import { leaves, reasons, uncoveredRules } from './classified-changes.js'
import { figuresOf, sumsOf } from './figures.js'

const page = readFileSync('docs/prove.md', 'utf8')
const rows = Array.from(page.matchAll(/^\| (PROOF-\d+): (.*?) \|(.*)\|$/gm), ([, rule, says, bugs]) => ({
  rule: rule!,
  says,
  bugs: bugs!,
}))
const listed = rows.flatMap(({ rule, bugs }) =>
  Array.from(bugs.matchAll(/\]\((.+?\.txt)\)(?:, step (\d+) of (\d+))?/g), ([, link, step, of]) => ({
    file: `docs/${link}`,
    rule,
    step,
    of: Number(of),
  })),
)

const bugs = keptCounterexamples()
  .filter((file) => file.startsWith('docs/bugs/'))
  // Its shortest path ends at a packet without a rule, before any write is wrong.
  .map((file) => (file.endsWith('/zookeeper-1549.txt') ? 'docs/findings/two-trees.txt' : file))
  .map((file) => ({ file, counterexample: readCounterexampleFile(file) }))
  .filter(({ counterexample }) => counterexample.request.model === 'ensemble')
  .map(({ file, counterexample }) => ({
    file,
    counterexample,
    // The snapshot of ZOOKEEPER-3104 has the right writes, under an earlier zxid.
    outcome: file.endsWith('/zookeeper-3104.txt')
      ? reasons.other
      : (uncoveredRules[counterexample.violation.rule] ?? leaves),
  }))

for (const [declare, { file, counterexample, outcome }] of rotate(test.serial, bugs, 7))
  declare(`PROOF-55: ${file}: ${outcome}`, async (t) => {
    const { verdict, says } = await departureOnPath(engine, counterexample)
    if (outcome !== leaves) return void t.is(verdict, 'open', says)
    const [, step, rule] = /^in step (\d+) .*The lemma (PROOF-\d+) needs it/.exec(says) ?? []
    t.deepEqual(
      listed.find((each) => each.file === file),
      { file, rule, step, of: counterexample.steps.length },
      says,
    )
  })

test('the page quotes its lemmas correctly, and has exactly the bugs that leave the proof', (t) => {
  for (const { rule, says } of rows)
    t.is(says, Object.values(lemmas).find((each) => each.rule === rule)?.says)
  const leaving = bugs.filter(({ outcome }) => outcome === leaves)
  t.deepEqual(listed.map(({ file }) => file).toSorted(), leaving.map(({ file }) => file).toSorted())
})

test('src/check/README.md counts the known bugs as they are classified', (t) => {
  t.deepEqual(figuresOf('known bugs'), sumsOf(bugs.map(({ outcome }) => outcome)))
})
