/** Reads JAAS files, in which Java's clients and servers have their passwords and keys. */
import { type JaasModule, readSections } from './jaas-sections.js'
import { JaasError } from './jaas-tokens.js'
import { expandProperties, type PropertyOf, UnknownProperty } from './java-text.js'

export { JaasError } from './jaas-tokens.js'

/** What a section of the file has for ZooKeeper. */
export interface JaasLogin {
  /** File and line of the section. */
  readonly place: string
  /** For a server: the passwords of its users, from `user_NAME="PASSWORD"`. */
  readonly users: ReadonlyMap<string, string>
  /** For a client or a learner: who it is. */
  readonly own: { readonly username: string; readonly password: string } | undefined
  /** Of Krb5LoginModule. */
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
/** ZooKeeper makes the same of them all: their options are users, or an own name and a password. */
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
