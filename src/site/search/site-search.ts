/** The site's full-text search: MiniSearch ranks by BM25, with boosts for introductions, whole phrases and exact names. */
import MiniSearch from 'minisearch'
import { findErrorName, findMessages, isLogLine } from '../../base/rules/log-lines.js'
import { ruleOfClause } from '../../base/rules/rule-clauses.js'
import { createQueryParser, hasAt, type Topic } from './parse-query.js'
import type { SearchRow } from './search-rows.js'
import { innerWords, significantWords, splitWords, termOf } from './words.js'

export interface Hit {
  readonly row: SearchRow
  /** The terms of the row that match the query. */
  readonly terms: readonly string[]
}

/** `notes` tell the reader which part of the query wasn't found. */
export type Search = (typed: string) => { readonly hits: readonly Hit[]; readonly notes: readonly string[] }

const kindWeights: Readonly<Record<SearchRow['kind'], number>> = {
  term: 1.2,
  list: 0.4,
  message: 1.2,
  page: 1.4,
  section: 1.2,
  name: 0.5,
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
  name: 12,
  table: 2.5,
}

const synonymWeight = 0.8
const leadWords = 20
const nearWords = 10
const maxHits = 20
/** Only the best rows are read again for phrases. */
const maxCandidates = 200
/** The factor for each better hit on the same page, so that one page doesn't fill the list. */
const samePageWeight = 0.85

/** Indexes the rows in small portions, so the reader can type meanwhile. */
export async function createSearch(rows: readonly SearchRow[]): Promise<Search> {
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
    searchOptions: {
      processTerm: (term) => term,
      combineWith: 'AND',
      boost: { name: 2, about: 0.8, lead: 0.5 },
      // Sections are much longer than rows of tables, and no worse for it.
      bm25: { k: 1.2, b: 0.55, d: 0.5 },
    },
  })
  await index.addAllAsync(
    rows.map((row, id) => ({ ...row, id, lead: leadOf(row) })),
    { chunkSize: 250 },
  )
  const parseQuery = createQueryParser(vocabulary)

  return (typed) => {
    const messages = findMessages(typed).flatMap((heading) =>
      rows.filter(({ kind, name }) => kind === 'message' && name === heading),
    )
    const error = findErrorName(typed)
    const isPasted = isLogLine(typed) && error === undefined
    // The rest of a known line is times and addresses.
    const query = parseQuery(error ?? (isPasted && messages.length > 0 ? '' : typed))
    const hits = [
      ...messages.map((row) => ({ row, terms: [] })),
      ...rank(index, rows, query.topics).filter(({ row }) => !messages.includes(row)),
    ].slice(0, maxHits)
    if (messages.length > 0) return { hits, notes: [] }
    if (isPasted)
      return {
        hits,
        notes: ['This line has none of the known log messages. Any hits only share words with it.'],
      }
    return {
      hits,
      notes: hits.length + query.notes.length > 0 ? query.notes : ['No page contains these words.'],
    }
  }
}

function rank(index: MiniSearch, rows: readonly SearchRow[], topics: readonly Topic[]): readonly Hit[] {
  const found = new Map<number, { sum: number; covered: number; terms: string[] }>()
  for (const topic of topics) {
    const matches = findTopic(index, rows, topic)
    const rarity = Math.log(1 + rows.length / matches.size)
    for (const [id, { score, terms }] of matches) {
      const before = found.get(id) ?? { sum: 0, covered: 0, terms: [] }
      found.set(id, {
        sum: before.sum + score,
        covered: before.covered + rarity,
        terms: [...before.terms, ...terms],
      })
    }
  }
  const wantsDiagram = topics.length > 1 && topics.some(([typed]) => typed?.join() === 'diagram')
  const scored = [...found]
    .map(([id, { sum, covered, terms }]) => {
      const row = rows[id]!
      const weight = wantsDiagram && row.kind === 'poster' ? 5 : kindWeights[row.kind]
      return { row, terms, score: sum * covered * weight * groupWeights[row.group] }
    })
    .sort(byScore)
    .slice(0, maxCandidates)
  for (const hit of scored)
    hit.score *= closenessWeight(hit.row, topics) * nameWeight(hit.row, topics) * titleWeight(hit.row, topics)
  const hits = onePerRule(scored.sort(byScore))
  const pageWeights = new Map<string, number>()
  for (const hit of hits) {
    const [page = ''] = hit.row.to.split('#')
    const weight = pageWeights.get(page) ?? 1
    hit.score *= weight
    pageWeights.set(page, weight * samePageWeight)
  }
  return hits.sort(byScore)
}

