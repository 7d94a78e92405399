/** AUTHENTICATION-32: maps a Kerberos principal, `USER/HOST@REALM`, to a user's id by the rules of `security.auth_to_local`. */
import { SaslError } from './exchange.js'

interface NameOptions {
  /** `DEFAULT`, or rules such as `RULE:[2:$1]`. */
  readonly authToLocal: string
  readonly removeHostFromPrincipal: boolean
  readonly removeRealmFromPrincipal: boolean
}

interface Rule {
  /** How many parts a principal has before its realm; undefined (`DEFAULT`): any, and its realm must be the default one. */
  readonly parts: number | undefined
  /** The text with `$1`, `$2` for those parts and `$0` for the realm. */
  readonly format: string
  readonly match: RegExp | undefined
  readonly replace: { readonly from: RegExp; readonly to: string } | undefined
}

const rule =
  /\s*(?:(DEFAULT)|RULE:\[(\d+):([^\]]*)\](?:\(([^)]*)\))?(?:s\/([^/]*)\/([^/]*)\/(g?))?)(?=\s|$|RULE:|DEFAULT)/y

/** Undefined if the text has anything else. */
function readRules(text: string): readonly Rule[] | undefined {
  const rules: Rule[] = []
  const source = text.trim()
  for (rule.lastIndex = 0; rule.lastIndex < source.length;) {
    const found = rule.exec(source)
    if (found === null) return undefined
    const [, isDefault, parts, format = '$1', match, from, to = '', repeat = ''] = found
    if (isDefault === undefined && !hasParts(format, Number(parts))) return undefined
    try {
      rules.push({
        parts: isDefault === undefined ? Number(parts) : undefined,
        format,
        match: match === undefined ? undefined : new RegExp(`^(?:${match})$`),
        replace: from === undefined ? undefined : { from: new RegExp(from, repeat), to },
      })
    } catch {
      return undefined // no regular expression
    }
  }
  return rules
}

/** Whether each `$N` of a format is the realm or one of the parts. */
function hasParts(format: string, parts: number): boolean {
  return [...format.matchAll(/\$(\d*)/g)].every(([, at]) => at !== '' && Number(at) <= parts)
}

/** Whether a text is a value of `security.auth_to_local`. */
export function areRules(text: string): boolean {
  return readRules(text) !== undefined
}

/** Whether a rule gives a name to users of every realm: without the realm, users of the same name are one. */
export function ignoresRealm(text: string): boolean {
  return (readRules(text) ?? []).some(
    ({ parts, format }) => parts !== undefined && !/\$0+(?!\d)/.test(format),
  )
}

const principal = /^([^/@]*)(?:\/([^/@]*))?@([^/@]*)$/

/**
 * Throws {@link SaslError} for a name with an `@` that is no principal. @param defaultRealm that of krb5.conf, if there is
 * one
 */
export function nameOf(id: string, defaultRealm: string | undefined, options: NameOptions): string {
  const [, user, host, realm] = principal.exec(id) ?? []
  if (user === undefined || realm === undefined) {
    if (id.includes('@'))
      throw new SaslError(`${JSON.stringify(id)} is not a Kerberos principal; expected USER@REALM`)
    return id
  }
  const short = shortName(
    [realm, user, ...(host === undefined ? [] : [host])],
    defaultRealm,
    options.authToLocal,
  )
  if (short === undefined) return id
  const ofHost = host === undefined || options.removeHostFromPrincipal ? '' : `/${host}`
  return `${short}${ofHost}${options.removeRealmFromPrincipal ? '' : `@${realm}`}`
}

/** The name by the first rule that applies. */
function shortName(
  parts: readonly string[],
  defaultRealm: string | undefined,
  text: string,
): string | undefined {
  for (const { parts: count, format, match, replace } of readRules(text) ?? []) {
    if (count === undefined ? parts[0] !== defaultRealm : parts.length - 1 !== count) continue
    const base = format.replace(/\$(\d+)/g, (_, at: string) => parts[Number(at)] ?? '')
    if (match !== undefined && !match.test(base)) continue
    const name = replace === undefined ? base : base.replace(replace.from, replace.to)
    return /[/@]/.test(name) ? undefined : name
  }
  return undefined
}
