/** The cases that `--case`, `--level`, `--only` and `--except` select. Throws `UsageError`. */
import { readFileSync } from 'node:fs'
import type { Case } from '../../conform/suite/case.js'
import { CaseFileError, parseProgram } from '../../conform/suite/case-file.js'
import { isCore } from '../../conform/suite/core-cases.js'
import { readCases } from '../../conform/suite/io/read-cases.js'
import { decodeText } from '../../base/text/decode-text.js'
import { textFlag } from '../arguments/text-flag.js'
import { type Flags, UsageError } from '../usage.js'

export function chosenCases(flags: Flags, help: string): readonly Case[] {
  const [file, level, only, except] = ['case', 'level', 'only', 'except'].map((name) => textFlag(flags, name))
  if (level !== undefined && level !== 'core')
    throw new UsageError(`--level is "${level}"; expected core, or no --level for all cases`, help)
  const all = file === undefined ? readCases() : ownCases(file, help)
  const levelled = level === undefined ? all : all.filter(isCore)
  const named = levelled.filter(({ name }) => only === undefined || name.includes(only))
  if (named.length === 0) throw new UsageError(`no case has "${String(only)}" in its name`, help)
  if (except === undefined) return named
  const remaining = named.filter((each) => !isNamed(each, except))
  if (remaining.length === named.length) throw new UsageError(`--except "${except}" matches no case`, help)
  if (remaining.length === 0) throw new UsageError(`--except "${except}" excludes all cases`, help)
  return remaining
}

/** A rule's id has to match completely, other text only a part of the name. */
function isNamed({ name, rules }: Case, text: string): boolean {
  return /^[A-Z]+-\d+$/.test(text) ? rules.includes(text) : name.includes(text)
}

function ownCases(file: string, help: string): readonly Case[] {
  try {
    const cases = parseProgram(decodeText(readFileSync(file)), file)
    if (cases.length > 0) return cases
  } catch (error) {
    if (error instanceof CaseFileError) throw new UsageError(error.message, help)
    throw new UsageError(`--case: ${(error as Error).message}`, help)
  }
  throw new UsageError(`--case: ${file} has no case; expected lines such as "a: create /x"`, help)
}
