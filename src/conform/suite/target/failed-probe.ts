/** Makes a probe's wrong answer the result of a case, which reports, waivers and baselines treat like any other. */
import type { Case } from '../case.js'
import type { Deviation } from '../oracle/deviation.js'
import type { Result } from '../result.js'
import { headingOf } from '../scripted-cases.js'
import { type Feature, features } from './target.js'

const folder = 'src/conform/suite/target/'

/** The probes that concern no single feature. */
export const probeTitles = [
  'a read has the zxid of the last write',
  'all timeouts have the same limits',
  'concurrent sessions have different ids',
  'the server keeps serving',
] as const

type ProbeTitle =
  | (typeof probeTitles)[number]
  | 'a session can be resumed'
  | `${string} is ${'answered' | 'offered'}`

/** A probe has a result only if it fails. */
export const isProbe = ({ file }: Case): boolean => file.startsWith(folder)

/** @param module the probe's file in this folder */
export function failedProbe(
  title: ProbeTitle,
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

export function findProbedFeature(id: string): string | undefined {
  if (id === 'a session can be resumed') return 'resumption'
  return Object.entries(features).find(
    ([feature, operations]) =>
      id === `${operations.split(', ')[0]!} is answered` || id === `${feature} is offered`,
  )?.[0]
}
