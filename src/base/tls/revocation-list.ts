/** Parses an X.509 certificate revocation list (CRL) from DER, for the server's TLS. */
import { extensionsOf, serialText } from './certificate-fields.js'
import { contentOf, type Der, derValues, someValues, twoValues } from './der.js'
import { type SignatureMethod, signatureMethod } from './signature-method.js'
import { distinguishedName } from './subject-name.js'

export interface RevocationList {
  /** The authority's subject, as {@link distinguishedName} writes it. */
  readonly issuer: string
  /** The times between which it holds, in milliseconds; `until` is Infinity if it has none. */
  readonly from: number
  readonly until: number
  /** Serial numbers, as {@link serialText} writes them. */
  readonly revoked: ReadonlySet<string>
  /** Whether the list has a critical extension, such as one that limits it to some certificates. */
  readonly isPartial: boolean
  /** What is signed, how, and the signature. */
  readonly body: Uint8Array
  readonly signedBy: SignatureMethod | undefined
  readonly signature: Uint8Array
}

const [sequenceTag, utcTimeTag, generalizedTimeTag, extensionsTag] = [0x30, 0x17, 0x18, 0xa0]

/** @param list in DER. Throws RangeError if it is none */
export function revocationList(list: Uint8Array): RevocationList {
  const [body, algorithm, signature] = twoValues(contentOf(list))
  const fields = derValues(body.content)
  // The version is optional.
  const [, issuer, from, ...rest] = fields[0]?.tag === sequenceTag ? fields : fields.slice(1)
  if (issuer === undefined || from === undefined || signature === undefined)
    throw new RangeError('no revocation list')
  const until = rest[0] !== undefined && isTime(rest[0]) ? rest.shift() : undefined
  const entries = rest.find(({ tag }) => tag === sequenceTag)
  const extensions = extensionsOf(rest.find(({ tag }) => tag === extensionsTag)?.content)
  return {
    issuer: distinguishedName(issuer),
    from: timeOf(from),
    until: until === undefined ? Infinity : timeOf(until),
    revoked: new Set(
      derValues(entries?.content ?? new Uint8Array()).map((entry) =>
        serialText(someValues(entry.content)[0]),
      ),
    ),
    isPartial: [...extensions.values()].some(({ isCritical }) => isCritical),
    body: body.bytes,
    signedBy: signatureMethod(algorithm),
    // The first byte of a BIT STRING only counts its unused bits.
    signature: signature.content.subarray(1),
  }
}

const isTime = ({ tag }: Der): boolean => tag === utcTimeTag || tag === generalizedTimeTag

/** `YYMMDDhhmmssZ` until 2049, `YYYYMMDDhhmmssZ` from 2050. */
function timeOf({ tag, content }: Der): number {
  const text = new TextDecoder().decode(content)
  const full = tag === utcTimeTag ? `${Number(text.slice(0, 2)) < 50 ? 20 : 19}${text}` : text
  return Date.parse(full.replace(/^(....)(..)(..)(..)(..)(..).*$/, '$1-$2-$3T$4:$5:$6Z'))
}
