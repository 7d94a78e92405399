/** TLS hostname verification: reads an X.509 certificate's subject alternative names and common name, and matches a host against them. */
import type { CertificateFields } from './certificate-fields.js'
import { contentOf, type Der, derValues, oidOf, twoValues } from './der.js'

/** Kinds of alternative names, by their tags. */
export const [hostTag, addressTag] = [0x82, 0x87]
export const commonName = '2.5.4.3'

export function alternativeNames({ extensions }: CertificateFields): readonly Der[] {
  const alternatives = extensions.get('2.5.29.17')
  return alternatives === undefined ? [] : derValues(contentOf(alternatives.value))
}

/** The values of one attribute of the subject, the most specific one last. */
export function subjectValues({ subject }: CertificateFields, attribute: string): readonly Der[] {
  return derValues(subject.content)
    .flatMap(({ content }) => derValues(content))
    .map(({ content }) => twoValues(content))
    .flatMap(([type, value]) => (oidOf(type.content) === attribute ? [value] : []))
}

/** The bytes of an address in Java's spelling; undefined for any other text. */
export function addressBytes(text: string): Uint8Array | undefined {
  if (/^\d{1,3}(\.\d{1,3}){3}$/.test(text)) return Uint8Array.from(text.split('.'), Number)
  if (!/^[\da-f]{1,4}(:[\da-f]{1,4}){7}$/.test(text)) return undefined
  const groups = text.split(':').map((group) => parseInt(group, 16))
  return Uint8Array.from(groups.flatMap((group) => [group >> 8, group & 0xff]))
}

/** TLS-27: whether a certificate has a host's name, or its address in Java's spelling. */
export function isForHost(certificate: CertificateFields, host: string): boolean {
  const wanted = host.toLowerCase()
  const names = alternativeNames(certificate).filter(({ tag }) => tag === hostTag || tag === addressTag)
  if (names.length === 0) {
    const last = subjectValues(certificate, commonName).at(-1)
    return last !== undefined && matches(wanted, last)
  }
  const address = addressBytes(wanted)
  if (address === undefined) return names.some((name) => name.tag === hostTag && matches(wanted, name))
  return names.some(({ tag, content }) => tag === addressTag && content.join() === address.join())
}

function matches(host: string, { content }: Der): boolean {
  const pattern = new TextDecoder().decode(content).toLowerCase()
  const star = pattern.indexOf('*')
  if (star < 0) return host === pattern
  const [prefix, suffix] = [pattern.slice(0, star), pattern.slice(star + 1)]
  const rest = host.slice(prefix.length)
  return (
    host.startsWith(prefix) &&
    rest.endsWith(suffix) &&
    !rest.slice(0, rest.length - suffix.length).includes('.')
  )
}
