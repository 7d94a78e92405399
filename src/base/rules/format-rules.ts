/** Formats found rules for the terminal. */
import { findMark, isOurs } from './apache-marks.js'
import { markdownLines } from '../text/markdown-lines.js'
import type { Look } from '../text/colors.js'
import { cutTo, padTo, wrapWords } from '../text/wrap-lines.js'
import type { RuleMatches } from './find-rules.js'
import { classes, formatLabel } from './rule-clauses.js'
import type {
  IndexedMessage,
  IndexedRow,
  IndexedRule,
  IndexedTransition,
  Place,
  PlaceKind,
} from './spec-index.js'
import { isPlainWord, singular, wordPattern } from './word-patterns.js'

/** Further matching rules are only counted. */
const maxListed = 30

const kinds: Readonly<Record<PlaceKind, string>> = {
  machine: 'machine',
  code: 'code',
  test: 'tests',
  scenario: 'scenarios',
  case: 'cases',
}

/**
 * Formats the matches of a query: rules, and `rows` of the spec's tables. A single rule is shown in full, several with one line
 * each. Rows come first. But for a topic (a plain word or a subsystem) only definitions do, and other rows follow the rules.
 */
export function formatFound({ rows, rules }: RuleMatches, query: string, look: Look): string {
  const { paint } = look
  const isTopic = isPlainWord(query) || rules.some(({ subsystem }) => subsystem === query.toLowerCase())
  const rowsAfterRules = isTopic ? rows.filter((row) => !isDefinition(row)) : []
  const ordered = isTopic ? byRelevance(rules, query) : rules
  const parts = rows.filter((row) => !rowsAfterRules.includes(row)).map((row) => formatRow(row, look))
  if (rules.length === 1) parts.push(formatRule(rules[0]!, look))
  else if (rules.length > 0) {
    const more = rules.length - maxListed
    parts.push(
      [
        paint.strong(`${rules.length} rules mention it`),
        ...ordered.slice(0, maxListed).map((rule) => formatFirstWords(rule, query, look)),
        ...(more > 0 ? [paint.faint(`  and ${more} more (--json has them all)`)] : []),
      ].join('\n'),
    )
  }
  parts.push(...rowsAfterRules.map((row) => formatRow(row, look)))
  return `${parts.join('\n\n')}\n`
}

const isDefinition = ({ heading }: IndexedRow): boolean =>
  /^(Glossary|Errors|Operations|Reading order)|Stat$/.test(heading)

/** Rules whose page is about the word come first, then those whose section is. */
function byRelevance(rules: readonly IndexedRule[], word: string): readonly IndexedRule[] {
  const pattern = wordPattern(word)
  const rank = ({ subsystem, heading }: IndexedRule): number =>
    subsystem.startsWith(singular(word).toLowerCase()) ? 0 : pattern.test(heading) ? 1 : 2
  return rules.toSorted((a, b) => rank(a) - rank(b))
}

/** Shows the beginning of the first clause that has the most words of the query. */
function formatFirstWords(rule: IndexedRule, query: string, { width, paint }: Look): string {
  const { id, clauses } = rule
  const words = query.trim().split(/\s+/).map(wordPattern)
  const counts = clauses.map(({ text }) => words.filter((word) => word.test(text)).length)
  const clause = clauses[counts.indexOf(Math.max(...counts))]!
  const letter = clause === clauses[0] ? '' : `(${clause.id.at(-1)!}) `
  const mark = findMark(rule, clause.id)
  const label = isOurs(mark) ? `[${mark!.label}] ` : ''
  // The first paragraph, unwrapped. The id's column and its spaces take 2 + 13 + 2 = 17 characters.
  const [line = ''] = markdownLines(letter + label + clause.text.split(/\n\n|\n\|/)[0]!, 10_000)
  return `  ${paint.rule(padTo(id, 13))}  ${cutTo(line, width - 17)}`
}

function formatRow({ place, heading, cells }: IndexedRow, { width, paint }: Look): string {
  const column = Math.max(...Object.keys(cells).map((name) => name.length))
  return [
    `${paint.strong(heading)}  ${paint.faint(at(place))}`,
    ...Object.entries(cells).flatMap(([name, cell]) =>
      markdownLines(cell, width - column - 4).map(
        (line, number) => `  ${paint.faint(padTo(number === 0 ? name : '', column))}  ${line}`,
      ),
    ),
  ].join('\n')
}

/** A log message. A terminal has no links, so the file of the arrow's full diagram is named. */
export function formatMessage({ place, heading, text }: IndexedMessage, { width, paint }: Look): string {
  const lines = markdownLines(text.replace(/\]\(\.\.\/(diagrams\/[^#]+)#.*?\)/, '$&, in docs/$1'), width - 2)
  const body = lines.map((line) => `  ${line}`.trimEnd()).join('\n')
  return `${paint.strong(heading)}  ${paint.faint(at(place))}\n${body}\n`
}

/** A whole rule: its text, its transitions and the code that implements it. */
function formatRule(rule: IndexedRule, { width, paint }: Look): string {
  const { id, heading, place, clauses, notes, transitions, places, without } = rule
  const text = clauses
    .map((each) => (each.id === id ? each.text : `(${each.id.at(-1)!}) ${each.text}`))
    .join('\n\n')
  const row = (name: string, lines: readonly string[]) =>
    lines.map((line, number) => `  ${paint.faint(padTo(number === 0 ? name : '', 11))}  ${line}`)
  // The label's column and its spaces take 2 + 11 + 2 = 15 characters.
  const wrapped = (words: string) => wrapWords(words, width - 15)
  return [
    `${paint.rule(id)}  ${paint.strong(heading)}  ${paint.faint(at(place))}`,
    ...markdownLines(text, width - 2).map((line) => (line === '' ? '' : `  ${line}`)),
    '',
    ...row(
      'requires',
      clauses.flatMap((each) =>
        wrapped(`${formatLabel(each)}${each.class ? `: ${classes[each.class]}` : ''}`),
      ),
    ),
    ...notes.flatMap((note) => row('note', markdownLines(note, width - 15))),
    ...row(
      'transitions',
      transitions.flatMap((each) => wrapped(formatTransition(each))),
    ),
    ...(Object.keys(kinds) as PlaceKind[]).flatMap((kind) => row(kinds[kind], places[kind].map(at))),
    // Why the rule has no test, case or the like.
    ...without.flatMap(({ kind, because }) => row(`no ${kind}`, wrapped(because))),
  ].join('\n')
}

/**
 * `session attached: RENEW #2 [passwordIsRight] -> closing`. `turn` is its position among the state's transitions on that event.
 */
function formatTransition({ machine, source, event, turn, guard, target }: IndexedTransition): string {
  return [
    `${machine}${source === '' ? '' : ` ${source}`}: ${event === '' ? 'at once' : event}`,
    ...(turn === 1 ? [] : [`#${turn}`]),
    ...(guard === undefined ? [] : [`[${guard}]`]),
    ...(target === '' ? [] : [`-> ${target}`]),
  ].join(' ')
}

const at = ({ path, line, isModelTest }: Place): string =>
  `${path}:${line}${isModelTest ? ' (model test: takes its transition)' : ''}`
