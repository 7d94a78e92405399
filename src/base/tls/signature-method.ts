/** Parses the signature algorithm of an X.509 certificate or revocation list. */
import { contentOf, type Der, derValues, oidOf, someValues } from './der.js'

export interface SignatureMethod {
  /** Null for Ed25519 and Ed448, whose hash is built in. */
  readonly hash: string | null
  /** For RSA in its newer form, PSS. */
  readonly saltLength?: number
}

const pss = '1.2.840.113549.1.1.10'

/** The hashes that Java accepts in TLS. Signatures with MD5 and older hashes can be forged. */
const hashes: Readonly<Record<string, string | null>> = {
  '1.2.840.113549.1.1.5': 'sha1',
  '1.2.840.113549.1.1.14': 'sha224',
  '1.2.840.113549.1.1.11': 'sha256',
  '1.2.840.113549.1.1.12': 'sha384',
  '1.2.840.113549.1.1.13': 'sha512',
  '1.2.840.10045.4.1': 'sha1',
  '1.2.840.10045.4.3.1': 'sha224',
  '1.2.840.10045.4.3.2': 'sha256',
  '1.2.840.10045.4.3.3': 'sha384',
  '1.2.840.10045.4.3.4': 'sha512',
  '1.3.101.112': null,
  '1.3.101.113': null,
}

const pssHashes: Readonly<Record<string, string>> = {
  '1.3.14.3.2.26': 'sha1',
  '2.16.840.1.101.3.4.2.4': 'sha224',
  '2.16.840.1.101.3.4.2.1': 'sha256',
  '2.16.840.1.101.3.4.2.2': 'sha384',
  '2.16.840.1.101.3.4.2.3': 'sha512',
}

/** Returns undefined for an unknown or insecure algorithm. @param algorithm an AlgorithmIdentifier */
export function signatureMethod(algorithm: Der): SignatureMethod | undefined {
  const [id, parameters] = someValues(algorithm.content)
  const name = oidOf(id.content)
  if (name !== pss) {
    const hash = hashes[name]
    return hash === undefined ? undefined : { hash }
  }
  // PSS has optional parameters, tagged 0xa0 + n: 0 is the hash (default sha1), and 2 the salt's length (default 20).
  const given = derValues(parameters?.content ?? new Uint8Array())
  const valueOf = (at: number): Der | undefined => {
    const found = given.find(({ tag }) => tag === 0xa0 + at)
    return found && derValues(found.content)[0]
  }
  const [digest, salt] = [valueOf(0), valueOf(2)]
  const hash = digest === undefined ? 'sha1' : pssHashes[oidOf(contentOf(digest.content))]
  return hash === undefined ? undefined : { hash, saltLength: salt?.content.at(-1) ?? 20 }
}
