/** `zoospec explain`: looks up a rule, an error, an operation, a message or a line of Apache's log. */
import { existsSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { findRules, type RuleMatches, suggestionFor } from '../base/rules/find-rules.js'
import { formatFound, formatMessage } from '../base/rules/format-rules.js'
import { findErrorName, findMessages, isLogLine } from '../base/rules/log-lines.js'
import { cleanPasted } from '../base/rules/pasted-text.js'
import type { SpecIndex } from '../base/rules/spec-index.js'
import { InputError } from '../check/model/input-error.js'
import * as flag from './arguments/flag.js'
import { defineSyntax, parseArguments } from './arguments/syntax.js'
import { terminal, type Output } from './terminal/output.js'
import { UsageError } from './usage.js'

export const syntax = defineSyntax({
  usage: 'explain WHAT',
  about: `Looks up one of these in the spec:
  SESSION-12         a rule: its text, its transitions, and the machines, code, tests and cases that implement it
  NodeExists, -110   an error
  createTTL          an operation
  UPTODATE           a message between servers, or an event of a machine
  parentCVersion     a field of a request, a transaction or a packet
  ZOOKEEPER-4643     a known bug, also by its number alone
  observer           a term: its meaning, and the rules that mention it
  'Len error 4096'   a line or stack trace from Apache's log: its meaning, and whether it is harmless
  "ephemeral quota"  any other words: the rules that contain all of them
Exit code 0: found; 1: nothing found.`,
  positional: { max: Infinity },
  flags: { json: flag.toggle('print the result as JSON') },
})

export async function main(args: readonly string[]): Promise<number> {
  return explainFrom(readIndex(), args, terminal())
}

/** The build puts it beside the compiled files. */
export function readIndex(): SpecIndex {
  const file = fileURLToPath(new URL('../../spec-index.json.gz', import.meta.url))
  if (!existsSync(file)) throw new InputError(`${file} is missing: npm run build writes it`)
  return JSON.parse(gunzipSync(readFileSync(file)).toString()) as SpecIndex
}

export function explainFrom(index: SpecIndex, args: readonly string[], { write, look }: Output): number {
  const { asked, isJson } = parseQuery(args)
  const messages = findMessages(asked).flatMap((found) =>
    index.messages.filter(({ heading }) => heading === found),
  )
  const matches = findInSpec(index, asked, messages.length > 0)
  const parts = messages.map((message) => formatMessage(message, look))
  if (matches.only !== undefined)
    parts.push(`No rule contains all of "${asked}". Rules with ${matches.only}:\n`)
  if (matches.rows.length + matches.rules.length > 0)
    parts.push(formatFound(matches, errorIn(index, asked) ?? asked, look))
  if (isJson) write(`${JSON.stringify({ ...matches, ...(messages.length > 0 && { messages }) })}\n`)
  else write(parts.length > 0 ? parts.join('\n') : formatMiss(index, asked))
  return parts.length > 0 ? 0 : 1
}

function parseQuery(args: readonly string[]): { asked: string; isJson: boolean } {
  // Any word of an unquoted log line can look like a flag. Elsewhere, a misspelt flag is an error.
  const whole = args.join(' ')
  const isPasted = isLogLine(whole) || findMessages(whole).length > 0
  const isFlag = (argument: string): boolean =>
    (isPasted ? /^--?json$/ : /^--?[a-z][a-z-]{0,30}(?:=\w*)?$/).test(argument)
  const { flags } = parseArguments(syntax, args.filter(isFlag))
  const asked = cleanPasted(args.filter((argument) => !isFlag(argument) && argument !== '--').join(' '))
  if (asked === '') throw new UsageError('explain needs a rule, an error, an operation or a message')
  return { asked, isJson: flags.json }
}

/** A longer text is no search for words, and such a search would take long. */
const maxSearchLength = 200

const isPastedText = (asked: string): boolean => asked.length > maxSearchLength || isLogLine(asked)

/** A message without its time and level is still a sentence: it is longer, or has a capital or punctuation. */
const isKeywords = (asked: string): boolean => /^[a-z]\w*(?: \w+){1,2}$/.test(asked)

/** The spec's name for the error that Java has printed. */
function errorIn({ rows }: SpecIndex, asked: string): string | undefined {
  const printed = findErrorName(asked)?.toLowerCase()
  return rows.find(({ cells }) => 'err' in cells && cells['name']?.toLowerCase() === printed)?.cells['name']
}

/** Rules that share one word with a log line don't explain it, so they are left out. */
function findInSpec(index: SpecIndex, asked: string, isKnownMessage: boolean): RuleMatches {
  const error = errorIn(index, asked)
  if (error !== undefined) return findRules(index, error)
  const nothing = { rows: [], rules: [] }
  if (isPastedText(asked)) return nothing
  const matches = findRules(index, asked)
  return matches.only !== undefined && (isKnownMessage || !isKeywords(asked)) ? nothing : matches
}

function formatMiss(index: SpecIndex, asked: string): string {
  if (isPastedText(asked))
    return `This log line has none of the ${index.messages.length} messages in docs/data/log-messages.md.\nTry it with its exception and the lines around it, or look up one of its words.\n`
  const meant = suggestionFor(index, asked)
  return `The spec has nothing about ${asked}${meant === undefined ? '' : `; did you mean ${meant}?`}\n`
}
