/** The settings for access control, a part of `server-settings.ts`. */
import { flag, listOf, parsed } from './setting.js'

/** Java's names of a hash, in capitals, by Node's name. */
const digests: Readonly<Record<string, readonly string[]>> = {
  md5: ['MD5'],
  sha1: ['SHA', 'SHA1', 'SHA-1'],
  sha224: ['SHA224', 'SHA-224'],
  sha256: ['SHA256', 'SHA-256'],
  sha384: ['SHA384', 'SHA-384'],
  sha512: ['SHA512', 'SHA-512'],
  'sha512-224': ['SHA512/224', 'SHA-512/224'],
  'sha512-256': ['SHA512/256', 'SHA-512/256'],
  'sha3-224': ['SHA3-224'],
  'sha3-256': ['SHA3-256'],
  'sha3-384': ['SHA3-384'],
  'sha3-512': ['SHA3-512'],
}

/** In the order of the documentation. */
export const accessSettings = {
  fourLetterWords: parsed<readonly string[]>('4lw.commands.whitelist', [], {
    default: 'srvr',
    expects: 'four-letter words separated by commas, or *',
    about: 'The four-letter words that the server answers.',
    read: listOf,
  }),
  superDigest: parsed<string | null>('DigestAuthenticationProvider.superDigest', null, {
    expects: 'user:digest, where digest is the base64 of the hash of user:password',
    about: 'The super user, who may do everything.',
    read: (value) => (/^[^:]+:.+$/.test(value) ? value : undefined),
  }),
  /** By its name in Node. */
  digestAlgorithm: parsed('DigestAuthenticationProvider.digestAlg', 'sha1', {
    default: 'SHA1',
    expects: 'a hash by its name in Java: SHA1, SHA-256, SHA3-256, ...',
    about: 'The hash of the digest scheme.',
    read: (value) => Object.keys(digests).find((name) => digests[name]!.includes(value.toUpperCase())),
  }),
  lacksDigest: parsed('DigestAuthenticationProvider.enabled', false, {
    default: 'true',
    otherwise: 'false',
    expects: 'true or false',
    about: 'Whether the digest scheme is offered. Without it, nobody has the permissions of its users.',
    read: (value) => (/^(true|false)$/i.test(value) ? value.toLowerCase() === 'false' : undefined),
  }),
  /** WIRE-58 */
  enforceAuth: flag('enforce.auth.enabled', false, {
    about: 'Whether clients must authenticate by one of `enforce.auth.schemes` before any other request.',
  }),
  enforcedSchemes: parsed<readonly string[]>('enforce.auth.schemes', [], {
    default: 'none',
    expects: 'digest, ip, sasl or x509, or several of them, separated by commas',
    about: 'The schemes for `enforce.auth.enabled`. Every client satisfies `ip` by its address.',
    read: listOf, // another scheme matters only where it is enforced
  }),
  skipAcl: flag('skipACL', false, { word: 'yes', about: 'Whether access control lists are ignored.' }),
}
