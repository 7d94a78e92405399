/** The fields of a certificate that Node.js doesn't offer, from its DER. */
import { contentOf, type Der, derValues, oidOf, twoValues } from './der.js'
import { type SignatureMethod, signatureMethod } from './signature-method.js'

export interface Extension {
  readonly isCritical: boolean
  readonly value: Uint8Array
}

export interface CertificateFields {
  readonly version: number
  readonly serial: string
  readonly issuer: Der
  readonly subject: Der
  /** Undefined: its signature proves nothing. */
  readonly signedBy: SignatureMethod | undefined
  /** By their object identifiers (OIDs), such as `2.5.29.17`. */
  readonly extensions: ReadonlyMap<string, Extension>
}

const versionTag = 0xa0
const extensionsTag = 0xa3
const booleanTag = 1

/** @param certificate in DER. Throws RangeError if it is none */
export function certificateFields(certificate: Uint8Array): CertificateFields {
  const [body, algorithm] = twoValues(contentOf(certificate))
  const fields = [...derValues(body.content)]
  const version = fields[0]?.tag === versionTag ? fields.shift()!.content.at(-1)! + 1 : 1
  const [serial, , issuer, , subject] = fields
  if (serial === undefined || issuer === undefined || subject === undefined)
    throw new RangeError('a certificate without a subject')
  const extensions = fields.find(({ tag }) => tag === extensionsTag)
  return {
    version,
    serial: serialText(serial),
    issuer,
    subject,
    signedBy: signatureMethod(algorithm),
    extensions: extensionsOf(extensions?.content),
  }
}

/** Throws RangeError if one is there twice: readers could differ on which one counts. @param list the sequence of extensions */
export function extensionsOf(list: Uint8Array | undefined): ReadonlyMap<string, Extension> {
  const extensions = new Map<string, Extension>()
  if (list === undefined) return extensions
  for (const each of derValues(contentOf(list))) {
    const [id, second, ...rest] = twoValues(each.content)
    const name = oidOf(id.content)
    if (extensions.has(name)) throw new RangeError(`the extension ${name} occurs twice`)
    extensions.set(name, { isCritical: isTrue(second), value: (rest.at(-1) ?? second).content })
  }
  return extensions
}

/** Whether a value is there, is a boolean, and is true. */
export const isTrue = (value: Der | undefined): boolean =>
  value?.tag === booleanTag && value.content[0] !== undefined && value.content[0] !== 0

/** A serial number in hexadecimal, without the leading zeros that some revocation lists add. */
export const serialText = ({ content }: Der): string =>
  Array.from(content, (byte) => byte.toString(16).padStart(2, '0'))
    .join('')
    .replace(/^(00)+(?=.)/, '')
