/** `zoospec replay --on-servers`: makes simulated servers follow a counterexample. */
import type { Counterexample } from '../../check/model/counterexample.js'
import { followCounterexample } from '../../simulate/on-servers/follow-counterexample.js'
import { followedJson, formatFollowed } from '../../simulate/on-servers/format-followed.js'
import { spaceOf } from '../../check/io/requested-space.js'
import type { Output } from '../terminal/output.js'
import { logLines } from '../terminal/server-log.js'
import type { Arguments } from '../usage.js'

export async function replayOnServers(
  counterexample: Counterexample,
  flags: Arguments['flags'],
  output: Output,
): Promise<number> {
  const { plain } = await spaceOf(counterexample.request)
  const followed = await followCounterexample(
    counterexample,
    plain,
    flags.has('log') ? logLines(output) : undefined,
  )
  output.write(
    flags.has('json')
      ? followedJson(counterexample, followed)
      : formatFollowed(counterexample, followed, output.look),
  )
  return followed.broken === null ? 0 : 1
}
