/** Runs `zoospec check --variant FILE --no-beyond` in this thread, silently, and only up to the first violation. */
import { noPaint } from '../../../src/base/text/colors.js'
import { engine } from '../../../src/check/io/engine.js'
import type { Engine } from '../../../src/check/run/context.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import type { Output } from '../../../src/cli/terminal/output.js'

/** By the command's exit code. */
export const outcomes = ['holds', 'violated', 'failed', 'not exercised'] as const
export type Outcome = (typeof outcomes)[number]

/** Ends the command before it saves a counterexample. */
class EarlyOutcome extends Error {
  constructor(readonly outcome: Outcome) {
    super(outcome)
  }
}

const inThisThread: Engine = {
  ...engine,
  async runCheck(request, { states: maxStates }, _onProgress, signal) {
    const result = await exploreSpace(await spaceOf(request), { request, maxStates, signal })
    if (result.verdict === 'violated' || result.verdict === 'failed') throw new EarlyOutcome(result.verdict)
    return result
  },
}

const silent: Output = { write() {}, aside: { write() {} }, look: { width: 100, paint: noPaint } }

export async function checkFile(file: string): Promise<Outcome> {
  const args = ['--variant', file, '--no-beyond', '--json']
  try {
    return outcomes[await checkWith(inThisThread, args, silent, new AbortController().signal)]!
  } catch (error) {
    if (error instanceof EarlyOutcome) return error.outcome
    throw error
  }
}
