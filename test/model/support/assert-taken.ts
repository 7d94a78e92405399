/** Ties a model test to the rules whose transitions it takes. The site and `zoospec explain` list the test under these rules. */
import type { ExecutionContext } from 'ava'

/**
 * @param taken the rules of the transitions that the test has compared
 * @param rules ids, separated by white space. It must be a literal, because `tools/traceability` reads it from the test's source.
 */
export function assertTaken(t: ExecutionContext, taken: Iterable<string>, rules: string): void {
  const found = new Set(taken)
  const missed = rules.split(/\s+/).filter((rule) => !found.has(rule))
  t.deepEqual(missed, [], 'the test took no transition of these rules')
}
