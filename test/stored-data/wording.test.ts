/** Counterexamples of 5ab5cf12 have codes and permissions as numbers. `walks.json.gz` has random walks in that commit's words. */
// runner: computes, large
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import test from 'ava'
import { engine } from '../../src/check/io/engine.js'
import type { Counterexample } from '../../src/check/model/counterexample.js'
import { replay } from '../../src/check/replay/replay-counterexample.js'

const recorded = gunzipSync(readFileSync('test/stored-data/files/5ab5cf12/walks.json.gz')).toString()

for (const [model, number, other] of [
  ['acl', 'anyone:31', 'anyone:30'],
  ['tree', 'perms 31', 'perms 30'],
  ['watcher', 'comes to 0', 'comes to -101'],
] as const)
  test(`a walk of ${model} that 5ab5cf12 wrote differs only if a number does`, async (t) => {
    const differs = async (text: string) => {
      const walks = (JSON.parse(text) as Counterexample[]).filter(({ request }) => request.model === model)
      const spec = await engine.replayable(walks[0]!.request)
      return walks.map((each) => replay(each, spec)).some((each) => (each.differs ?? each.diverged) !== null)
    }
    t.false(await differs(recorded))
    t.true(await differs(recorded.replaceAll(number, other)))
  })
