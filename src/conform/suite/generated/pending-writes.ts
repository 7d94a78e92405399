/** Generates random conformance cases of pipelined writes. A server must validate each write against the uncommitted ones (SERVICE-22). */
import * as fc from 'fast-check'
import { setUp, type GeneratedSubtree, surveyOf, writeIn } from './writes.js'

/** The lines of one burst of writes by two clients. The session of `ending` ends among them, with its ephemerals. */
function burstIn(subtree: GeneratedSubtree, ending: string): fc.Arbitrary<readonly string[]> {
  const writesBy = (...clients: readonly string[]) =>
    fc.array(
      fc.tuple(fc.constantFrom(...clients), writeIn(subtree)).map(([client, write]) => `${client}: ${write}`),
      { minLength: 6, maxLength: 12 },
    )
  return fc
    .tuple(writesBy('a', ending), writesBy('a'))
    .map(([before, after]) => [
      ...setUp(subtree).map((request) => `a: ${request}`),
      `${ending}: create ${subtree.root}/a`,
      ...[...before, `${ending}: closeSession`, ...after].map((line, at) => (at === 0 ? line : `  ${line}`)),
      ...surveyOf(subtree),
    ])
}

export const pendingWrites = (hasQuota: boolean): fc.Arbitrary<readonly string[]> =>
  fc
    .tuple(...['b', 'c', 'd'].map((client) => burstIn({ root: `/${client}`, hasQuota }, client)))
    .map((bursts) => bursts.flat())
