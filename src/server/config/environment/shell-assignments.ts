/**
 * Reads a shell script that consists of comments and plain assignments, with the result that `bash` would have. It gives up at
 * anything else, because a line that is skipped or guessed could have restricted access. Don't teach it more of the shell.
 */

export interface Assignment {
  /** From 1. */
  readonly line: number
  readonly name: string
  readonly value: string
}

/** All assignments of a script and the names that it exports, or the first line that only a shell can evaluate. */
export type ReadScript =
  | { readonly assignments: readonly Assignment[]; readonly exported: readonly string[] }
  | { readonly unknownLine: number }

const name = String.raw`[A-Za-z_]\w*`
/** A name that continues on the next line is left to the shell. */
const variable = String.raw`\$${name}(?!\w|\\\n)|\$\{${name}\}`
const quoted = String.raw`"(?:[^"$\x60\\]|\\[^]|${variable})*"`
const part = String.raw`[\w@%+=:,./*-]|'[^']*'|${quoted}|${variable}`
const end = String.raw`(?:[ \t]*(?:;(?!;)|\n|$)|(?=[ \t]+#))`
const statement = new RegExp(
  String.raw`[ \t]*(?:#[^\n]*|\n|$|(export[ \t]+)?(${name})=((?:${part})*)${end}|export((?:[ \t]+${name})+)${end})`,
  'y',
)

/** The shell computes these, or changes its behaviour with them. */
const special =
  /^(_|BASH\w*|COMP_\w+|DIRSTACK|EPOCH\w+|E?UID|FUNCNAME|GROUPS|HISTCMD|IFS|LINENO|OPTIND|PIPESTATUS|POSIXLY_CORRECT|PPID|S?RANDOM|SECONDS|SHELLOPTS|SHLVL)$/
/** The shell or Apache's scripts give these a value if the environment doesn't. */
const preset =
  /^(HOSTNAME|(HOST|MACH|OS)TYPE|OPTERR|PATH|PS4|PWD|SHELL|TERM|ZOOBIN|ZOOBINDIR|ZOOKEEPER_PREFIX)$/

/** @param environment the variables before the script */
export function readAssignments(
  text: string,
  environment: Readonly<Record<string, string | undefined>>,
): ReadScript {
  const values = new Map(Object.entries(environment))
  const lookUp = (name: string) =>
    special.test(name) ? undefined : (values.get(name) ?? (preset.test(name) ? undefined : ''))
  const assignments: Assignment[] = []
  const exported: string[] = []
  for (let [at, line] = [0, 1]; at < text.length;) {
    statement.lastIndex = at
    const [all, keyword, name, word = '', names] = statement.exec(text) ?? []
    if (all === undefined) return { unknownLine: line }
    if (name !== undefined) {
      const value = expand(word, lookUp)
      // The last two stand for bytes that are no text.
      if (value === undefined || special.test(name) || word.includes('\0') || word.includes('\uFFFD'))
        return { unknownLine: line }
      values.set(name, value)
      assignments.push({ line, name, value })
      if (keyword !== undefined) exported.push(name)
    }
    exported.push(...(names?.match(/\w+/g) ?? []))
    at += all.length
    line += all.split('\n').length - 1
  }
  return { assignments, exported }
}

/** Removes a word's quotes, and replaces its variables. Undefined if the value of one is unknown. */
function expand(word: string, lookUp: (name: string) => string | undefined): string | undefined {
  let isKnown = true
  const withValues = (text: string) =>
    text.replace(
      /\\\n|\\(["$`\\])|\$\{(\w+)\}|\$(\w+)/g,
      (_, escaped?: string, braced?: string, bare = braced) => {
        const value = bare === undefined ? (escaped ?? '') : lookUp(bare as string)
        isKnown &&= value !== undefined
        return value ?? ''
      },
    )
  const value = word.replace(
    /'([^']*)'|"((?:[^"\\]|\\[^])*)"|([^'"]+)/g,
    (_, single?: string, double?: string, plain?: string) => single ?? withValues(double ?? plain!),
  )
  return isKnown ? value : undefined
}
