/** Extracts the snippet of a search result, with the matching words marked for highlighting. */
import { innerWords, termOf, wordPattern } from './words.js'

const excerptCharacters = 170
/** The passage begins about this far before a match. */
const leadingCharacters = 50

/** The passage with the most distinct terms, as alternating plain text and matches: `['… a ', 'watch', ' fires …']`. */
export function excerpt(text: string, terms: readonly string[]): readonly string[] {
  const matches = [...text.matchAll(wordPattern)].filter(([word]) =>
    [word, ...innerWords(word)].some((each) => terms.includes(termOf(each))),
  )
  const within = (from: number) =>
    matches.filter(({ index }) => index >= from && index < from + excerptCharacters)
  const variety = (from: number) => new Set(within(from).map(([word]) => termOf(word))).size
  const start = matches
    .map(({ index }) => text.lastIndexOf(' ', index - leadingCharacters) + 1)
    .reduce((best, next) => (variety(next) > variety(best) ? next : best), 0)
  const end = `${text} `.indexOf(' ', Math.min(start + excerptCharacters, text.length))
  const cuts = [start, ...within(start).flatMap(({ index, 0: word }) => [index, index + word.length])]
  const chunks = cuts.map((from, at) => text.slice(from, cuts[at + 1] ?? end))
  if (start > 0) chunks[0] = `… ${chunks[0]!}`
  if (end < text.length) chunks.push(`${chunks.pop()!} …`)
  return chunks
}
