/** Shortens the large values of a counterexample for the terminal. Its saved files keep them entire. */
import { amount } from '../../base/text/format-numbers.js'

const maxWord = 100
const maxText = 1000

const withoutMiddle = (text: string, kept: number): string =>
  `${text.slice(0, kept)}…(${amount(text.length - 2 * kept)} more characters)…${text.slice(-kept)}`

/** Long words go first, so that the sentence around a large value survives. */
export function abridge(text: string): string {
  const short = text.replace(/\S+/g, (word) => (word.length > maxWord ? withoutMiddle(word, 16) : word))
  return short.length > maxText ? withoutMiddle(short, maxText / 4) : short
}
