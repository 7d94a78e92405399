/** `--only TEXT`, which may be repeated, and the cases that such flags leave out. */
import type { ConformanceClass } from '../../base/rules/rule-clauses.js'
import type { UnselectedCases } from '../../conform/suite/report/formats.js'
import { UsageError } from '../usage.js'
import { SelectionError, selectNamed } from '../../conform/suite/select-cases.js'

/** Throws {@link UsageError} for a text that selects nothing. @param where narrows "no case" in that message */
export const selectByName = <Each extends { readonly name: string }>(
  all: readonly Each[],
  only: readonly string[],
  where = '',
): readonly Each[] => refuseWrongSelection(() => selectNamed(all, only, where))

/** Reports a mistake in the selection of cases as one of the command line. */
export function refuseWrongSelection<T>(select: () => T): T {
  try {
    return select()
  } catch (error) {
    throw error instanceof SelectionError ? new UsageError(error.message) : error
  }
}

const selectingFlags = [
  'case',
  'quick',
  'class',
  'level',
  'only',
  'except',
  'shard',
  'walk',
  'fsync-delay',
] as const

/** @param classes the class of each case that the flags leave out */
export function describeUnselected(
  classes: readonly ConformanceClass[],
  flags: Partial<Record<(typeof selectingFlags)[number], unknown>>,
): UnselectedCases {
  const given = selectingFlags.filter((name) => [flags[name] || []].flat().length > 0)
  return {
    classes,
    isNarrowed: given.length > 0,
    remedy: `omit ${given.map((name) => `--${name}`).join(' and ')}`,
  }
}