/** The rows that have a topic, each with the score of its best wording. */
function findTopic(
  index: MiniSearch,
  rows: readonly SearchRow[],
  topic: Topic,
): ReadonlyMap<number, { score: number; terms: readonly string[] }> {
  const matches = topic.flatMap((terms, at) =>
    index
      .search(terms.join(' '))
      .filter(({ id }) => at === 0 || terms.length === 1 || hasPhrase(rows[id as number]!, terms))
      .map(({ id, score }) => ({
        id: id as number,
        terms,
        // MiniSearch adds the terms' scores, and multiplies the sum by their number. A synonym counts like one term.
        score: (score / terms.length) * (at === 0 ? 1 : synonymWeight / terms.length),
      })),
  )
  return new Map(
    matches
      .sort(byScore)
      .reverse()
      .map((match) => [match.id, match]),
  )
}

const termsOf = ({ name, text }: SearchRow): readonly string[] =>
  significantWords(`${name} ${text}`).map(termOf)

const hasPhrase = (row: SearchRow, phrase: readonly string[]): boolean =>
  termsOf(row).some((_, at, terms) => hasAt(terms, at, phrase))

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

/** Favours rows that have the query's topics within one sentence or so, and even more those that have them as a phrase. */
function closenessWeight(row: SearchRow, topics: readonly Topic[]): number {
  const terms = termsOf(row)
  const places = terms.flatMap((_, at) =>
    topics.flatMap((wordings, topic) =>
      wordings
        .filter((each) => hasAt(terms, at, each))
        .map(({ length }) => ({ topic, at, end: at + length })),
    ),
  )
  const countNear = (from: number) =>
    new Set(places.filter(({ at }) => at >= from && at < from + nearWords).map(({ topic }) => topic)).size
  const near = Math.max(0.5, ...places.map(({ at }) => countNear(at)))
  const paired = places.filter((first) =>
    places.some(({ topic, at }) => topic === first.topic + 1 && at === first.end),
  )
  const pairs = new Set(paired.map(({ topic }) => topic)).size
  return near ** 0.8 * (1 + pairs / Math.max(1, topics.length - 1))
}

/** A long question is never a row's exact name. This favours rows by the share of their name that it contains. */
function titleWeight({ kind, name }: SearchRow, topics: readonly Topic[]): number {
  if (topics.length < 2) return 1
  const asked = topics.flat(2)
  const terms = significantWords(name).map(termOf)
  const share = terms.filter((term) => asked.includes(term)).length / Math.max(2, terms.length)
  // The row of a key, a field or a term defines it, even if the question names other things too.
  const isDefinition =
    (kind === 'table' || kind === 'term') && topics.some(([typed]) => typed?.join() === terms.join())
  return isDefinition ? 1 + 4 / topics.length : 1 + share / 2
}

/** A row can have several names: `leader, follower`, or `Tree: the data model`. A page also has its title in the sidebar. */
function nameWeight({ kind, name, about }: SearchRow, topics: readonly Topic[]): number {
  const names = [...name.split(/[,:] /), ...(kind === 'page' ? [about] : [])]
  const wordings = topics.length === 1 ? topics[0]! : [topics.flatMap(([typed = []]) => typed)]
  const keys = wordings.map((terms) => terms.join(' '))
  return names.some((each) => keys.includes(significantWords(each).map(termOf).join(' ')))
    ? (exactWeights[kind] ?? 1.8)
    : 1
}
