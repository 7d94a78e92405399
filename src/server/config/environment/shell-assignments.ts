/**
 * Reads the assignments of a shell script, such as `java.env`, without running it. Commands and conditions are not evaluated;
 * they are returned, so that the caller can validate them.
 */
import { ShellBlocks } from './shell-blocks.js'

/** A statement that isn't an assignment, or depends on a condition, or an assignment with a part that only the shell can tell. */
export interface OtherStatement {
  /** From 1. */
  readonly line: number
  readonly text: string
  /** What wasn't evaluated, with the values of its variables. */
  readonly unread: string
  /** Whether the rest of the statement counts. */
  readonly isPartlyRead: boolean
}

/** Stands for text that only the shell could tell, such as the output of a command. */
export const unknownText = '\uFFFD'

interface Word {
  readonly raw: string
  readonly value: string
  /** The commands and expansions in it that were not evaluated. */
  readonly unread: string
}

interface Statement {
  readonly line: number
  readonly words: readonly Word[]
  /** Whether it runs only if the one before succeeds, or fails, or in a process of its own. */
  readonly isConditional: boolean
}

const assignment = /^([A-Za-z_]\w*)(\+?)=/
const exporting = /^(export|readonly|declare|typeset)$/

/** The variables of a shell, as far as they can be known without running it. */
export class ShellVariables {
  readonly values: Map<string, string>
  /** The variables that a statement may have changed although we didn't evaluate it. */
  readonly doubtful = new Set<string>()
  /** For the variable of a `for` loop, the words of its list. */
  readonly loops = new Map<string, readonly string[]>()

  constructor(environment: Readonly<Record<string, string | undefined>>) {
    this.values = new Map(Object.entries(environment) as [string, string][])
  }

  /** The text of `$NAME`. A doubtful list of options keeps its value, because the caller validates what may have been added. */
  readonly expand = (name: string): string => {
    const value = this.values.get(name) ?? (runtimeVariables.test(name) ? unknownText : '')
    return this.doubtful.has(name) && !/(^|\s)-/.test(value) ? value + unknownText : value
  }
}

/** A place where a script reads a file. */
interface Inclusion {
  readonly line: number
  readonly text: string
  /** The file's path, perhaps with wildcards or {@link unknownText}. */
  readonly pattern: string
  /** Whether the file's assignments take effect in any case. */
  readonly isCertain: boolean
  /** False if the script only takes the file's text as a value, as in `$(cat FILE)`. */
  readonly isExecuted: boolean
}

/** The callbacks of {@link readAssignments}. */
interface AssignmentEvents {
  assigned(name: string, line: number): void
  /** @returns false if there is no such file */
  included(inclusion: Inclusion): boolean
}

/**
 * Applies a script's assignments to `variables`.
 * @param mayNotRun whether the entire script depends on a condition
 * @returns all other statements
 */
export function readAssignments(
  text: string,
  variables: ShellVariables,
  mayNotRun: boolean,
  events: AssignmentEvents,
): readonly OtherStatement[] {
  const { script, documents } = separateHereDocuments(text.replace(/\r\n?/g, '\n'))
  const others: OtherStatement[] = documents.map(({ line, text }) => {
    return { line, text, unread: text, isPartlyRead: false }
  })
  const blocks = new ShellBlocks()
  for (const { line, words, isConditional } of statementsOf(script, variables)) {
    const written = words.map(({ raw }) => raw)
    const text = written.join(' ')
    const { isCertain, commands } = blocks.enter(written, isConditional || mayNotRun)
    for (const file of findReadFiles(text, variables))
      events.included({ line, text, isCertain: false, ...file })
    const exist = commands
      .flatMap((at) => findExecutedFiles(words.slice(at), variables))
      .map((pattern) => events.included({ line, text, pattern, isCertain, isExecuted: true }))
    if (exist.includes(true) && /^(\.|source)$/.test(written[0]!)) continue
    const assigned = isCertain ? assignedBy(words) : undefined
    const unread = words.map((word) => word.unread).join(' ')
    if (assigned === undefined) {
      const values = words.flatMap(({ value }) => addedBy(value, variables.values))
      others.push({ line, text, unread: [text, unread, ...values].join(' '), isPartlyRead: false })
      markDoubtful(words, commands, variables)
      continue
    }
    if (assigned.some(({ value }) => value?.includes(unknownText)))
      others.push({ line, text, unread, isPartlyRead: true })
    for (const { name, value } of assigned) {
      if (value === undefined) variables.values.delete(name)
      else variables.values.set(name, value)
      variables.doubtful.delete(name)
      variables.loops.delete(name)
      events.assigned(name, line)
    }
  }
  return others
}

