/** Invalid input: a file, a name or a bound. The command prints the message and exits with 2. */
import { closest, nearest } from '../../base/text/nearest-name.js'

export class InputError extends Error {
  override readonly name: string = 'InputError'
}

/** `; did you mean x?` where a candidate is near; else nothing. */
export function didYouMean(word: string, candidates: readonly string[]): string {
  const meant = nearest(word, candidates)
  return meant === undefined ? '' : `; did you mean ${meant}?`
}

/** Refuses a key that is one typo from an absent optional field. Other keys may be the user's own. */
export function rejectMisspelt(value: object, optional: readonly string[], where: string): void {
  const absent = optional.filter((name) => !(name in value))
  for (const key of Object.keys(value)) {
    const meant = closest(key, absent, 1)
    if (meant !== undefined) throw new InputError(`${where} has no field ${key}; did you mean ${meant}?`)
  }
}
