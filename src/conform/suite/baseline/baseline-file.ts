/** The text of a baseline: sorted lines `SUITE KIND NAME = VALUE`, such as `server case a Stat has 68 bytes = fail  # comment`. */
import { hasInvalidBytes, invalidBytes } from '../../../base/text/decode-text.js'
import { type Suite, suites } from '../result.js'

/** The values of each kind of line. A case, a probe or a feature without a line is expected to work. */
const values = {
  edition: /^\d+$/,
  variant: /^\S+$/,
  behaviour: /^(true|false|\d+)$/,
  case: /^(fail|flaky|fatal|skip|untested)$/,
  probe: /^(fail|flaky|fatal)$/,
  feature: /^(missing|flaky|fatal)$/,
  choice: /^made$/,
  problem: /^fail$/,
}
export type Kind = keyof typeof values

export interface Entry {
  readonly suite: Suite
  readonly kind: Kind
  /** Empty for the edition and the variant. */
  readonly name: string
  readonly value: string
  /** The comment at the end of its line, with the `#`. */
  readonly comment?: string | undefined
  /** The lines of comments above it. */
  readonly above?: readonly string[] | undefined
}

export type Subject = Pick<Entry, 'suite' | 'kind' | 'name'>

export const keyOf = ({ suite, kind, name }: Subject): string => `${suite} ${kind} ${name}`.trimEnd()

export interface BaselineFile {
  readonly entries: readonly Entry[]
  /** The comments above the first entry, and below the last. */
  readonly header: readonly string[]
  readonly footer: readonly string[]
  /** The suites that were recorded before baselines listed problems. Theirs are not compared. */
  readonly withoutProblems?: readonly Suite[]
}

export const emptyFile: BaselineFile = {
  entries: [],
  header: [
    '# The expected results of zoospec conform. A case without a line must pass. --update keeps comments.',
  ],
  footer: [],
}

/** The message continues a sentence that begins with the file's name. */
export class UnusableBaseline extends Error {
  override readonly name = 'UnusableBaseline'
}

/** Throws {@link UnusableBaseline}. @param findError says what is wrong with an entry, if anything */
export function parseBaselineFile(
  text: string,
  findError: (entry: Entry) => string | undefined,
): BaselineFile {
  const entries = new Map<string, Entry>()
  const comments: string[] = []
  let header: readonly string[] | undefined
  for (const [at, written] of text.split('\n').entries()) {
    const line = written.trim()
    if (line.startsWith('#')) comments.push(line)
    if (line === '' || line.startsWith('#')) continue
    const entry = parseEntry(line)
    const refuse = (error: string) => new UnusableBaseline(`has an error in line ${at + 1}: ${error}`)
    if (typeof entry === 'string') throw refuse(entry)
    const error = findError(entry)
    if (error !== undefined) throw refuse(error)
    if (entries.has(keyOf(entry)))
      throw new UnusableBaseline(`has a second line for "${keyOf(entry)}" in line ${at + 1}; delete one`)
    header ??= comments.splice(0)
    entries.set(keyOf(entry), { ...entry, above: comments.splice(0) })
  }
  return { entries: [...entries.values()], header: header ?? comments.splice(0), footer: comments }
}

/** Returns what is wrong, if the line is no entry. */
function parseEntry(line: string): Entry | string {
  if (hasInvalidBytes(line)) return invalidBytes
  const [, first, kind = '', name = '', value = '', comment] =
    /^(\w+) (\w+)(?: (.+?))? = ([^\s#]+)\s*(#.*)?$/.exec(line) ?? []
  const suite = suites.find((each) => each === first)
  if (suite === undefined || !Object.hasOwn(values, kind))
    return `expected a line such as "server case a Stat has 68 bytes = fail", found "${line.slice(0, 100)}"`
  const allowed = values[kind as Kind]
  if (allowed.test(value)) return { suite, kind: kind as Kind, name, value, comment }
  return `expected ${allowed.source.replaceAll(/[$()^]/g, '').replace('\\d+', 'NUMBER')} after "=", found "${value}"`
}

/** Replaces a file's entries. A comment stays as long as any line below it does, because it may describe them all. */
export function replaceEntries(file: BaselineFile, entries: readonly Entry[]): BaselineFile {
  const replaced = new Map(entries.map((each) => [keyOf(each), each]))
  const comments: string[] = []
  for (const old of file.entries) {
    comments.push(...(old.above ?? []))
    const now = replaced.get(keyOf(old))
    if (now !== undefined)
      replaced.set(keyOf(old), { ...now, above: comments.splice(0), comment: old.comment ?? now.comment })
  }
  return { ...file, entries: [...replaced.values()] }
}

export const formatEntry = (each: Entry): string =>
  `${keyOf(each)} = ${each.value}${each.comment === undefined ? '' : `  ${each.comment}`}`

export function formatBaselineFile({ entries, header, footer }: BaselineFile): string {
  const order = (each: Entry) => `${each.suite} ${Object.keys(values).indexOf(each.kind)} ${each.name}`
  const lines = entries
    .toSorted((a, b) => (order(a) < order(b) ? -1 : 1))
    .flatMap((each) => [...(each.above ?? []), formatEntry(each)])
  return `${[...header, ...lines, ...footer].join('\n')}\n`
}
