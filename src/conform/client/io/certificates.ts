/** Generates a test CA and server certificates (valid, forged, and for the wrong host) for the TLS cases of `security-cases.ts`. */
import { generateKeyPair } from 'node:crypto'
import { createRequire } from 'node:module'
import { createSecureContext, type SecureContext } from 'node:tls'
import { promisify } from 'node:util'
import type forge from 'node-forge'

interface Certificates {
  /** In PEM. */
  readonly authority: string
  /** Signed by the authority, for 127.0.0.1. */
  readonly valid: SecureContext
  /** For 127.0.0.1, and signed by an impostor with the authority's name. */
  readonly forged: SecureContext
  /** Signed by the authority, for another host. */
  readonly misnamed: SecureContext
}

let made: Promise<Certificates> | undefined

/** The same ones for all cases of a run: keys take a while. */
export const certificates = (): Promise<Certificates> => (made ??= makeCertificates())

const day = 24 * 60 * 60 * 1000

async function makeCertificates(): Promise<Certificates> {
  const { pki, md } = createRequire(import.meta.url)('node-forge') as typeof forge
  const newKey = async (): Promise<forge.pki.rsa.PrivateKey> => {
    const { privateKey } = await promisify(generateKeyPair)('rsa', { modulusLength: 2048 })
    return pki.privateKeyFromPem(privateKey.export({ type: 'pkcs1', format: 'pem' }).toString())
  }
  const [authorityKey, serverKey] = await Promise.all([newKey(), newKey()])
  const issuer = 'zoospec conform client'
  let serial = 10
  const sign = (name: string, key: typeof serverKey, by: typeof serverKey, extensions: object[]): string => {
    const certificate = pki.createCertificate()
    certificate.publicKey = pki.setRsaPublicKey(key.n, key.e)
    certificate.serialNumber = String(serial++)
    certificate.validity.notBefore = new Date(Date.now() - day)
    certificate.validity.notAfter = new Date(Date.now() + 30 * day)
    certificate.setSubject([{ name: 'commonName', value: name }])
    certificate.setIssuer([{ name: 'commonName', value: issuer }])
    certificate.setExtensions(extensions)
    certificate.sign(by, md.sha256.create())
    return pki.certificateToPem(certificate)
  }
  const ofServer = (name: string, altNames: object[], by: typeof serverKey): SecureContext =>
    createSecureContext({
      key: pki.privateKeyToPem(serverKey),
      cert: sign(name, serverKey, by, [{ name: 'subjectAltName', altNames }]),
    })
  // Java's client verifies the name that the address resolves to.
  const loopback = [
    { type: 7, ip: '127.0.0.1' },
    { type: 2, value: 'localhost' },
  ]
  return {
    authority: sign(issuer, authorityKey, authorityKey, [
      { name: 'basicConstraints', cA: true, critical: true },
      { name: 'keyUsage', keyCertSign: true },
    ]),
    valid: ofServer('server', loopback, authorityKey),
    forged: ofServer('server', loopback, serverKey),
    misnamed: ofServer('other.example', [{ type: 2, value: 'other.example' }], authorityKey),
  }
}