/** The files that a command runs, as in `. FILE`. Text that a command produces, as in `eval "$(…)"`, counts as an unknown file. */
function findExecutedFiles(
  [command, ...rest]: readonly Word[],
  variables: ShellVariables,
): readonly string[] {
  if (/^(\.|source)$/.test(command!.value)) return expandPath(rest[0]?.raw ?? '', variables)
  const isUnknown =
    command!.value === 'eval'
      ? rest.some(({ value }) => value.includes(unknownText) || /(^|[\s;&|])(\.|source)\s/.test(`${value} `))
      : exporting.test(command!.value) && rest.some(({ value }) => value.startsWith(unknownText))
  return isUnknown ? [unknownText] : []
}

/** The files that the command substitutions of a statement read, as in `$(cat FILE)` or `$(. FILE; echo "$A")`. */
function findReadFiles(text: string, variables: ShellVariables) {
  return [...text.matchAll(/(?:\$\(|`)\s*(?:<\s*|cat\s+|(\.|source)\s+)([^\s;&|)`]+)/g)].flatMap(
    ([, command, path]) =>
      expandPath(path!, variables).map((pattern) => ({ pattern, isExecuted: command !== undefined })),
  )
}

/** The paths that a word stands for: one for each round, if it contains the variable of a loop. */
function expandPath(written: string, variables: ShellVariables): readonly string[] {
  const raw = written.replace(/^~(?=\/)/, '${HOME}')
  const looping = [...raw.matchAll(/\$\{?(\w+)/g)].find(([, name]) => variables.loops.has(name!))?.[1]
  if (looping === undefined) return [wordAt(raw, 0, variables.expand).value]
  return variables.loops
    .get(looping)!
    .map((round) => wordAt(raw, 0, (name) => (name === looping ? round : variables.expand(name))).value)
}

/** Records the variables that a statement may change, although it wasn't evaluated. */
function markDoubtful(words: readonly Word[], commands: readonly number[], variables: ShellVariables): void {
  const values = words.map(({ value }) => value)
  const read = commands.flatMap((at) => (/^(read|unset)$/.test(values[at]!) ? values.slice(at + 1) : []))
  const loop = words.findIndex(({ raw }) => raw === 'for')
  const looping = loop === -1 ? [] : values.slice(loop + 1, loop + 2)
  for (const name of [...values.flatMap((value) => assignment.exec(value)?.[1] ?? []), ...read, ...looping]) {
    variables.doubtful.add(name)
    variables.loops.delete(name)
  }
  if (loop !== -1 && values[loop + 2] === 'in') variables.loops.set(looping[0]!, values.slice(loop + 3))
}

/** The new text of an assignment, without the variable's old value: ` -Dx` for `FLAGS="$FLAGS -Dx"`. */
function addedBy(word: string, variables: ReadonlyMap<string, string>): readonly string[] {
  const [start, name] = assignment.exec(word) ?? []
  return start === undefined ? [] : [word.slice(start.length).replace(variables.get(name!) ?? '', '')]
}

/** What `A=1`, `export A=1 B` or `unset A` changes; undefined for any other statement. */
function assignedBy(words: readonly Word[]) {
  const [{ raw: first }] = words as [Word]
  if (first === 'unset') return words.slice(1).map(({ value: name }) => ({ name, value: undefined }))
  const isExport = exporting.test(first)
  const given = isExport ? words.slice(1).filter(({ raw }) => !/^-[a-zA-Z]{1,2}$/.test(raw)) : words
  const changes: { name: string; value: string }[] = []
  for (const { value } of given) {
    const [start, name] = assignment.exec(value) ?? []
    if (start !== undefined) changes.push({ name: name!, value: value.slice(start.length) })
    else if (!isExport || !/^\w+$/.test(value)) return undefined
  }
  return changes
}

/** Splits a script at the ends of its statements, and expands their variables. */
function* statementsOf(script: string, variables: ShellVariables): Generator<Statement> {
  let at = 0
  let line = 1
  let isConditional = false
  while (at < script.length) {
    const words: Word[] = []
    let start = line
    let end = ''
    while (at < script.length && end === '') {
      const [blank] = /^(?:[ \t]|\\\n)*(?:#[^\n]*)?/.exec(script.slice(at))!
      at += blank.length
      line += blank.split('\n').length - 1
      if (words.length === 0) start = line
      const [separator] = /^(?:\n|;;?|&&?|\|\|?)/.exec(script.slice(at)) ?? []
      if (separator !== undefined) {
        end = separator
        at += separator.length
        if (separator === '\n') line++
      } else if (at < script.length) {
        const word = wordAt(script, at, variables.expand)
        at += word.raw.length
        line += word.raw.split('\n').length - 1
        words.push(word)
      }
    }
    const isDetached = end === '&' || end === '|'
    if (words.length > 0) yield { line: start, words, isConditional: isConditional || isDetached }
    // An assignment always succeeds, so the statement after its `&&` is not conditional.
    if (end === '&&') isConditional ||= assignedBy(words) === undefined
    else if (end === '||' || end === '|') isConditional = true
    else if (words.length > 0 || end !== '\n') isConditional = false
  }
}

/** One word, as it is written and as the shell would pass it on. */
function wordAt(script: string, from: number, find: (name: string) => string): Word {
  let at = from
  let value = ''
  let quote = ''
  let unread = ''
  // Skips text that can't be evaluated. `unread` gets it, with the values of the variables that it mentions.
  const leaveOut = (text: string) => {
    value += unknownText
    unread += ` ${text.replace(/\$\{?(\w+)/g, (start, name: string) => `${start} ${find(name)} `)}`
    at += text.length
  }
  if (script[at] === '(' || script[at] === ')') return { raw: script[at]!, value: script[at]!, unread }
  while (at < script.length) {
    const char = script[at]!
    // An array: `A=(…)`.
    if (quote === '' && char === '(' && /^\w+\+?=$/.test(value)) {
      leaveOut(script.slice(at, at + nestedLength(script.slice(at))))
      continue
    }
    // Unlike `\s`, the shell splits words only at these blanks and operators.
    if (quote === '' && ' \t\n;&|()'.includes(char)) break
    if (quote === "'" && char !== "'") value += char
    else if (char === quote) quote = ''
    else if (quote === '' && (char === '"' || char === "'")) quote = char
    else if (char === '\\') {
      const next = script[++at] ?? ''
      if (next !== '\n') value += quote === '"' && !/["$`\\]/.test(next) ? `\\${next}` : next
    } else if (char === '$' || char === '`') {
      const expansion = expansionAt(script.slice(at), quote, find)
      if (expansion.value === undefined) leaveOut(script.slice(at, at + expansion.length))
      else {
        value += expansion.value
        at += expansion.length
      }
      continue
    } else value += char
    at++
  }
  // `A+=1` adds to the variable.
  const [, name, plus] = assignment.exec(value) ?? []
  if (plus === '+') value = `${name}=${find(name!)}${value.slice(name!.length + 2)}`
  return { raw: script.slice(from, at), value, unread }
}

/** Variables that only the shell, or Apache's scripts, can tell. */
const runtimeVariables =
  /^(HOSTNAME|RANDOM|PPID|UID|EUID|BASH\w*|ZOOBIN|ZOOBINDIR|ZOOKEEPER_PREFIX|\d|[@*#?$!-])$/

/** What begins with `$` or a backtick. The value is undefined if only the shell can tell it. */
function expansionAt(
  rest: string,
  quote: string,
  find: (name: string) => string,
): { value: string | undefined; length: number } {
  const [plain, name] = /^\$([A-Za-z_]\w*|[\d@*#?$!-])/.exec(rest) ?? []
  if (plain !== undefined) return { value: find(name!), length: plain.length }
  // `${A}`, or `${A:-text}` with one of the operators `-`, `=` and `+`.
  const [braced, inner, operator, text = ''] =
    /^\$\{(\w+)(?:(:?[-+=])((?:[^{}$`"'\\]|\$\w+|\$\{\w+\})*))?\}/.exec(rest) ?? []
  if (braced !== undefined) {
    const value = find(inner!)
    if (operator === undefined) return { value, length: braced.length }
    // Only the shell can tell whether such a variable is empty.
    if (value === unknownText) return { value: undefined, length: braced.length }
    const isUsed = operator.endsWith('+') ? value !== '' : value === ''
    const word = text.replace(/\$\{?(\w+)\}?/g, (_, name: string) => find(name))
    return { value: isUsed ? word : operator.endsWith('+') ? '' : value, length: braced.length }
  }
  if (/^(\$[({]|`)/.test(rest)) return { value: undefined, length: nestedLength(rest) }
  // `$'…'` has escapes of its own.
  const [escaped] = (quote === '' && /^\$'(?:[^'\\]|\\[^])*'/.exec(rest)) || []
  if (escaped?.includes('\\')) return { value: undefined, length: escaped.length }
  return { value: quote === '' && /^\$["']/.test(rest) ? '' : '$', length: 1 }
}

/** The length of `(…)`, `$(…)`, `${…}` or a command between backticks. Brackets in quotes don't count. */
function nestedLength(text: string): number {
  if (text.startsWith('`')) return /^`(?:[^`\\]|\\[^])*`/.exec(text)?.[0].length ?? text.length
  let depth = 0
  for (const { 0: part, index } of text.matchAll(/\\[^]|'[^']*'|"(?:[^"\\]|\\[^])*"|[(){}]/g)) {
    if (part === '(' || part === '{') depth++
    else if ((part === ')' || part === '}') && --depth === 0) return index + 1
  }
  return text.length
}

interface HereDocument {
  /** Its first line, from 1. */
  readonly line: number
  readonly text: string
}

const operator = /<<(-?)[ \t]*(?:"([^"\n]+)"|'([^'\n]+)'|\\?([\w.-]+))/

/**
 * Separates the here-documents of a shell script from its statements: their lines are text, whatever they look like.
 * @returns the script with empty lines for its documents, so that all others keep their numbers
 */
function separateHereDocuments(text: string): {
  readonly script: string
  readonly documents: readonly HereDocument[]
} {
  const lines = text.split('\n')
  const documents: HereDocument[] = []
  for (let at = 0; at < lines.length; at++) {
    if (/^\s*#/.test(lines[at]!)) continue
    const [found, tabs, ...names] = operator.exec(lines[at]!.replaceAll('<<<', '')) ?? []
    if (found === undefined) continue
    const name = names.find((each) => each !== undefined)
    const end = lines.findIndex(
      (line, index) => index > at && (tabs === '' ? line : line.replace(/^\t+/, '')) === name,
    )
    // Without a terminating line, this `<<` is an arithmetic shift or quoted text.
    if (end === -1) continue
    documents.push({ line: at + 2, text: lines.slice(at + 1, end).join('\n') })
    lines.fill('', at + 1, end + 1)
    at = end
  }
  return { script: lines.join('\n'), documents }
}
