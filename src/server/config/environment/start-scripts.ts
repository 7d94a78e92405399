/** Follows the scripts that Apache's `zkServer.sh` reads, and the files that they include, to find the variables that they leave. */
import { ConfigError } from '../config-error.js'
import { bareKey } from '../counting-lines.js'
import { restrictsAccess } from '../strict-keys.js'
import type { Environment } from './container-variables.js'
import { type OtherStatement, readAssignments, ShellVariables, unknownText } from './shell-assignments.js'

/** A script beside `zoo.cfg`. */
interface ShellFile {
  readonly name: string
  readonly text: string
}

/** The environment after the scripts. */
export interface SourcedEnvironment {
  readonly environment: Environment
  readonly warnings: readonly string[]
  /** Where the variables were assigned. */
  readonly places: ReadonlyMap<string, string>
}

/** The files that a script can include. */
interface ScriptFiles {
  /** Undefined if there is no such file. */
  read(file: string): string | undefined
  /** The names in a directory, or none if it doesn't exist. */
  list(directory: string): readonly string[]
}

const noFiles: ScriptFiles = { read: () => undefined, list: () => [] }

/** Scripts that include each other would never end. */
const maxDepth = 10

/** Reads the scripts in the order of Apache's `zkEnv.sh`. Throws {@link ConfigError}. @param folder where they and `zoo.cfg` are */
export function sourceScripts(
  environment: Environment,
  folder: string,
  scripts: readonly ShellFile[],
  files: ScriptFiles = noFiles,
): SourcedEnvironment {
  const variables = new ShellVariables({ ZOOCFGDIR: folder, ...environment })
  const places = new Map<string, string>()
  const warnings: string[] = []
  const source = ({ name, text }: ShellFile, depth: number, mayNotRun: boolean): void => {
    const others = readAssignments(text, variables, mayNotRun, {
      assigned: (variable, line) => places.set(variable, `${name}:${line}`),
      included: ({ line, text, pattern, isCertain, isExecuted }) => {
        const found = findIncluded(pattern, folder, files)
        if (found === undefined && isExecuted)
          throw new ConfigError(
            `${name}:${line}: can't tell which file or text "${text}" runs, and it may restrict access; expected an absolute path or one that begins with $ZOOCFGDIR, or the assignments themselves`,
          )
        if (found === undefined || found.length === 0) return false
        if (depth === maxDepth)
          throw new ConfigError(
            `${name}:${line}: files include each other more than ${maxDepth} levels deep; expected no file that includes itself`,
          )
        for (const file of found) source(file, depth + 1, !isCertain)
        return true
      },
    })
    for (const other of others) warnings.push(...notesOn(other, name))
  }
  for (const script of scripts) source(script, 0, false)
  return { environment: Object.fromEntries(variables.values), warnings, places }
}

/** The files of a path, whose last part may contain `*` and `?`. Undefined if only a shell can tell which files are meant. */
function findIncluded(pattern: string, folder: string, files: ScriptFiles): readonly ShellFile[] | undefined {
  if (pattern.includes(unknownText)) return undefined
  const read = (name: string) => {
    const text = files.read(name)
    return text === undefined ? [] : [{ name, text }]
  }
  const exact = read(pattern)
  if (exact.length > 0) return exact
  // A relative path depends on the directory in which Apache's script would run. Blanks and brackets may stand for several files.
  const ownPart = pattern.startsWith(`${folder}/`) ? pattern.slice(folder.length) : pattern
  if (!/^(\/[^\s*?[{/]*)*\/[^\s[{/]*$/.test(ownPart)) return undefined
  const at = pattern.lastIndexOf('/') + 1
  const [directory, last] = [pattern.slice(0, at), pattern.slice(at)]
  if (!/[*?]/.test(last)) return []
  const wildcards = last.replace(/\W/g, (char) => ({ '*': '.*', '?': '.' })[char] ?? `\\${char}`)
  const matching = new RegExp(`^${last.startsWith('.') ? '' : '(?!\\.)'}${wildcards}$`, 's')
  return files.list(directory).flatMap((name) => (matching.test(name) ? read(directory + name) : []))
}

/** Warns about a statement that may set options. Throws {@link ConfigError} if it restricts access. */
function notesOn(other: OtherStatement, name: string): readonly string[] {
  const place = `${name}:${other.line}`
  const restricting = keysIn(other.unread).find(restrictsAccess)
  if (restricting !== undefined)
    throw new ConfigError(
      `${place}: ${restricting} is set by a command or under a condition, which is not evaluated; expected export JVMFLAGS="…" alone, or the key in zoo.cfg`,
    )
  if (!/JVMFLAGS|JAVA_\w*OPT(ION)?S|^(\.|source)\s/.test(other.text)) return []
  const [line] = other.text.split('\n')
  return other.isPartlyRead
    ? [`${place}: read without the part that only a shell can evaluate: ${line}`]
    : [`${place}: ignored, because it is no plain assignment: ${line}`]
}

/** The keys that a text names: as options, with Apache's prefix, or before an equals sign. */
function keysIn(text: string): readonly string[] {
  const names = [...text.replaceAll('-D', ' -D').matchAll(/(?:-D|\bzookeeper\.)([\w.-]+)|([\w.-]+)=/g)]
  const keys = names.map(([, option, assigned]) => bareKey(option ?? assigned!))
  // Java's other settings, such as its source of random numbers, restrict nobody.
  return keys.filter((key) => !key.startsWith('java.') || key === 'java.security.auth.login.config')
}
