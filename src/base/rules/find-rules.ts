/** Finds the rules for a search term: a rule id, an error, an operation, a message or any other word. */
import { nearest } from '../text/nearest-name.js'
import type { IndexedRow, IndexedRule, SpecIndex } from './spec-index.js'
import { isPlainWord, singular, wordPattern } from './word-patterns.js'

export interface RuleMatches {
  /** Rows of tables about it. */
  readonly rows: readonly IndexedRow[]
  /** In reading order. */
  readonly rules: readonly IndexedRule[]
  /** If no rule contains all search words, the one word that some rules contain. */
  readonly only?: string
}

/** @param asked an id, a name, a number of an error, or words that a rule must have, all of them */
export function findRules({ rules, rows }: SpecIndex, asked: string): RuleMatches {
  const word = asked.trim().replace(/^KeeperException\./, '')
  const rule = rules.find((each) =>
    [each, ...each.clauses].some(({ id }) => id.toUpperCase() === word.toUpperCase()),
  )
  if (rule !== undefined) return { rows: [], rules: [rule] }
  const about = rowsAbout(rows, word)
  // A number is an error's or a known bug's, and rules mention both by their names.
  const numbered = /^-?\d+$/.test(word) ? about[0]?.cells : undefined
  const name = bare(numbered?.['name'] ?? numbered?.['variant'] ?? '') || word
  const ids = about.flatMap(
    ({ cells }) =>
      Object.values(cells)
        .join(' ')
        .match(/\b[A-Z]+-\d+\b/g) ?? [],
  )
  const inText = withWords(rules, name.split(/\s+/))
  // A number in a sentence is seldom the one that was asked for.
  const mentioning = inText.only === undefined && /[a-z]/i.test(name) ? inText.rules : []
  const naming = rules.filter(
    (each) => ids.includes(each.id) || mentioning.includes(each) || isNamedIn(each, name),
  )
  return about.length + naming.length > 0 ? { rows: about, rules: naming } : { rows: [], ...inText }
}

/** The rules that have all words; if none has, those with the word that fewest have. */
function withWords(rules: readonly IndexedRule[], words: readonly string[]): Omit<RuleMatches, 'rows'> {
  const having = (word: RegExp) => rules.filter(({ text, heading }) => word.test(`${heading} ${text}`))
  const [first = [], ...more] = words.map((word) => having(wordPattern(word)))
  const all = first.filter((rule) => more.every((each) => each.includes(rule)))
  if (all.length > 0) return { rules: all }
  const some = words.map((only) => ({ only, rules: having(wordPattern(only)) }))
  const rarest = some.toSorted((a, b) => a.rules.length - b.rules.length)
  return rarest.find((each) => each.rules.length > 0) ?? { rules: [] }
}

/** Suggestions if nothing was found. */
export function suggestionFor({ rules, rows }: SpecIndex, asked: string): string | undefined {
  const names = rows.flatMap(({ cells }) => Object.values(cells).slice(0, 2)).map(bare)
  return nearest(asked, [...rules.map(({ id }) => id), ...names.filter((name) => /^[A-Za-z]\w+$/.test(name))])
}

/** A field that more rows have, such as `path`, is only listed by its rules. */
const maxRowsOfField = 8

/** The glossary comes first, then rows about the word alone. */
function rowsAbout(rows: readonly IndexedRow[], word: string): readonly IndexedRow[] {
  const wanted = word.toLowerCase()
  const withField = rows.filter((row) => fieldsOf(row).includes(wanted))
  return [
    ...new Set([
      ...rows.filter(
        ({ cells }) =>
          isPlainWord(word) && cells['term']?.toLowerCase().split(', ').includes(singular(wanted)),
      ),
      ...rows.filter((row) => isAbout(row, wanted)),
      ...rows.filter((row) => subjectsOf(row).some((cell) => isListedIn(cell, wanted))),
      ...(withField.length > maxRowsOfField ? [] : withField),
    ]),
  ]
}

/** A table's first columns name its subject. A packet is not about its sender. */
const subjectsOf = ({ cells }: IndexedRow): readonly string[] =>
  Object.entries(cells)
    .slice(0, 2)
    .filter(([column], at) => at === 0 || column !== 'sender')
    .map(([, cell]) => bare(cell).toLowerCase())

function isAbout(row: IndexedRow, word: string): boolean {
  const names = subjectsOf(row)
  const reports: readonly string[] = row.cells['issue']?.toLowerCase().match(/zookeeper-\d+/g) ?? []
  // A bug is known by its number too: 4643 is ZOOKEEPER-4643.
  const hasNumber = (name: string): boolean => /^\d{3,}$/.test(word) && name.endsWith(`-${word}`)
  return [...names, ...reports].includes(word) || [names[0]!, ...reports].some(hasNumber)
}

/** One row can be about several names: `DIFF, TRUNC, SNAP`. */
const isListedIn = (cell: string, word: string): boolean =>
  /^\w+(, \w+)+$/.test(cell) && cell.split(', ').includes(word)

/** Fields of records are written with their types: `long clientId`. */
function fieldsOf({ cells }: IndexedRow): readonly string[] {
  const fields = Object.values(cells)
    .join(' ')
    .matchAll(/`(?:int|long|boolean|buffer|ustring|vector<\w+>) (\w+)`/g)
  return [...fields].map(([, name = '']) => name.toLowerCase())
}

const bare = (cell: string): string => cell.replaceAll(/[`*]|\[(?=[^\]]*\]\()|\]\([^)]*\)/g, '')

/** Whether a rule has the word as code, or in its transitions. */
function isNamedIn({ text, transitions }: IndexedRule, word: string): boolean {
  if (transitions.some(({ event, guard }) => event.toLowerCase() === word.toLowerCase() || guard === word))
    return true
  const named = wordPattern(word)
  return [...text.matchAll(/`([^`\n]+)`/g)].some(([, code = '']) => named.test(code))
}
