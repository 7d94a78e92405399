/** Invalid input: a file, a name or a bound. The command prints the message and exits with 2. */
import { nearest } from '../../base/text/nearest-name.js'

export class InputError extends Error {
  override readonly name: string = 'InputError'
}

/** `; did you mean x?` where a candidate is near; else nothing. */
export function didYouMean(word: string, candidates: readonly string[]): string {
  const meant = nearest(word, candidates)
  return meant === undefined ? '' : `; did you mean ${meant}?`
}
