/** `zoospec/replay`: the function that tests written by `replay --as-test` call. */
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { engine } from './engine.js'
import type { Counterexample, Violation } from '../model/counterexample.js'
import { locateRequest } from './counterexample-files.js'
import { noPaint } from '../../base/text/colors.js'
import { validateReplay } from '../replay/replay-counterexample.js'
import { formatReplay } from '../report/format-replay.js'

export type { Counterexample } from '../model/counterexample.js'

/** The violation at the end of a replay, and the replay as text. */
export interface ReplayVerdict {
  /** Null when the violation is gone. An undecided replay returns the recorded one. */
  readonly violation: Violation | null
  readonly told: string
}

/**
 * Replays a counterexample on the current spec. @param from the caller's `import.meta.url`, to which the
 * counterexample's paths are relative
 */
export async function replayCounterexample(
  counterexample: Counterexample,
  from: string,
): Promise<ReplayVerdict> {
  const request = locateRequest(counterexample.request, [dirname(fileURLToPath(from)), '.'])
  const replayed = validateReplay(counterexample, await engine.replayable(request))
  return {
    violation: replayed.undecided === undefined ? replayed.violation : counterexample.violation,
    told: formatReplay(counterexample, replayed, { width: 100, paint: noPaint }),
  }
}
