/**
 * Reads the assignments of a shell script, such as `java.env`, without running it. Commands and conditions are not evaluated;
 * they are returned, so that the caller can validate them.
 */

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

/** The callbacks of {@link readAssignments}. */
interface AssignmentEvents {
  assigned(name: string, line: number): void
  /** The script includes another file; false if that can't be read. */
  included(file: string): boolean
}

/** Applies a script's assignments to `variables`. @returns all other statements */
export function readAssignments(
  text: string,
  variables: Map<string, string>,
  events: AssignmentEvents,
): readonly OtherStatement[] {
  const { script, documents } = separateHereDocuments(text.replace(/\r\n?/g, '\n'))
  const others: OtherStatement[] = documents.map(({ line, text }) => {
    return { line, text, unread: text, isPartlyRead: false }
  })
  const blocks = new ShellBlocks()
  for (const { line, words, isConditional } of statementsOf(script, variables)) {
    const text = words.map(({ raw }) => raw).join(' ')
    const isCertain = blocks.enter(
      words.map(({ raw }) => raw),
      isConditional,
    )
    if (isCertain && /^(\.|source)$/.test(words[0]!.raw) && events.included(words[1]?.value ?? '')) continue
    const assigned = isCertain ? assignedBy(words) : undefined
    const unread = words.map((word) => word.unread).join(' ')
    if (assigned === undefined) {
      const values = words.flatMap(({ value }) => addedBy(value, variables))
      others.push({ line, text, unread: [text, unread, ...values].join(' '), isPartlyRead: false })
      continue
    }
    if (assigned.some(({ value }) => value?.includes(unknownText)))
      others.push({ line, text, unread, isPartlyRead: true })
    for (const { name, value } of assigned) {
      if (value === undefined) variables.delete(name)
      else variables.set(name, value)
      events.assigned(name, line)
    }
  }
  return others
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
  const isExport = /^(export|readonly|declare|typeset)$/.test(first)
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
function* statementsOf(script: string, variables: ReadonlyMap<string, string>): Generator<Statement> {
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
        const word = wordAt(script, at, variables)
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
function wordAt(script: string, from: number, variables: ReadonlyMap<string, string>): Word {
  let at = from
  let value = ''
  let quote = ''
  let unread = ''
  const find = (name: string) => valueOf(name, variables)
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
  if (plus === '+') value = `${name}=${variables.get(name!) ?? ''}${value.slice(name!.length + 2)}`
  return { raw: script.slice(from, at), value, unread }
}

/** Variables that only the shell, or Apache's scripts, can tell. */
const runtimeVariables =
  /^(HOSTNAME|RANDOM|PPID|UID|EUID|BASH\w*|ZOOBIN|ZOOBINDIR|ZOOKEEPER_PREFIX|\d|[@*#?$!-])$/

function valueOf(name: string, variables: ReadonlyMap<string, string>): string {
  return variables.get(name) ?? (runtimeVariables.test(name) ? unknownText : '')
}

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

const opening = new Set(['if', 'while', 'until', '{'])
/** After these come names or patterns, not a command. */
const openingWithNames = new Set(['for', 'case', 'select'])
const closing = new Set(['fi', 'done', 'esac', '}'])
const between = new Set(['then', 'else', 'elif', 'do', '!', 'time'])

interface Block {
  readonly isSubshell: boolean
  readonly isInFunction: boolean
}

/** Follows the blocks and functions of a shell script, to find the statements that run in any case. */
class ShellBlocks {
  private readonly open: Block[] = []
  /** Whether a function was named, so that its body comes next. */
  private isNamed = false
  private mayHaveEnded = false

  /** Reads the next statement. @returns whether it runs in any case, and in the shell itself */
  enter(words: readonly string[], isConditional: boolean): boolean {
    let isCertain = this.open.length === 0 && !isConditional && !this.mayHaveEnded
    // Whether the next word is in a command's position, where keywords count.
    let isCommand = true
    for (const [at, word] of words.entries()) {
      const isFunction = word === '(' && words[at + 1] === ')'
      if (isFunction || (isCommand && word === 'function')) {
        this.isNamed = true
        isCertain = isCommand = false
      } else if (word === ')') {
        // It also ends a pattern of `case`.
        if (this.open.at(-1)?.isSubshell === true) this.open.pop()
        isCommand = true
      } else if (this.opens(word, isCommand)) {
        const isInFunction = this.isNamed || this.open.at(-1)?.isInFunction === true
        this.open.push({ isSubshell: word === '(', isInFunction })
        this.isNamed = isCertain = false
        isCommand = !openingWithNames.has(word)
      } else if (isCommand && closing.has(word)) {
        this.open.pop()
        isCertain = false
      } else if (isCommand && !between.has(word)) {
        this.run(word, isCertain)
        isCommand = false
      }
    }
    return isCertain
  }

  private opens(word: string, isCommand: boolean): boolean {
    return word === '(' || ((isCommand || this.isNamed) && (opening.has(word) || openingWithNames.has(word)))
  }

  /** Any `return` makes the rest uncertain. A conditional `exit` doesn't: if it is taken, no server starts at all. */
  private run(command: string, isCertain: boolean): void {
    if (this.open.at(-1)?.isInFunction === true) return
    if (command === 'return' || (command === 'exit' && isCertain)) this.mayHaveEnded = true
  }
}
