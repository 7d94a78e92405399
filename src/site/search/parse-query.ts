/** Turns a reader's words into the terms of the pages: completes and corrects them, and adds synonyms. */
import { synonymLists } from '../../base/rules/synonyms.js'
import { closest } from '../../base/text/nearest-name.js'
import { innerWords, significantWords, termOf } from './words.js'

/** The terms of a word or phrase of the query, followed by those of each synonym. */
export type Topic = readonly (readonly string[])[]

export interface Query {
  readonly topics: readonly Topic[]
  /** Sentences that name the words that no page has. */
  readonly notes: readonly string[]
}

/** The words of all pages. */
type Vocabulary = ReadonlyMap<string, { readonly terms: readonly string[]; readonly count: number }>

interface Synonym {
  readonly typed: readonly string[]
  readonly usual: Topic
}

/** The rest of a long paste would only cost time. */
const maxWords = 40

export function createQueryParser(vocabulary: Vocabulary): (typed: string) => Query {
  const synonyms = synonymLists
    .flatMap(([here, others]) => parseList(others).map((typed) => ({ typed, usual: parseList(here) })))
    .sort((a, b) => b.typed.length - a.typed.length)
  const known = new Set([
    ...[...vocabulary.values()].flatMap(({ terms }) => terms),
    ...synonyms.flatMap(({ typed }) => typed),
  ])
  const byFrequency = [...vocabulary]
    .sort(([, a], [, b]) => b.count - a.count)
    .map(([word]) => word.toLowerCase())

  /** An unknown word may be Java's class of an error, be unfinished, or consist of known words. */
  const resolve = (word: string, isLast: boolean): readonly string[] => {
    if (known.has(termOf(word))) return [word]
    if (/.Exception$/.test(word)) return resolve(word.replace(/Exception$/, ''), false)
    const completed = isLast ? byFrequency.find((each) => each.startsWith(word.toLowerCase())) : undefined
    if (completed !== undefined) return [completed]
    return innerWords(word).length > 1 ? innerWords(word) : [word]
  }
  /** A number or a short word with a typo is another one, so an id is only compared with those of the same number. */
  const correct = (word: string): string | undefined => {
    const [, letters = '', number] = /^(\D*)(.*)$/.exec(word.toLowerCase())!
    const alike = byFrequency.filter((each) => each[0] === letters[0] && each.replace(/^\D*/, '') === number)
    const sameStart = alike.filter((each) => letters.length > 6 && each.startsWith(letters.slice(0, 4)))
    return letters.length < 4 ? undefined : (closest(word, alike, 1) ?? closest(word, sameStart, 3))
  }
  /** `election 47` is an id. */
  const joinIds = (typed: string): string =>
    typed.replaceAll(/([a-z]+)[ _]?(\d+[a-z]?)\b/gi, (text, page, number) =>
      known.has(termOf(`${page}-${number}`)) ? `${page}-${number}` : text,
    )

  return (typed) => {
    const asked = significantWords(joinIds(typed))
      .slice(0, maxWords)
      .flatMap((word, at, all) => resolve(word, at === all.length - 1))
    const unknown = new Map(
      asked.filter((word) => !known.has(termOf(word))).map((word) => [word, correct(word)]),
    )
    const words = asked.flatMap((word) => (unknown.has(word) ? (unknown.get(word) ?? []) : word))
    const named = [...unknown].map(
      ([word, meant]) => `“${word}”${meant === undefined ? '' : ` (read as “${meant}”)`}`,
    )
    const topics = new Map(findTopics(words.map(termOf), synonyms).map((topic) => [topic.join(), topic]))
    return {
      topics: [...topics.values()],
      notes: named.length > 0 ? [`No page contains ${named.join(', ')}.`] : [],
    }
  }
}

export const hasAt = (terms: readonly string[], at: number, phrase: readonly string[]): boolean =>
  phrase.every((term, offset) => terms[at + offset] === term)

const parseList = (cell: string): Topic => cell.split(', ').map((each) => significantWords(each).map(termOf))

/** @param synonyms the longest phrases first */
function findTopics(terms: readonly string[], synonyms: readonly Synonym[]): readonly Topic[] {
  if (terms.length === 0) return []
  const matching = synonyms.filter(({ typed }) => hasAt(terms, 0, typed))
  const length = matching[0]?.typed.length ?? 1
  const others = matching.filter(({ typed }) => typed.length === length).flatMap(({ usual }) => usual)
  return [[terms.slice(0, length), ...others], ...findTopics(terms.slice(length), synonyms)]
}
