/** Key stores and trust stores in PKCS12, as Java and OpenSSL write them. */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { createRequire } from 'node:module'
import type forge from 'node-forge'
import { reasonOf } from '../../storage/errors.js'
import { PasswordError, type StoreContent } from './store-content.js'

/** The OID of the attribute by which Java marks trusted certificates. Forge parses it only if it has a registered name. */
const trustedKeyUsage = '2.16.840.1.113894.746875.1.1'

/** Loads node-forge on demand: few servers need it, and it takes 10 MB. */
function loadForge(): typeof forge {
  const loaded = createRequire(import.meta.url)('node-forge') as typeof forge
  loaded.pki.oids[trustedKeyUsage] = 'trustedKeyUsage'
  loaded.pki.oids['trustedKeyUsage'] = trustedKeyUsage
  return loaded
}

export function readPkcs12(bytes: Buffer, password: string | undefined): StoreContent {
  const { asn1, pkcs12, pki } = loadForge()
  const der = (value: forge.asn1.Asn1): Buffer => Buffer.from(asn1.toDer(value).getBytes(), 'latin1')
  const open = (): forge.pkcs12.Pkcs12Pfx => {
    const content = asn1.fromDer(bytes.toString('latin1'))
    try {
      return pkcs12.pkcs12FromAsn1(content, false, password ?? '')
    } catch (error) {
      const reason = reasonOf(error)
      // The store's password was right, but a key's decryption has failed.
      if (/ShroudedKeyBag/.test(reason))
        throw new Error(
          "a key in it has a password of its own; expected the file's, as openssl pkcs12 -export sets it",
        )
      throw /password/i.test(reason) ? new PasswordError(reason) : error
    }
  }
  const bags = open().safeContents.flatMap(({ safeBags }) => safeBags)
  const keys = bags.filter(
    ({ type }) => type === pki.oids['keyBag'] || type === pki.oids['pkcs8ShroudedKeyBag'],
  )
  const certificates = bags.filter(({ type }) => type === pki.oids['certBag'])
  return {
    keys: keys.map((bag) => {
      const info = bag.key ? pki.wrapRsaPrivateKey(pki.privateKeyToAsn1(bag.key)) : bag.asn1
      return { alias: aliasOf(bag), key: createPrivateKey({ key: der(info), format: 'der', type: 'pkcs8' }) }
    }),
    lockedKeys: [],
    certificates: certificates.map((bag) => ({
      alias: aliasOf(bag),
      certificate: new X509Certificate(der(bag.cert ? pki.certificateToAsn1(bag.cert) : bag.asn1)),
      // OpenSSL doesn't mark certificates, but only files without a key are trust stores then.
      isTrusted: keys.length === 0 || 'trustedKeyUsage' in attributesOf(bag),
    })),
    revoked: [],
  }
}

const attributesOf = (bag: forge.pkcs12.Bag) => bag.attributes as Readonly<Record<string, readonly string[]>>

const aliasOf = (bag: forge.pkcs12.Bag): string =>
  attributesOf(bag)['friendlyName']?.[0] ?? 'an entry without a name'
