/** Describes the code of a variant that never ran in a mixed-version ensemble. No order of upgrades can be recommended for it. */
import { joinWords } from '../../base/text/join-words.js'

export interface SkippedCode {
  /** The lines at which skipped code begins, as `mine.ts:17 in pack`. */
  readonly places: readonly string[]
  /** The number of further such lines, which the author has marked as unreachable. */
  readonly marked: number
}

/** The reason for `not known`, and what to do about it; undefined if everything ran. @param transitions the changed ones that never ran */
export function formatUntested({ places }: SkippedCode, transitions: readonly string[]): string | undefined {
  const noun = transitions.length === 1 ? 'transition' : 'transitions'
  const skipped = [
    ...(places.length > 0 ? [`ran the code at ${joinWords(places)}`] : []),
    ...(transitions.length > 0 ? [`took the changed ${noun} ${transitions.join('; ')}`] : []),
  ]
  if (skipped.length === 0) return undefined
  const marking =
    places.length > 0 ? '. If a line can never run, end it with the comment "// unreachable"' : ''
  return `no mixed-version ensemble of this check ${skipped.join(', or ')}. To get there, raise the bounds, remove flags that limit them, or give clients more values in the variant's field samples${marking}`
}

/** The assumption that the advice makes about marked lines. */
export const formatMarked = ({ marked }: SkippedCode): string =>
  marked === 0
    ? ''
    : ` This assumes that ${marked === 1 ? '1 line' : `${marked} lines`} marked as unreachable never ${marked === 1 ? 'runs' : 'run'}.`
