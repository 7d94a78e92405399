/** Skips that the suite has introduced since its first baselines. They show a change of the suite, and none of the target. */
import { mayHarm, type Result } from '../result.js'

/** The cases that have become destructive, by their rules. */
const markedLater = new Set(['SERVICE-39', 'SERVICE-39,SERVICE-20', 'TREE-88', 'WIRE-42'])

export const isLaterSkip = ({ case: { rules }, why = '' }: Result): boolean =>
  why === mayHarm ? markedLater.has(rules.join()) : why.endsWith('(CLIENT-85)')
