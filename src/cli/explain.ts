/** `zoospec explain`: looks up a rule, an error, an operation or a message. */
import { existsSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { findRules, suggestionFor } from '../base/rules/find-rules.js'
import { formatFound } from '../base/rules/format-rules.js'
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
  "ephemeral quota"  other words: the rules that contain all of them, or else the rarest
Exit code 0: found; 1: nothing found.`,
  positional: { max: 20 },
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
  // An error's number looks like a flag.
  const isNumber = (argument: string): boolean => /^-\d+$/.test(argument)
  const rest = args.filter((argument) => !isNumber(argument))
  const { positional, flags } = parseArguments(syntax, rest)
  const asked = [...args.filter(isNumber), ...positional].join(' ')
  if (asked === '') throw new UsageError('explain needs a rule, an error, an operation or a message')
  const matches = findRules(index, asked)
  const isFound = matches.rows.length + matches.rules.length > 0
  if (flags.json) write(`${JSON.stringify(matches)}\n`)
  else if (isFound) {
    if (matches.only !== undefined)
      write(`No rule contains all of "${asked}". Rules with ${matches.only}:\n\n`)
    write(formatFound(matches, asked.trim(), look))
  } else {
    const meant = suggestionFor(index, asked)
    write(`The spec has nothing about ${asked}${meant === undefined ? '' : `; did you mean ${meant}?`}\n`)
  }
  return isFound ? 0 : 1
}
