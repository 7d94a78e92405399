/** Splits a JAAS file into words, texts between quotes, and signs, where Java does. */

export interface Token {
  readonly text: string
  readonly kind: 'word' | 'text' | 'sign'
  readonly line: number
  /** A text without a closing quote ends with its line. */
  readonly isOpen: boolean
}

/** The message has the place and what was expected, and no password. */
export class JaasError extends Error {
  override readonly name = 'JaasError'
}

const lexeme = /\s+|\/\/.*|\/\*[^]*?(?:\*\/|$)|"((?:[^"\\\n]|\\[^])*)("?)|[{}=;]|[^\s{}=;"'/]+/y
const letters: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}

/** Throws {@link JaasError}. */
export function tokensOf(text: string, file: string): readonly Token[] {
  const tokens: Token[] = []
  let line = 1
  for (lexeme.lastIndex = 0; lexeme.lastIndex < text.length;) {
    const at = lexeme.lastIndex
    const [all, quoted, end] = lexeme.exec(text) ?? []
    if (all === undefined)
      throw new JaasError(
        `${file}:${line}: found ${text[at]} outside of a text; expected double quotes around it`,
      )
    if (quoted !== undefined) tokens.push({ text: unescaped(quoted), kind: 'text', line, isOpen: end === '' })
    else if (/^[{}=;]/.test(all)) tokens.push({ text: all, kind: 'sign', line, isOpen: false })
    else if (/^[^\s/]/.test(all)) tokens.push({ text: all, kind: 'word', line, isOpen: false })
    line += all.split('\n').length - 1
  }
  return tokens
}

/** `\n` and the like, characters by their octal number, or the character itself. */
function unescaped(text: string): string {
  return text.replace(/\\([0-3][0-7]{0,2}|[4-7][0-7]?|[^])/g, (_, escape: string) =>
    /^[0-7]/.test(escape) ? String.fromCharCode(parseInt(escape, 8)) : (letters[escape] ?? escape),
  )
}
