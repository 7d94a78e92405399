/** Writes an ava test that replays a counterexample, and fails until the violation is gone. */
import { dirname } from 'node:path'
import type { Counterexample } from '../model/counterexample.js'
import { formatRequest } from '../report/format-counterexample.js'
import { requestFrom } from './counterexample-files.js'

/**
 * The source of the test. It imports ava and `zoospec/replay`. @param out its path, to which the counterexample's paths
 * are relative
 */
export function formatReplayTest(counterexample: Counterexample, out: string): string {
  const { violation, request } = counterexample
  const kept: Counterexample = { ...counterexample, request: requestFrom(request, dirname(out)) }
  const isTyped = /\.[mc]?ts$/.test(out)
  const title = `${violation.rule}: ${violation.name} (${formatRequest(request)})`
  return `/** Replays a counterexample: fails until the violation is gone. Written by \`zoospec replay --as-test\`. */
import test from 'ava'
import { replayCounterexample${isTyped ? ', type Counterexample' : ''} } from 'zoospec/replay'

const counterexample${isTyped ? ': Counterexample' : ''} = ${JSON.stringify(kept, null, 2)}

test(${JSON.stringify(title)}, async (t) => {
  const { violation, told } = await replayCounterexample(counterexample, import.meta.url)
  t.is(violation, null, told)
})
`
}
