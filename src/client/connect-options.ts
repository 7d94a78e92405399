/** Validates the options of `connect`. */
import { isBytes } from '../base/collections/copy-bytes.js'
import { acl, flag, listOf, optionProblem, type OptionKind, type Options, signal } from './check-options.js'

const object: OptionKind = {
  text: 'an object',
  is: (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
}

/** Numbers from the environment are texts. */
const wholeNumber = (unit: string): OptionKind => ({
  text: `a number of ${unit} from 1 to 2147483647`,
  is: (value) =>
    ['number', 'string'].includes(typeof value) && Number(value) >= 1 && Number(value) <= 0x7fff_ffff,
})

const isData = (value: unknown): boolean => typeof value === 'string' || isBytes(value)

const identities = listOf("{ scheme: 'digest', credentials: 'user:password' }", (entry) => {
  const { scheme, credentials } = (entry ?? {}) as Partial<Record<string, unknown>>
  return typeof scheme === 'string' && isData(credentials)
})

const session: OptionKind = {
  text: '{ id, password }, as client.session has them',
  is: (value) => {
    const { id, password } = (value ?? {}) as Partial<Record<string, unknown>>
    return typeof id === 'bigint' && isBytes(password)
  },
}

const known: Options = {
  signal,
  sessionTimeout: wholeNumber('milliseconds'),
  readOnly: flag,
  keepProcessAlive: flag,
  quorumLease: flag,
  auth: identities,
  // Programs write `sasl: username && { username, password }`.
  sasl: { ...object, is: (value) => !value || object.is(value) },
  // True stands for Node's defaults.
  tls: { ...object, is: (value) => value === true || object.is(value) },
  maxBuffer: wholeNumber('bytes'),
  session,
  recipeAcl: acl,
}

/** The same options. @throws TypeError that names the one that can't be read */
export function checkedOptions<Given>(options: Given): Given {
  const problem = optionProblem(options, known)
  if (problem !== undefined) throw new TypeError(`connect: ${problem}`)
  return options
}
