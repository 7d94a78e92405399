/** Checks operators' procedures in tests. */
import { readFileSync } from 'node:fs'
import { procedureSpace } from '../../src/check/models/lists/procedure-space.js'
import { exploreSpace, requestOf } from '../../src/check/io/explore-space.js'

export const folder = 'spec/reconfiguration/procedures'

/** The rule that a procedure breaks with the length of the shortest path to it, or `holds`. No server crashes unless `bounds` says so. */
export async function verdictOf(
  text: string,
  bounds: Readonly<Record<string, number | boolean>> = {},
  maxStates = 3_000_000,
): Promise<readonly [rule: string, steps: number]> {
  const result = await exploreSpace(procedureSpace('own.txt', text, { crashes: 0, ...bounds }), {
    request: requestOf('own.txt'),
    maxStates,
  })
  const [first] = result.violations
  return first === undefined ? [result.verdict, 0] : [first.violation.rule, first.steps.length]
}

export const shipped = (name: string): string => readFileSync(`${folder}/${name}.txt`, 'utf8')
