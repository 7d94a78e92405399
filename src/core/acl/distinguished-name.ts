/**
 * ACL-47: validates the ids of the scheme `x509`, which are X.500 names such as `CN=bob,O=Example`. It needs one pass, however
 * long the name is.
 */

const types: ReadonlySet<string> = new Set(
  (
    'CN C L ST S O OU T IP STREET DC UID DNQ DNQUALIFIER SURNAME GIVENNAME INITIALS GENERATION ' +
    'EMAILADDRESS SERIALNUMBER'
  ).split(' '),
)
const oid = /^(?:OID\.)?[0-2](?:\.\d+)+$/
const spaces = /\s*/y
const hexValue = /#(?:[\da-f]{2})+\s*/iy
const escape = /\\(?:[ ,=+<>#;"\\]|[\da-f]{2})/iy

export function isDistinguishedName(text: string): boolean {
  if (text === '') return true
  let at = 0
  // Each iteration reads one `type=value`. If the name ends with a separator, the next iteration finds no `=` and rejects it.
  for (;;) {
    const equals = text.indexOf('=', at)
    const type = text.slice(at, equals).trim().toUpperCase()
    if (equals === -1 || !(types.has(type) || oid.test(type))) return false
    const end = endOfValue(text, equals + 1)
    if (end === undefined) return false
    if (end === text.length) return true
    at = end + 1
  }
}

/**
 * Returns the index at which a value ends, which is the next separator or the end of the text, or undefined if the value is
 * invalid. A value is `#` followed by hexadecimal bytes, quoted text, or plain text.
 */
function endOfValue(text: string, from: number): number | undefined {
  const start = skip(spaces, text, from)!
  if (text[start] === '#') return endAt(text, skip(hexValue, text, start))
  const isQuoted = text[start] === '"'
  let at: number | undefined = isQuoted ? start + 1 : start
  while (at !== undefined && text[at] !== '"') {
    if (isQuoted ? at === text.length : isEnd(text, at)) return isQuoted ? undefined : at
    at = text[at] === '\\' ? skip(escape, text, at) : at + 1
  }
  return isQuoted && at !== undefined ? endAt(text, skip(spaces, text, at + 1)) : undefined
}

/** Returns the index after the match of a sticky pattern at `from`, or undefined if it doesn't match there. */
function skip(pattern: RegExp, text: string, from: number): number | undefined {
  pattern.lastIndex = from
  return pattern.test(text) ? pattern.lastIndex : undefined
}

const isEnd = (text: string, at: number): boolean => at === text.length || ',;+'.includes(text[at]!)

const endAt = (text: string, at: number | undefined): number | undefined =>
  at !== undefined && isEnd(text, at) ? at : undefined
