/** Reads JAAS files, in which Java's clients and servers have their passwords and keys. */
import { hasInvalidBytes, invalidBytes } from '../text/decode-text.js'
import { expandProperties, type PropertyOf, UnknownProperty } from './java-text.js'

interface Token {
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

/** Splits a file into words, texts between quotes, and signs, where Java does. Throws {@link JaasError}. */
function tokensOf(text: string, file: string): readonly Token[] {
  const tokens: Token[] = []
  let line = 1
  for (lexeme.lastIndex = 0; lexeme.lastIndex < text.length;) {
    const at = lexeme.lastIndex
    const [all, quoted, end] = lexeme.exec(text) ?? []
    if (all === undefined)
      throw new JaasError(
        `${file}:${line}: found ${text[at]} outside a string; expected double quotes around it`,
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

/** What a section of the file has for ZooKeeper. */
export interface JaasLogin {
  /** File and line of the section. */
  readonly place: string
  /** For a server: the passwords of its users, from `user_NAME="PASSWORD"`. */
  readonly users: ReadonlyMap<string, string>
  /** For a client or a learner: who it is. */
  readonly own: { readonly username: string; readonly password: string } | undefined
  /** The key that Krb5LoginModule names. */
  readonly kerberos: JaasKey | undefined
}

export interface JaasKey {
  readonly keytab: string
  readonly principal: string
  /** Whether the section's passwords count if the key can't be used. */
  readonly isOptional: boolean
}

const digestModule = 'org.apache.zookeeper.server.auth.DigestLoginModule'
const kerberosModule = 'com.sun.security.auth.module.Krb5LoginModule'
/** ZooKeeper treats these modules alike: their options are either users, or a client's name and password. */
const passwordModules = [
  digestModule,
  'org.apache.kafka.common.security.plain.PlainLoginModule',
  'org.apache.kafka.common.security.scram.ScramLoginModule',
]

/**
 * A section's users, passwords and keys; undefined if the file doesn't have it, or nothing is in it. Throws {@link JaasError}.
 * @param propertyOf for values such as `${user.home}`
 */
export function readLogin(
  text: string,
  file: string,
  section: string,
  propertyOf: PropertyOf = () => undefined,
): JaasLogin | undefined {
  const modules = readSections(text, file).get(section) ?? []
  const users = new Map<string, string>()
  let own: JaasLogin['own']
  let key: (Omit<JaasKey, 'isOptional'> & { flag: string }) | undefined
  let hasPasswords = false
  let isOver = false
  for (const module of modules) {
    const { flag, place } = module
    const options = expanded(module, propertyOf)
    if ([...options].flat().some(hasInvalidBytes)) throw new JaasError(`${place}: ${invalidBytes}`)
    const isKey = module.module === kerberosModule
    if (!isKey && !passwordModules.includes(module.module))
      throw new JaasError(
        `${place}: ${module.module} is not supported; expected ${passwordModules.join(', ')} or ${kerberosModule}`,
      )
    for (const [option, value] of options) if (option.startsWith('user_')) users.set(option.slice(5), value)
    // Java stops at the first sufficient module that succeeds, but knows the users of all.
    if (isOver) continue
    if (isKey) {
      key ??= { keytab: need(options, 'keyTab', place), principal: need(options, 'principal', place), flag }
      continue
    }
    const username = options.get('username')
    if (username !== undefined) own ??= { username, password: need(options, 'password', place) }
    hasPasswords = true
    isOver = flag === 'sufficient'
  }
  if (modules.length === 0) return undefined
  const isOptional = hasPasswords && (key?.flag === 'optional' || key?.flag === 'sufficient')
  const kerberos = key && { keytab: key.keytab, principal: key.principal, isOptional }
  return { place: modules[0]!.place, users, own, kerberos }
}

function expanded({ options, place }: JaasModule, propertyOf: PropertyOf): JaasModule['options'] {
  const values = [...options].map(([key, value]): [string, string] => {
    try {
      const whole = expandProperties(value, propertyOf)
      if (whole !== '' || value === '') return [key, whole]
    } catch (error) {
      if (!(error instanceof UnknownProperty)) throw error
      throw new JaasError(`${place}: ${key}: ${error.message}`)
    }
    throw new JaasError(`${place}: ${key} is empty, because Java's system property in its value is`)
  })
  return new Map(values)
}

function need(options: JaasModule['options'], key: string, place: string): string {
  const value = options.get(key)
  if (value === undefined) throw new JaasError(`${place}: ${key} is missing; expected ${key}="..."`)
  return value
}

/** A login module of a section, with its options. */
interface JaasModule {
  readonly module: string
  /** `required`, `requisite`, `sufficient` or `optional`. */
  readonly flag: string
  readonly options: ReadonlyMap<string, string>
  /** File and line. */
  readonly place: string
}

const flags = ['required', 'requisite', 'sufficient', 'optional']

/**
 * The sections of a JAAS file: `NAME { MODULE FLAG OPTION="VALUE" …; };`
 * Every section by its name. Throws {@link JaasError}.
 */
function readSections(text: string, file: string): ReadonlyMap<string, readonly JaasModule[]> {
  const tokens = tokensOf(text, file)
  const sections = new Map<string, readonly JaasModule[]>()
  let at = 0
  const next = (expected: string, isRight: (token: Token) => boolean): Token => {
    const token = tokens[at++]
    if (token !== undefined && isRight(token)) return token
    const open = tokens.slice(0, at).find(({ isOpen }) => isOpen)
    if (open !== undefined) throw new JaasError(`${file}:${open.line}: a string has no closing quote`)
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
