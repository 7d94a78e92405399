/** Makes a probe's wrong answer the result of a case, which reports, waivers and baselines treat like any other. */
import type { Deviation } from '../oracle/deviation.js'
import type { Result } from '../result.js'
import { headingOf } from '../scripted-cases.js'

/** @param module the probe's file in this folder */
export function failedProbe(
  title: string,
  module: string,
  found: Omit<Deviation, 'line'>,
  transcript: readonly string[],
): Result {
  const { rule } = found
  const of = headingOf({
    name: `${rule}: ${title}`,
    rules: [rule],
    file: `src/conform/suite/target/${module}.ts`,
  })
  return {
    case: of,
    outcome: 'broken',
    deviation: { ...found, line: undefined },
    transcript,
    decided: [],
    seconds: 0,
  }
}
