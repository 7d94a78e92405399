/** The text of DIGEST-MD5's tokens: `name="value",name=value` (RFC 2831, section 7.1). */
import { SaslError } from './exchange.js'

/** Directives by name. A name that occurs more than once keeps its first value, as a client chooses among realms. */
export type Directives = ReadonlyMap<string, string>

const directive = /[\s,]*([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\[^])*)"|([^\s",]*))\s*(?=,|$)/y

/** Reads a token. Each character of a value is a byte. */
export function readDirectives(token: Uint8Array): Directives {
  const text = Buffer.from(token).toString('latin1')
  const found = new Map<string, string>()
  let at = 0
  while (!/^[\s,]*$/.test(text.slice(at))) {
    directive.lastIndex = at
    const [all, name, quoted, plain] = directive.exec(text) ?? []
    if (all === undefined)
      throw new SaslError(`byte ${at} of the token begins no directive; expected name=value`)
    if (!found.has(name!)) found.set(name!, quoted?.replace(/\\([^])/g, '$1') ?? plain!)
    at += all.length
  }
  return found
}

/** A directive that the exchange can't do without. */
export function need(directives: Directives, name: string): string {
  const value = directives.get(name)
  if (value === undefined) throw new SaslError(`the token lacks ${name}`)
  return value
}

/** A value between quotes; its characters are bytes. */
export function quoted(value: string): string {
  return `"${value.replace(/["\\]/g, '\\$&')}"`
}
