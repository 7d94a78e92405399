/**
 * Splits text into options for Java. Three programs do that, each in its own way: the shell for the variables of start scripts,
 * Java for its own variables, and Java's launcher for argument files.
 */
import { ConfigError } from '../config-error.js'

/** Reads a file of options. @param variable the variable that refers to it */
export type ReadOptionFile = (file: string, variable: string) => string

/** The variables that Java finds in its environment. */
export const readByJava = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', '_JAVA_OPTIONS']

/** The options in a variable, with those of each `@FILE` and `-XX:VMOptionsFile=FILE` in its place. Throws {@link ConfigError}. */
export function findOptions(variable: string, text: string, read: ReadOptionFile): readonly string[] {
  const include = (reference: RegExp, split: typeof splitQuoted) => (option: string) => {
    const file = reference.exec(option)?.[1]
    return file === undefined ? [option] : split(read(file, variable), file)
  }
  return (readByJava.includes(variable) ? splitQuoted(text, variable) : splitLikeShell(text))
    .flatMap(include(/^@([^@][^]*)$/, splitArgumentFile))
    .flatMap(include(/^-XX:VMOptionsFile=([^]+)$/, splitQuoted))
}

/** A shell keeps the quotes in a variable's value. We drop those around an entire option, because YAML files often have them. */
const splitLikeShell = (text: string): readonly string[] =>
  text.split(/\s+/).map((word) => /^(["'])(.*)\1$/.exec(word)?.[2] ?? word)

/** Quotes can stand anywhere in an option, and there are no escapes. Java rejects comments here, but people expect them to work. */
function splitQuoted(text: string, source: string): readonly string[] {
  const options: string[] = []
  let option = ''
  const parts = /(?<![^ \t-\r])#.*|([ \t-\r]+)|"([^"]*)"|'([^']*)'|([^ \t-\r"']+)|(["'])/g
  for (const [, blank, double, single, plain, unmatched] of text.matchAll(parts)) {
    if (unmatched !== undefined)
      throw new ConfigError(
        `${source}: a quote (${unmatched}) is never closed, so Java would not start either; expected a closing quote`,
      )
    if (blank === undefined) option += double ?? single ?? plain ?? ''
    else {
      options.push(option)
      option = ''
    }
  }
  return [...options, option]
}

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', f: '\f' }

/** A quote ends with its line at the latest, and a backslash escapes only within quotes. A `#` outside quotes begins a comment. */
function splitArgumentFile(text: string, file: string): readonly string[] {
  const options: string[] = []
  // The option so far, up to its last quote and after it.
  let [head, tail] = ['', '']
  const parts =
    /[ \t\f\r\n]+|(#[^\r\n]*[ \t\f\r\n]*)|(["'])((?:\\[\r\n][ \t\f\r\n]*|\\[^]|(?!\2)[^\r\n])*)\2?|([^ \t\f\r\n#"']+)/g
  for (const { 1: comment, 3: quoted, 4: plain, index } of text.matchAll(parts)) {
    if (plain !== undefined) tail = plain
    else if (comment !== undefined) {
      // The launcher discards unquoted text that touches a comment, and continues the option on the next line.
      if (/zookeeper\.|java\.security\./.test(head + tail))
        throw new ConfigError(
          `${file}: a # directly follows an option for ZooKeeper, so Java would lose that option; expected a space before a comment, or quotes around a value with #`,
        )
      if (index + comment.length === text.length) return options
      tail = ''
    } else if (quoted !== undefined) [head, tail] = [head + tail + unescapeQuoted(quoted), '']
    else {
      options.push(head + tail)
      head = tail = ''
    }
  }
  return [...options, head + tail]
}

/** A backslash at the end of a line joins the next line, without its indentation. */
const unescapeQuoted = (text: string): string =>
  text.replace(/\\(?:[\r\n][ \t\f\r\n]*|([^])|$)/g, (_, char: string = '') => escapes[char] ?? char)
