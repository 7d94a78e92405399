/**
 * This file defines the syntax of distinguished names such as `CN=ann,O=Example`, which are the ids of `x509` entries
 * (ACL-47).
 *
 * A name is a list of `type=value` parts, and may be empty. A type is a keyword or a numeric OID. A value is quoted text, `#`
 * followed by hexadecimal bytes, or plain text. Each constant below is the regular expression for one of these pieces.
 */

const names =
  'CN|C|L|ST|S|OU|O|T|IP|STREET|DC|UID|DNQUALIFIER|DNQ|SURNAME|GIVENNAME|INITIALS|GENERATION|EMAILADDRESS|SERIALNUMBER'
const type = String.raw`\s*(?:${names}|(?:OID\.)?[0-2](?:\.\d+)+)\s*`
const escaped = String.raw`\\(?:[ ,=+<>#;"\\]|[\da-f]{2})`
const quoted = String.raw`\s*"(?:[^"\\]|${escaped})*"\s*`
const bytes = String.raw`\s*#(?:[\da-f]{2})+\s*`
const plain = String.raw`(?!\s*#)(?:[^,+;"\\]|${escaped})*`
const part = `${type}=(?:${quoted}|${bytes}|${plain})`
const name = new RegExp(`^(?:${part}(?:[,;+]${part})*)?$`, 'i')

export const isDistinguishedName = (text: string): boolean => name.test(text)
