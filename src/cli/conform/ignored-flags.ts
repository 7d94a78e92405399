/** Warns about flags of the `conform` commands that have no effect. Earlier releases accepted them, so they are not errors. */
import type { RawFlags } from '../arguments/syntax.js'
import type { Output } from '../terminal/output.js'

/** A flag has no effect if none of the flags in `without` is given, or if one of those in `with` is. */
export type IgnoredFlag = { readonly flag: string } & (
  | { readonly without: readonly string[] }
  | { readonly with: readonly string[] }
)

/** @param own the command's own flags. Those of the report are the same for all commands */
export function warnOfIgnoredFlags(given: RawFlags, own: readonly IgnoredFlag[], output: Output): void {
  for (const each of [...own, { flag: 'details', with: ['json', 'compare'] }]) {
    const condition = given.has(each.flag) ? findCondition(each, given) : undefined
    if (condition !== undefined) output.aside.write(`warning: --${each.flag} has no effect ${condition}\n`)
  }
}

function findCondition(ignored: IgnoredFlag, given: RawFlags): string | undefined {
  if ('without' in ignored)
    return ignored.without.some((name) => given.has(name))
      ? undefined
      : `without --${ignored.without.join(' or --')}`
  const other = ignored.with.find((name) => given.has(name))
  return other && `with --${other}`
}
