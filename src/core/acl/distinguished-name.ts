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
const escapable = ' ,=+<>#;"\\'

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
  let at = from
  while (isSpace(text[at])) at++
  if (text[at] === '#') {
    const [hex = ''] = /^#(?:[\da-f]{2})+\s*/i.exec(text.slice(at, separatorFrom(text, at))) ?? []
    return hex !== '' && isEnd(text, at + hex.length) ? at + hex.length : undefined
  }
  const isQuoted = text[at] === '"'
  if (isQuoted) at++
  for (; at < text.length; at++) {
    const char = text[at]!
    if (char === '\\') {
      const length = escapedLength(text, at + 1)
      if (length === 0) return undefined
      at += length
    } else if (char === '"') {
      if (!isQuoted) return undefined
      do at++
      while (isSpace(text[at]))
      return isEnd(text, at) ? at : undefined
    } else if (!isQuoted && isEnd(text, at)) return at
  }
  return isQuoted ? undefined : at
}

const isSpace = (char: string | undefined): boolean => char !== undefined && /\s/.test(char)

const isEnd = (text: string, at: number): boolean => at === text.length || ',;+'.includes(text[at]!)

function separatorFrom(text: string, from: number): number {
  let at = from
  while (!isEnd(text, at)) at++
  return at
}

/** The length of the escape sequence after a backslash; 0 if it is invalid. */
function escapedLength(text: string, at: number): number {
  if (at < text.length && escapable.includes(text[at]!)) return 1
  return /^[\da-f]{2}$/i.test(text.slice(at, at + 2)) ? 2 : 0
}
