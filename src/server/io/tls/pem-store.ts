/** Key stores and trust stores in PEM: blocks of text for keys, certificates and revocation lists. */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto'
import { reasonOf } from '../../storage/errors.js'
import { decodeText } from '../../../base/text/decode-text.js'
import { type PemBlock, pemBlocks } from '../../../base/tls/pem.js'
import { PasswordError, type StoreContent } from './store-content.js'

export function readPem(bytes: Buffer, password: string | undefined): StoreContent {
  const blocks = pemBlocks(decodeText(bytes))
  const named = (suffix: string) => blocks.filter(({ label }) => label.endsWith(suffix))
  return {
    keys: named('PRIVATE KEY').map((block) => ({ alias: 'key', key: keyOf(block, password) })),
    lockedKeys: [],
    certificates: named('CERTIFICATE').map(({ text }, at) => ({
      alias: `certificate ${at + 1}`,
      certificate: new X509Certificate(text),
      isTrusted: true,
    })),
    revoked: named('X509 CRL').map(({ text }) => text),
  }
}

function keyOf({ label, text }: PemBlock, passphrase: string | undefined): KeyObject {
  try {
    return createPrivateKey({ key: text, ...(passphrase === undefined ? {} : { passphrase }) })
  } catch (error) {
    const isEncrypted = label.startsWith('ENCRYPTED') || text.includes('ENCRYPTED')
    throw isEncrypted ? new PasswordError(reasonOf(error)) : error
  }
}
