/** Recognizes cases that older releases of the suite ran and this one skips, so that `baseline.ts` doesn't report them as regressions. */
import { mayHarm, type Result } from '../result.js'

/** The cases that have become destructive, by their rules. */
const markedLater = new Set(['SERVICE-39', 'SERVICE-39,SERVICE-20', 'TREE-88', 'WIRE-42'])

export const isLaterSkip = ({ case: { rules }, why = '' }: Result): boolean =>
  why === mayHarm ? markedLater.has(rules.join()) : why.endsWith('(CLIENT-85)')
