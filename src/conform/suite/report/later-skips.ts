/** Recognizes cases that older releases of the suite ran and this one skips, so that `baseline.ts` doesn't report them as regressions. */
import { mayHarm, type Result } from '../result.js'

/** The cases that now need `--destructive`, by their joined rule ids. */
const markedLater = new Set(['SERVICE-39', 'SERVICE-39,SERVICE-20', 'TREE-88', 'WIRE-42'])

/** `why` is the reason of the skip. CLIENT-85 lets a client end its session by its own clock, which also skips a case. */
export const isLaterSkip = ({ case: { rules }, why = '' }: Result): boolean =>
  why === mayHarm ? markedLater.has(rules.join()) : why.endsWith('(CLIENT-85)')

/** The rules whose destructive cases ran by default before edition 5. */
export const markedInEdition5: ReadonlySet<string> = new Set([
  'ACL-45,ACL-40',
  'SESSION-19',
  'WATCHER-66',
  'WIRE-11',
  'WIRE-40',
])

/** Whether an earlier edition ran a case without `--destructive`. If the case has no mark, `write-guard.ts` has skipped it. */
export const wasUnguarded = ({ case: { rules, destructive }, why }: Result, edition: number): boolean =>
  edition < 5 && why === mayHarm && (destructive === undefined || markedInEdition5.has(rules.join()))
