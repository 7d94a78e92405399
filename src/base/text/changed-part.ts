/** Formats a value's change as `before -> after`, or as a diff for long lists, for counterexamples and scenarios. */

/** The text for a missing value, in all output. */
export const nothing = 'nothing'

/** Text, or a list of texts. */
export type Value = string | readonly string[]

export interface ValueChange {
  /** Absent if only the current value is shown. */
  readonly before?: Value
  readonly after: Value
}

/** A change as text: the old value, the new one, and the sign between them. */
interface ChangeWords {
  readonly was: string
  readonly by: string
  readonly is: string
}

/** For wider lists, only removed and added elements are shown. */
const wide = 48

export function formatValue(value: Value): string {
  return (typeof value === 'string' ? value : value.join(', ')) || nothing
}

/** `1 -> 1, 2`; for a long list `- a + b`: the removed and the appended elements. */
export function changeWords({ before, after }: ValueChange): ChangeWords {
  if (before === undefined) return { was: '', by: '', is: formatValue(after) }
  const whole = { was: formatValue(before), by: ' -> ', is: formatValue(after) }
  if (typeof before === 'string' || typeof after === 'string') return whole
  if (whole.was.length + whole.is.length <= wide) return whole
  const kept = before.filter((each) => after.includes(each))
  const isAppended = kept.length > 0 && kept.every((each, at) => after[at] === each)
  if (!isAppended) return whole
  const gone = before.filter((each) => !after.includes(each))
  const added = after.slice(kept.length)
  return {
    was: gone.length === 0 ? '' : `- ${gone.join(', ')}`,
    by: gone.length === 0 || added.length === 0 ? '' : ' ',
    is: added.length === 0 ? '' : `+ ${added.join(', ')}`,
  }
}

/** The same as one text. */
export function formatChange(change: ValueChange): string {
  const { was, by, is } = changeWords(change)
  return was + by + is
}
