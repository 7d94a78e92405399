/** `--only TEXT`, which may be repeated, and the cases that such flags leave out. */
import type { ConformanceClass } from '../../base/rules/rule-clauses.js'
import type { UnselectedCases } from '../../conform/suite/report/report.js'
import { UsageError } from '../usage.js'
import { titleOf } from '../../conform/suite/result.js'

/** The names of combinations have nearly every operation, so a text that was meant for a written case must not select them. */
export const selectsCombinations = (text: string): boolean => /^combination|=/.test(text)

const isSelected = (name: string, only: readonly string[]): boolean =>
  only.length === 0 ||
  only.some(
    (text) => includesText(name, text) && (titleOf(name) !== 'a combination' || selectsCombinations(text)),
  )

/** A baseline writes each apostrophe as the ASCII one, and users copy titles from it. */
export const includesText = (name: string, text: string): boolean =>
  name.replaceAll('’', "'").includes(text.replaceAll('’', "'"))

/** Throws {@link UsageError} for a text that selects nothing. @param where narrows "no case" in that message */
export function selectByName<Each extends { readonly name: string }>(
  all: readonly Each[],
  only: readonly string[],
  where = '',
): readonly Each[] {
  const unknown = only.find((text) => !all.some(({ name }) => isSelected(name, [text])))
  if (unknown !== undefined) throw new UsageError(`no case${where} has "${unknown}" in its name`)
  return all.filter(({ name }) => isSelected(name, only))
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
