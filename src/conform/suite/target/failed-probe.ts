/** Makes a probe's wrong answer the result of a case, which reports, waivers and baselines treat like any other. */
import type { Case } from '../case.js'
import type { Deviation } from '../oracle/deviation.js'
import type { Result } from '../result.js'
import { headingOf } from '../scripted-cases.js'
import type { Feature } from './target.js'

const folder = 'src/conform/suite/target/'

/** A probe has a result only if it fails. */
export const isProbe = ({ file }: Case): boolean => file.startsWith(folder)

/** @param module the probe's file in this folder */
export function failedProbe(
  title: string,
  module: string,
  found: Omit<Deviation, 'line'>,
  transcript: readonly string[],
  feature?: Feature,
): Result {
  const { rule } = found
  const of = headingOf({
    name: `${rule}: ${title}`,
    rules: [rule],
    file: `${folder}${module}.ts`,
  })
  return {
    case: feature === undefined ? of : { ...of, feature },
    outcome: 'failed',
    deviation: { ...found, line: undefined },
    transcript,
    decided: [],
    seconds: 0,
  }
}
