/** Formats found rules for the terminal. */
import { markdownLines } from '../text/markdown-lines.js'
import type { Look } from '../text/colors.js'
import { cutTo, padTo, wrapWords } from '../text/wrap-lines.js'
import type { Found } from './find-rules.js'
import type { IndexedRow, IndexedRule, IndexedTransition, Place, PlaceKind } from './spec-index.js'

/** The number of listed rules for a common word. */
const listed = 30

const kinds: Readonly<Record<PlaceKind, string>> = {
  machine: 'machine',
  code: 'code',
  test: 'tests',
  scenario: 'scenarios',
  case: 'cases',
}

/** A single rule is shown in full, several by their beginnings. */
export function formatFound({ rows, rules }: Found, look: Look): string {
  const { paint } = look
  const parts = rows.map((row) => formatRow(row, look))
  if (rules.length === 1) parts.push(formatRule(rules[0]!, look))
  else if (rules.length > 0) {
    const more = rules.length - listed
    parts.push(
      [
        paint.strong(`${rules.length} rules mention it`),
        ...rules.slice(0, listed).map((rule) => formatFirstWords(rule, look)),
        ...(more > 0 ? [paint.faint(`  and ${more} more (--json has them all)`)] : []),
      ].join('\n'),
    )
  }
  return `${parts.join('\n\n')}\n`
}

function formatFirstWords({ id, text }: IndexedRule, { width, paint }: Look): string {
  const [line = ''] = markdownLines(text.split(/\n\n|\n\|/)[0]!, 10_000)
  return `  ${paint.rule(padTo(id, 13))}  ${cutTo(line, width - 17)}`
}

function formatRow({ place, heading, cells }: IndexedRow, { width, paint }: Look): string {
  const column = Math.max(...Object.keys(cells).map((name) => name.length))
  return [
    `${paint.strong(heading)}  ${paint.faint(at(place))}`,
    ...Object.entries(cells).flatMap(([name, cell]) =>
      wrapWords(cell, width - column - 4).map(
        (line, number) => `  ${paint.faint(padTo(number === 0 ? name : '', column))}  ${line}`,
      ),
    ),
  ].join('\n')
}

/** A whole rule: its text, its transitions and the code that implements it. */
function formatRule(rule: IndexedRule, { width, paint }: Look): string {
  const { id, heading, place, text, transitions, places, without, otherwise } = rule
  const row = (name: string, lines: readonly string[]) =>
    lines.map((line, number) => `  ${paint.faint(padTo(number === 0 ? name : '', 11))}  ${line}`)
  const wrapped = (words: string) => wrapWords(words, width - 15)
  return [
    `${paint.rule(id)}  ${paint.strong(heading)}  ${paint.faint(at(place))}`,
    ...markdownLines(text, width - 2).map((line) => (line === '' ? '' : `  ${line}`)),
    '',
    ...row(
      'transitions',
      transitions.flatMap((each) => wrapped(formatTransition(each))),
    ),
    ...(Object.keys(kinds) as PlaceKind[]).flatMap((kind) => row(kinds[kind], places[kind].map(at))),
    ...without.flatMap(({ kind, because }) => row(`no ${kind}`, wrapped(because))),
    ...otherwise.flatMap(({ server, does }) => row('otherwise', wrapped(`${server}: ${does}`))),
  ].join('\n')
}

/** `session attached: RENEW #2 [passwordIsRight] -> closing`. */
function formatTransition({ machine, source, event, turn, guard, target }: IndexedTransition): string {
  return [
    `${machine}${source === '' ? '' : ` ${source}`}: ${event === '' ? 'at once' : event}`,
    ...(turn === 1 ? [] : [`#${turn}`]),
    ...(guard === undefined ? [] : [`[${guard}]`]),
    ...(target === '' ? [] : [`-> ${target}`]),
  ].join(' ')
}

const at = ({ path, line }: Place): string => `${path}:${line}`
