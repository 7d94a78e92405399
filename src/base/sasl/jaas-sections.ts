/** The sections of a JAAS file: `NAME { MODULE FLAG OPTION="VALUE" …; };` */
import { JaasError, type Token, tokensOf } from './jaas-tokens.js'

/** A login module of a section, with its options. */
export interface JaasModule {
  readonly module: string
  /** `required`, `requisite`, `sufficient` or `optional`. */
  readonly flag: string
  readonly options: ReadonlyMap<string, string>
  /** File and line. */
  readonly place: string
}

const flags = ['required', 'requisite', 'sufficient', 'optional']

/** Every section by its name. Throws {@link JaasError}. */
export function readSections(text: string, file: string): ReadonlyMap<string, readonly JaasModule[]> {
  const tokens = tokensOf(text, file)
  const sections = new Map<string, readonly JaasModule[]>()
  let at = 0
  const next = (expected: string, isRight: (token: Token) => boolean): Token => {
    const token = tokens[at++]
    if (token !== undefined && isRight(token)) return token
    const open = tokens.slice(0, at).find(({ isOpen }) => isOpen)
    if (open !== undefined) throw new JaasError(`${file}:${open.line}: a text has no closing quote`)
    const place = token === undefined ? file : `${file}:${token.line}`
    throw new JaasError(`${place}: found ${shown(token, expected)}; expected ${expected}`)
  }
  const word = (expected: string): Token => next(expected, ({ kind }) => kind !== 'sign')
  const isSign = (token: Token | undefined, text: string) => token?.kind === 'sign' && token.text === text
  const sign = (text: string): Token => next(text, (token) => isSign(token, text))
  while (at < tokens.length) {
    const { text: name, line } = word('the name of a section')
    sign('{')
    const modules: JaasModule[] = []
    while (!isSign(tokens[at], '}')) {
      const module = word('a login module or }')
      const flag = next(flags.join(', '), ({ text }) => flags.includes(text.toLowerCase()))
      const options = new Map<string, string>()
      while (!isSign(tokens[at], ';')) {
        const key = word('an option or ;').text
        sign('=')
        options.set(key, word(`the value of ${key}`).text)
      }
      sign(';')
      const place = `${file}:${module.line}`
      modules.push({ module: module.text, flag: flag.text.toLowerCase(), options, place })
    }
    sign('}')
    sign(';')
    if (sections.has(name)) throw new JaasError(`${file}:${line}: there is a second section ${name}`)
    sections.set(name, modules)
  }
  return sections
}

/** Texts, and words in the place of a value, may be passwords. */
function shown(token: Token | undefined, expected: string): string {
  if (token === undefined) return 'the end of the file'
  if (token.kind === 'text') return 'a text'
  return token.kind === 'word' && expected === '=' ? 'a word' : `"${token.text}"`
}
