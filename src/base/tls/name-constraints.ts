/** Checks a CA's X.509 name constraints (RFC 5280, 4.2.1.10), for the server's validation of certificate chains. */
import type { CertificateFields } from './certificate-fields.js'
import {
  addressBytes,
  addressTag,
  alternativeNames,
  commonName,
  hostTag,
  subjectValues,
} from './certified-hosts.js'
import { contentOf, type Der, derValues, someValues } from './der.js'
import { distinguishedName } from './subject-name.js'

/** The DER tags of a GeneralName: rfc822Name, directoryName and uniformResourceIdentifier. */
const [mailTag, subjectTag, uriTag] = [0x81, 0xa4, 0x86]
const [permittedTag, excludedTag, minimumTag] = [0xa0, 0xa1, 0x80]
const mailAttribute = '1.2.840.113549.1.9.1'

/** @param constraints the value of the authority's extension @param below a certificate that it has signed, maybe through others */
export function permitsNames(constraints: Uint8Array, below: CertificateFields): boolean {
  const lists = derValues(contentOf(constraints))
  const basesIn = (list: number): readonly Der[] =>
    lists.filter(({ tag }) => tag === list).flatMap(({ content }) => derValues(content).map(baseOf))
  const [permitted, excluded] = [basesIn(permittedTag), basesIn(excludedTag)]
  return namesOf(below).every((name) => {
    const isSameKind = ({ tag }: Der): boolean => tag === name.tag
    const allowed = permitted.filter(isSameKind)
    return (
      !excluded.filter(isSameKind).some((base) => isWithin(name, base) ?? true) &&
      (allowed.length === 0 || allowed.some((base) => isWithin(name, base) ?? false))
    )
  })
}

function baseOf({ content }: Der): Der {
  const [base, ...limits] = someValues(content)
  // Some authorities write down the default, a minimum of 0.
  if (limits.some(({ tag, content }) => tag !== minimumTag || content.some((byte) => byte !== 0)))
    throw new RangeError('a name constraint with a minimum or maximum is not supported')
  return base
}

function namesOf(certificate: CertificateFields): readonly Der[] {
  const { subject } = certificate
  const names = alternativeNames(certificate)
  // A common name counts as an address or a host's name, unless there is another one of that kind.
  const hosts = subjectValues(certificate, commonName)
    .flatMap(asHost)
    .filter((host) => !names.some(({ tag }) => tag === host.tag))
  const mails = subjectValues(certificate, mailAttribute).map((value) => ({ ...value, tag: mailTag }))
  const whole = { tag: subjectTag, content: subject.bytes, bytes: subject.bytes }
  return [...names, ...hosts, ...mails, ...(subject.content.length > 0 ? [whole] : [])]
}

function asHost(name: Der): readonly Der[] {
  const address = addressBytes(textOf(name.content))
  if (address !== undefined) return [{ ...name, tag: addressTag, content: address }]
  return /^[\w.*-]+$/.test(textOf(name.content)) ? [{ ...name, tag: hostTag }] : []
}

/** Whether a name is in the subtree `base`; undefined for an unsupported kind. An IP base is an address, then its mask. */
function isWithin({ tag, content: name }: Der, { content: base }: Der): boolean | undefined {
  switch (tag) {
    case hostTag:
      return (
        isHostWithin(textOf(name), textOf(base).replace(/^(?=[^.])/, '.')) || textOf(name) === textOf(base)
      )
    case mailTag: {
      const [address, wanted] = [textOf(name), textOf(base)]
      return wanted.includes('@') ? address === wanted : isHost(address.replace(/^.*@/, ''), wanted)
    }
    case uriTag:
      return isHost(new URL(textOf(name)).hostname, textOf(base))
    case addressTag:
      return (
        base.length === 2 * name.length &&
        name.every((byte, at) => ((byte ^ base[at]!) & base[at + name.length]!) === 0)
      )
    case subjectTag: {
      const [parts, first] = [partsOf(name), partsOf(base)]
      return first.every((part, at) => part === parts[at])
    }
    default:
      return undefined
  }
}

/** A constraint with a leading dot matches subdomains. Any other matches one host. */
const isHost = (host: string, base: string): boolean =>
  base.startsWith('.') ? isHostWithin(host, base) : host === base

const isHostWithin = (host: string, domain: string): boolean => domain === '' || host.endsWith(domain)

const textOf = (bytes: Uint8Array): string => new TextDecoder().decode(bytes).toLowerCase()

/** A subject's relative distinguished names, with case, spaces and string types normalized for comparison. */
const partsOf = (subject: Uint8Array): readonly string[] =>
  derValues(contentOf(subject)).map((part) =>
    distinguishedName({ ...part, content: part.bytes })
      .toLowerCase()
      .replaceAll(/(\\? )+/g, ' ')
      .replaceAll(/= | (?=$|\+)/g, (found) => found.trim()),
  )
