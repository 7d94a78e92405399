/** TLS-30: the subject of a certificate as Java's `X500Principal.getName()` writes it. ACLs name it so. */
import { certificateFields } from './certificate-fields.js'
import { type Der, derValues, oidOf, twoValues } from './der.js'

/** The types that have a name; all others are written as numbers. */
const names: Readonly<Record<string, string>> = {
  '2.5.4.3': 'CN',
  '2.5.4.6': 'C',
  '2.5.4.7': 'L',
  '2.5.4.8': 'ST',
  '2.5.4.9': 'STREET',
  '2.5.4.10': 'O',
  '2.5.4.11': 'OU',
  '0.9.2342.19200300.100.1.1': 'UID',
  '0.9.2342.19200300.100.1.25': 'DC',
}

/** UTF8String, PrintableString, T61String, IA5String, GeneralString, UniversalString, BMPString. */
const texts: readonly number[] = [12, 19, 20, 22, 27, 28, 30]

/** @param certificate in DER. Throws RangeError if it is none */
export const subjectName = (certificate: Uint8Array): string =>
  distinguishedName(certificateFields(certificate).subject)

/** @param name a subject or an issuer */
export function distinguishedName(name: Der): string {
  return derValues(name.content)
    .map((part) => derValues(part.content).map(attributeText).join('+'))
    .reverse()
    .join(',')
}

function attributeText(attribute: Der): string {
  const [type, value] = twoValues(attribute.content)
  const oid = oidOf(type.content)
  const name = names[oid]
  if (name === undefined || !texts.includes(value.tag)) return `${name ?? oid}=#${hex(value.bytes)}`
  return `${name}=${escaped(new TextDecoder('utf-8', { ignoreBOM: true }).decode(value.content))}`
}

function escaped(text: string): string {
  return text
    .replaceAll(/[,=+<>#;"\\]/g, '\\$&')
    .replaceAll('\0', '\\00')
    .replace(/^ +| +$/g, (spaces) => spaces.replaceAll(' ', '\\ '))
}

const hex = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
