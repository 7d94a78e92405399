/** Reads and checks the files of a TLS configuration: the certificates to show, and those to trust. */
import type { X509Certificate } from 'node:crypto'
import { getCiphers, type SecureContextOptions } from 'node:tls'
import type { Logger } from '../../../base/platform/logger.js'
import { findKeyProblem } from '../../../base/io/tls-options.js'
import {
  TlsError,
  type StoreSettings,
  type TlsSettings,
  type TlsVersion,
} from '../../../base/tls/tls-settings.js'
import { type CertifiedUse, datesProblem } from './chain-problem.js'
import { ownCertificates, reportOwn } from './own-certificates.js'
import { Revocations } from './revocations.js'
import { type LocatedStore, readStore } from './store-file.js'
import { Trust } from './trust.js'

/** What a server shows, and whom it accepts: as the `server` of an incoming connection, and as the `client` of an outgoing one. */
export type Material = Readonly<Record<CertifiedUse, RoleMaterial>>

interface RoleMaterial {
  readonly options: SecureContextOptions
  readonly trust: Trust
}

/** Throws {@link TlsError} if a file is missing or wrong. */
export async function readMaterial(settings: TlsSettings, logger: Logger): Promise<Material> {
  const { prefix, keyStore, trustStore, clientKeyStore, serverTrustStore, clientAuth } = settings
  if (!isLocated(keyStore))
    throw new TlsError(
      `${prefix}keyStore.location is missing; expected a file with this server's certificate and its private key`,
    )
  // Members connect to each other, so they need a store for that direction too.
  const isOnlyInbound = prefix === 'ssl.' && isLocated(serverTrustStore)
  if (!isLocated(trustStore) && clientAuth !== 'none' && !isOnlyInbound)
    throw new TlsError(
      `${prefix}trustStore.location is missing; expected a file with the authorities of accepted certificates, or ${prefix}clientAuth=none`,
    )
  const readOwn = async (store: LocatedStore, name: string, use: CertifiedUse) => {
    const { location } = store
    const content = await readStore(store, prefix + name)
    reportOwn(content, ownCertificates(content, use, location), location, logger)
    return { content, location }
  }
  const own = await readOwn(keyStore, 'keyStore', 'server')
  const outboundOwn = isLocated(clientKeyStore)
    ? await readOwn(clientKeyStore, 'client.keyStore', 'client')
    : own
  const trusted = isLocated(trustStore)
    ? await readTrusted(trustStore, 'trustStore', settings, logger)
    : { trust: new Trust([]), options: {} }
  const inboundTrusted = isLocated(serverTrustStore)
    ? await readTrusted(serverTrustStore, 'server.trustStore', settings, logger)
    : trusted
  const versions = negotiated(settings, logger)
  const combine = (
    use: CertifiedUse,
    { content, location }: typeof own,
    others: RoleMaterial,
  ): RoleMaterial => {
    const shown = ownCertificates(content, use, location)
    const options = {
      ...others.options,
      ...versions,
      key: shown.map(({ key }) => key.export({ format: 'pem', type: 'pkcs8' })),
      cert: shown.map(({ chain }) => chain.map(String).join('')),
    }
    const problem = findKeyProblem(options)
    if (problem !== undefined) throw new TlsError(`${location}: can't be used for TLS (${problem})`)
    return { options, trust: others.trust }
  }
  return { server: combine('server', own, inboundTrusted), client: combine('client', outboundOwn, trusted) }
}

const isLocated = (store: StoreSettings): store is LocatedStore => store.location !== null

async function readTrusted(
  store: LocatedStore,
  name: string,
  { prefix, crl }: TlsSettings,
  logger: Logger,
): Promise<RoleMaterial> {
  const { location } = store
  const { certificates, revoked } = await readStore(store, prefix + name)
  const trusted = certificates.filter(({ isTrusted }) => isTrusted)
  if (trusted.length === 0)
    throw new TlsError(
      `${location}: has no trusted certificate; expected those of the authorities, in PEM or imported by keytool -importcert`,
    )
  for (const { alias, certificate } of trusted) {
    const problem = datesProblem(certificate)
    if (problem !== undefined) logger.warn({}, `${location}: ${alias} ${problem}; it is trusted all the same`)
  }
  const anchors = trusted.map(({ certificate }) => certificate)
  return {
    trust: new Trust(
      anchors,
      crl ? revocationsOf(revoked, anchors, { location, prefix }, logger) : undefined,
    ),
    options: {
      ca: anchors.map(String),
      ...(crl ? { crl: [...revoked] } : {}),
    },
  }
}

/** Throws {@link TlsError} if every certificate would be refused. */
function revocationsOf(
  lists: readonly string[],
  anchors: readonly X509Certificate[],
  { location, prefix }: { readonly location: string; readonly prefix: string },
  logger: Logger,
): Revocations {
  const remedy = `expected a PEM file that has a valid revocation list of each authority, too, or ${prefix}crl=false`
  if (lists.length === 0)
    throw new TlsError(`${location}: ${prefix}crl is true, but there is no revocation list; ${remedy}`)
  const revocations = new Revocations(lists)
  const authorities = anchors.filter(({ ca }) => ca)
  const lacks = authorities.map((each) => revocations.lackOf(each)).filter((lack) => lack !== undefined)
  if (lacks.length > 0 && lacks.length === anchors.length)
    throw new TlsError(`${location}: ${lacks.join(', ')}; ${remedy}`)
  for (const lack of lacks) logger.error({}, `${location}: ${lack}; its certificates are refused`)
  return revocations
}

/** The versions and ciphers to offer. */
function negotiated(
  { prefix, protocol, enabledProtocols, ciphers }: TlsSettings,
  logger: Logger,
): SecureContextOptions {
  const versions = enabledProtocols ?? ['TLSv1.2', protocol]
  if (ciphers === null) return rangeOf(versions)
  const known = getCiphers()
  const offered = ciphers.filter((name) => known.includes(name.toLowerCase()))
  // The suites of TLS 1.3 have names of their own, and no other version has them.
  const usable = versions.filter((version) =>
    offered.some((name) => name.startsWith('TLS_') === (version === 'TLSv1.3')),
  )
  if (usable.length === 0)
    throw new TlsError(
      `${prefix}ciphersuites: ${ciphers.join(', ')}: OpenSSL has none of them for ${versions.join(' or ')}`,
    )
  const unknown = ciphers.filter((name) => !offered.includes(name))
  if (unknown.length > 0) logger.warn({}, `${prefix}ciphersuites: OpenSSL doesn't have ${unknown.join(', ')}`)
  return { ...rangeOf(usable), ciphers: offered.join(':') }
}

const rangeOf = (versions: readonly TlsVersion[]) => ({
  minVersion: versions.includes('TLSv1.2') ? ('TLSv1.2' as const) : ('TLSv1.3' as const),
  maxVersion: versions.includes('TLSv1.3') ? ('TLSv1.3' as const) : ('TLSv1.2' as const),
})
