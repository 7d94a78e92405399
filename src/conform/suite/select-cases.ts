/** Selects the cases of a run. Throws {@link SelectionError}. */
import type { ConformanceClass } from '../../base/rules/rule-clauses.js'
import { passesConfig } from '../io/launched-target.js'
import { classOfCase } from './case-class.js'
import { CaseFileError } from './case-file.js'
import type { Case } from './case.js'
import { pairCases, type TargetKind } from './combinations/combination-cases.js'
import { isCore } from './core-cases.js'
import { readCaseFile, readCases } from './io/read-cases.js'
import { timingCases } from './oracle/early-answers.js'
import { isQuick, leftOutByQuick } from './quick-cases.js'
import { titleOf } from './result.js'

/** The flags of `zoospec conform` on which the selection depends. */
export interface CaseSelection {
  readonly only: readonly string[]
  readonly except: readonly string[]
  readonly quick: boolean
  readonly case: string | undefined
  readonly level: 'core' | undefined
  readonly class: 'essential' | undefined
  readonly launch: string | undefined
  readonly compare: unknown
  readonly 'fsync-delay': number | undefined
}

export interface ChosenCases {
  readonly cases: readonly Case[]
  /** The classes of the suite's other cases, without combinations: no class needs them, and they take seconds to write. */
  readonly unselected: readonly ConformanceClass[]
  /** With `--quick`: the kinds of cases that it doesn't run. */
  readonly leftOut?: string | undefined
}

/** A flag names no case, or a file that has none. */
export class SelectionError extends Error {
  override readonly name = 'SelectionError'
}

/** The cases that `--case`, `--quick`, `--level`, `--only` and `--except` select.  */
export function chooseCases(flags: CaseSelection, servers: number): ChosenCases {
  const { case: file, quick, level } = flags
  const builtIn = readCases()
  const delay = flags['fsync-delay']
  const timed = delay === undefined ? undefined : timingCases(delay)
  const all =
    file !== undefined ? ownCases(file) : (timed ?? [...builtIn, ...combinationsFor(flags, servers)])
  const cases = selected(
    all.filter((each) => (!quick || isQuick(each)) && (level === undefined || isCore(each))),
    flags,
  )
  const unselected = builtIn.filter((each) => !cases.includes(each)).map((each) => classOfCase(each))
  return { cases, unselected, leftOut: quick ? leftOutByQuick : undefined }
}

/** All cases that a line of a baseline may name, except combinations. */
export const listKnownCases = ({ case: file }: CaseSelection): readonly Case[] => [
  ...readCases(),
  ...timingCases(1),
  ...(file === undefined ? [] : ownCases(file)),
]

const targetKind = ({ launch }: CaseSelection, servers: number): TargetKind => ({
  isEnsemble: servers > 1,
  isConfigurable: launch !== undefined && passesConfig(launch),
})

/** They are generated only if the flags can select one. `--compare` has none, because their races differ from run to run. */
export function combinationsFor(flags: CaseSelection, servers: number): readonly Case[] {
  const { only, quick, level, compare } = flags
  const isWanted =
    !quick && (level ?? compare) === undefined && (only.length === 0 || only.some(selectsCombinations))
  return isWanted ? pairCases(targetKind(flags, servers)) : []
}

type CaseHeading = Pick<Case, 'name' | 'rules'>

/** Applies `--only` and `--except`.  */
export function selected<Each extends CaseHeading>(
  all: readonly Each[],
  { only, except }: CaseSelection,
): readonly Each[] {
  const named = selectNamed(all, only)
  const unknown = except.find((text) => !named.some((each) => isNamed(each, text)))
  if (unknown !== undefined) throw new SelectionError(`--except "${unknown}" matches no case`)
  const remaining = named.filter((each) => !except.some((text) => isNamed(each, text)))
  if (remaining.length === 0 && except.length > 0)
    throw new SelectionError(`--except "${except.join('", "')}" excludes all cases`)
  return remaining
}

/** A rule's id has to match completely, other text only a part of the name. */
function isNamed({ name, rules }: CaseHeading, text: string): boolean {
  return /^[A-Z]+-\d+$/.test(text) ? rules.includes(text) : includesText(name, text)
}

function ownCases(file: string): readonly Case[] {
  try {
    const cases = readCaseFile(file)
    if (cases.length > 0) return cases
  } catch (error) {
    if (error instanceof CaseFileError) throw new SelectionError(error.message)
    throw new SelectionError(`--case: ${(error as Error).message}`)
  }
  throw new SelectionError(`--case: ${file} has no case; expected lines such as "a: create /x"`)
}

/** The names of combinations have nearly every operation, so a text that was meant for a written case must not select them. */
const selectsCombinations = (text: string): boolean => /^combination|=/.test(text)

const isSelected = (name: string, only: readonly string[]): boolean =>
  only.length === 0 ||
  only.some(
    (text) => includesText(name, text) && (titleOf(name) !== 'a combination' || selectsCombinations(text)),
  )

/** A baseline writes each apostrophe as the ASCII one, and users copy titles from it. */
const includesText = (name: string, text: string): boolean =>
  name.replaceAll('’', "'").includes(text.replaceAll('’', "'"))

/** Refuses a text that selects nothing. @param where narrows "no case" in that message */
export function selectNamed<Each extends { readonly name: string }>(
  all: readonly Each[],
  only: readonly string[],
  where = '',
): readonly Each[] {
  const unknown = only.find((text) => !all.some(({ name }) => isSelected(name, [text])))
  if (unknown !== undefined) throw new SelectionError(`no case${where} has "${unknown}" in its name`)
  return all.filter(({ name }) => isSelected(name, only))
}
