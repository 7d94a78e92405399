/** The site's full-text search: MiniSearch ranks by BM25, with boosts for introductions, whole phrases and exact names. */
import MiniSearch from 'minisearch'
import { ruleOfClause } from '../../base/rules/rule-clauses.js'
import type { SearchRow } from './search-rows.js'
import { innerWords, nameOfError, significantWords, splitWords, termOf } from './words.js'

export interface Hit {
  readonly row: SearchRow
  /** The terms of the row that match the query. */
  readonly terms: readonly string[]
}

const kindWeights: Readonly<Record<SearchRow['kind'], number>> = {
  term: 1.2,
  page: 1.4,
  section: 1.2,
  name: 1,
  rule: 1.2,
  clause: 1.1,
  poster: 0.9,
  film: 0.7,
  table: 0.6,
  drawing: 0.3,
}

const groupWeights: Readonly<Record<SearchRow['group'], number>> = {
  basics: 1.8,
  rules: 1,
  guides: 1,
  advanced: 0.7,
  diagrams: 0.6,
  reference: 0.4,
}

/** The factor for a row whose name is the query. A definition or an id beats every mention. */
const exactWeights: Partial<Record<SearchRow['kind'], number>> = {
  rule: 50,
  clause: 50,
  term: 20,
  name: 6,
  table: 2.5,
}

const leadWords = 20
const nearWords = 10
const maxHits = 20
/** Only the best rows are read again for phrases. */
const maxCandidates = 200
/** The factor for each better hit on the same page, so that one page doesn't fill the list. */
const samePageWeight = 0.85

/** Indexes the rows in small portions, so the reader can type meanwhile. */
export async function createSearch(rows: readonly SearchRow[]): Promise<(typed: string) => readonly Hit[]> {
  const vocabulary = new Map<string, { readonly terms: string[]; count: number }>()
  const index = new MiniSearch({
    fields: ['name', 'about', 'lead', 'text'],
    tokenize: splitWords,
    processTerm(word) {
      if (!vocabulary.has(word))
        vocabulary.set(word, { terms: [word, ...innerWords(word)].map(termOf), count: 0 })
      const entry = vocabulary.get(word)!
      entry.count++
      return entry.terms
    },
  })
  await index.addAllAsync(
    rows.map((row, id) => ({ ...row, id, lead: leadOf(row) })),
    { chunkSize: 250 },
  )
  const known = new Set([...vocabulary.values()].flatMap(({ terms }) => terms))
  const byFrequency = [...vocabulary]
    .sort(([, a], [, b]) => b.count - a.count)
    .map(([word]) => word.toLowerCase())

  /** An unknown word may be Java's class of an error, be unfinished, or consist of known words. */
  const resolve = (word: string): readonly string[] => {
    if (known.has(termOf(word))) return [word]
    if (/.Exception$/.test(word)) return [word.replace(/Exception$/, '')]
    const completed = byFrequency.find((each) => each.startsWith(word.toLowerCase()))
    if (completed !== undefined) return [completed]
    return innerWords(word).length > 1 ? innerWords(word) : [word]
  }

  return (typed) => {
    const words = significantWords(nameOfError(typed.trim())).flatMap(resolve)
    const asked = [...new Set(words.map(termOf))]
    const results = index.search(asked.join(' '), {
      processTerm: (term) => term,
      // A number with a typo is another number.
      fuzzy: (term) => (known.has(term) || /\d/.test(term) ? false : 0.2),
      boost: { name: 2, about: 0.8, lead: 0.5 },
      // Sections are much longer than rows of tables, and no worse for it.
      bm25: { k: 1.2, b: 0.45, d: 0.5 },
      boostDocument: (id: number) => kindWeights[rows[id]!.kind] * groupWeights[rows[id]!.group],
    })
    const scored = results.slice(0, maxCandidates).map(({ id, score, terms }) => {
      const row = rows[id as number]!
      return { row, terms, score: score * closenessWeight(row, asked) * nameWeight(row, words) }
    })
    const hits = onePerRule(scored.sort(byScore))
    const pageWeights = new Map<string, number>()
    for (const hit of hits) {
      const [page = ''] = hit.row.to.split('#')
      const weight = pageWeights.get(page) ?? 1
      hit.score *= weight
      pageWeights.set(page, weight * samePageWeight)
    }
    return hits.sort(byScore).slice(0, maxHits)
  }
}

/** A rule repeats the text of its clauses, so only the first hit among them stays. */
function onePerRule<Found extends Hit>(hits: readonly Found[]): Found[] {
  const keys = hits.map(({ row }) =>
    row.kind === 'rule' || row.kind === 'clause' ? ruleOfClause(row.name) : row,
  )
  return hits.filter((_, at) => keys.indexOf(keys[at]!) === at)
}

/** The first words of some prose usually name its topic. */
const leadOf = ({ kind, text }: SearchRow): string =>
  ['page', 'section', 'rule', 'clause'].includes(kind) ? text.split(' ', leadWords).join(' ') : ''

const byScore = (a: { score: number }, b: { score: number }): number => b.score - a.score

/** Favours rows that have the query's terms within one sentence or so, and even more those that have them as a phrase. */
function closenessWeight({ name, text }: SearchRow, asked: readonly string[]): number {
  if (asked.length < 2) return 1
  const terms = significantWords(`${name} ${text}`).map(termOf)
  const countNear = (at: number) =>
    asked.filter((term) => terms.slice(at, at + nearWords).includes(term)).length
  const near = Math.max(1, ...terms.flatMap((term, at) => (asked.includes(term) ? [countNear(at)] : [])))
  const pairs = asked
    .slice(1)
    .filter((second, first) => terms.some((term, at) => term === second && terms[at - 1] === asked[first]))
  return near * (1 + pairs.length / (asked.length - 1))
}

/** A row can have several names: `leader, follower`, or `Tree: the data model`. A page also has its title in the sidebar. */
function nameWeight({ kind, name, about }: SearchRow, words: readonly string[]): number {
  const names = [...name.split(/[,:] /), ...(kind === 'page' ? [about] : [])]
  const key = (some: readonly string[]) => some.map(termOf).join(' ')
  return names.some((each) => key(significantWords(each)) === key(words)) ? (exactWeights[kind] ?? 1.8) : 1
}
