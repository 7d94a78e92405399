/** Reads a key store or a trust store in each of its formats. */
import { readFileSync } from 'node:fs'
import { equalBytes } from '../../../base/collections/copy-bytes.js'
import { reasonOf } from '../../storage/errors.js'
import { decodeText } from '../../../base/text/decode-text.js'
import { TlsError, type StoreSettings, type StoreType } from '../../../base/tls/tls-settings.js'
import { PasswordError, type ReadStore, type StoreContent } from './store-content.js'

/** A store that `zoo.cfg` names. */
export type LocatedStore = StoreSettings & { readonly location: string }

/** Libraries are loaded only for the formats that are used. */
const formats: Readonly<Record<StoreType, () => Promise<ReadStore>>> = {
  PEM: async () => (await import('./pem-store.js')).readPem,
  PKCS12: async () => (await import('./pkcs12-store.js')).readPkcs12,
  JKS: async () => (await import('./jks-store.js')).readJks,
}

/** Throws {@link TlsError}. @param keys how the store's keys in `zoo.cfg` begin */
export async function readStore(store: LocatedStore, keys: string): Promise<StoreContent> {
  const { location } = store
  const bytes = readFile(location, `${keys}.location`)
  const password = passwordOf(store, keys)
  // Java stores PKCS12 in files that are called .jks, so the content decides.
  const type = typeOf(bytes)
  if (type === 'JCEKS' || type === 'DER') throw new TlsError(`${location}: ${conversionOf(type, location)}`)
  if (store.type !== null && (store.type === 'PEM') !== (type === 'PEM'))
    throw new TlsError(
      `${location}: the content is ${type}, but ${keys}.type is ${store.type}; expected ${keys}.type=${type}, or no such line`,
    )
  const read = await formats[type]()
  try {
    return read(bytes, password)
  } catch (error) {
    if (!(error instanceof PasswordError))
      throw new TlsError(`${location}: can't be read as ${type} (${reasonOf(error)})`)
    const expected = `expected the file's password in ${keys}.password, or in the file that ${keys}.passwordPath names`
    const problem = password === undefined ? 'its password is missing' : 'the password is wrong'
    throw new TlsError(`${location}: ${problem} (${error.message}); ${expected}`)
  }
}

/** Unsupported formats, which are detected in order to explain their conversion. */
type OtherType = 'JCEKS' | 'DER'

/** How to turn a file into one that can be read. */
function conversionOf(type: OtherType, location: string): string {
  return type === 'JCEKS'
    ? `is a key store of the type JCEKS; expected PKCS12, as keytool -importkeystore -srcstoretype JCEKS -srckeystore ${location} -deststoretype PKCS12 -destkeystore NEW makes it`
    : `is a certificate or a key in DER; expected PEM, as openssl x509 -inform DER -in ${location} -out NEW makes it of a certificate`
}

function typeOf(bytes: Buffer): StoreType | OtherType {
  const magic = bytes.subarray(0, 4).toString('hex')
  if (magic === 'feedfeed') return 'JKS'
  if (magic === 'cececece') return 'JCEKS'
  if (bytes[0] !== 0x30) return 'PEM'
  return isPkcs12(bytes) ? 'PKCS12' : 'DER'
}

/** PKCS12 is an ASN.1 SEQUENCE (0x30) whose first element is INTEGER 3. This skips its short, long or indefinite length. */
const isPkcs12 = (bytes: Buffer): boolean => {
  const length = bytes[1] ?? 0
  const start = length > 0x80 ? 2 + (length & 0x7f) : 2
  return equalBytes(bytes.subarray(start, start + 3), Buffer.from([0x02, 0x01, 0x03]))
}

/** The password of a store; undefined without one. */
function passwordOf({ password, passwordPath }: StoreSettings, keys: string): string | undefined {
  if (passwordPath === null) return password ?? undefined
  return decodeText(readFile(passwordPath, `${keys}.passwordPath`)).replace(/\n+$/, '')
}

function readFile(path: string, key: string): Buffer {
  try {
    return readFileSync(path)
  } catch (error) {
    throw new TlsError(`${path}: can't be read (${reasonOf(error)}); expected the file that ${key} names`)
  }
}
