/** Runs client cases, several at once, each with a client and servers of its own. */
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { resultOf, type RunOptions, runPlayedCases } from '../suite/played-cases.js'
import type { Result } from '../suite/result.js'
import { AdapterFault } from './io/adapter.js'
import type { ClientCase } from './client-case.js'
import { ClientStage, type ClientStageOptions } from './client-stage.js'
import { clipped, shortened } from './transcript.js'

export interface ClientSuiteOptions extends ClientStageOptions, RunOptions {}

/** Results in the order of the cases. Throws {@link AdapterFault} if the adapter doesn't start, or breaks its format. */
export async function runClientSuite(
  cases: readonly ClientCase[],
  options: ClientSuiteOptions,
): Promise<readonly Result[]> {
  await rehearse(options)
  return runPlayedCases(cases, options, (each) => playClientCase(each, options))
}

/** Without a fault of the server, whatever goes wrong is the adapter's. */
async function rehearse(options: ClientStageOptions): Promise<void> {
  const stage = new ClientStage(options)
  const rehearsal = { name: 'WIRE-50: the adapter answers a call', rules: [], file: '' }
  const play = async (): Promise<void> => {
    await stage.start(await stage.door())
  }
  try {
    const { deviation, transcript } = await resultOf(rehearsal, play, { transcript: stage.lines })
    if (deviation === undefined) return
    const { output, ending } = stage.adapter
    const printed = ending === undefined && output !== '' ? `; it printed: ${output}` : ''
    const lines = transcript.map((line) => `\n  ${line}`).join('')
    throw new AdapterFault(`the first call on a healthy server fails: ${deviation.why}${printed}${lines}`)
  } finally {
    await stage.clear()
  }
}

/** Nanoseconds. A client takes a suite that stands still for longer for a silent server. */
const longestStandstill = 1e9

/** A case that fails while the suite stood still is played again, twice at most. */
export async function playClientCase(each: ClientCase, options: ClientStageOptions): Promise<Result> {
  for (let tries = 1; ; tries++) {
    const delays = monitorEventLoopDelay({ resolution: 50 })
    delays.enable()
    const result = await playOnce(each, options).finally(() => delays.disable())
    if (result.outcome !== 'broken' || delays.max < longestStandstill || tries === 3) return result
  }
}

async function playOnce(each: ClientCase, options: ClientStageOptions): Promise<Result> {
  const stage = new ClientStage(options)
  try {
    const result = await resultOf(each, () => each.play(stage), { transcript: [], choices: stage.choices })
    if (result.outcome === 'skipped') return result
    const printed =
      result.outcome === 'broken' ? stage.adapter.output.split('\n').filter(Boolean).slice(-3) : []
    return {
      ...result,
      transcript: [...shortened(stage.lines), ...printed.map((line) => `stderr: ${clipped(line)}`)],
    }
  } finally {
    await stage.clear()
  }
}
