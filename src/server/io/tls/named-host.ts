/** Hostname verification: whether a certificate names its peer's IP address, or a host name of that address (TLS-64). */
import type { X509Certificate } from 'node:crypto'
import { lookupService } from 'node:dns/promises'
import { isIP } from 'node:net'
import { systemResolve } from '../../../base/io/listening.js'
import type { NameResolver } from '../../../base/platform/peer-network.js'
import { certificateFields } from '../../../base/tls/certificate-fields.js'
import { isForHost } from '../../../base/tls/certified-hosts.js'
import { javaAddress } from '../java-address.js'

interface Host {
  readonly address: string
  /** The name by which this server has found the other one; absent for an accepted connection. */
  readonly name?: string | undefined
  /** Names that count if they lead to the address: those of the ensemble's servers. */
  readonly others?: readonly string[]
}

/** Look-ups of a name's addresses, and of an address's name. */
export interface NameService {
  readonly resolve: NameResolver
  readonly reverse: NameResolver
}

/** The name that an address leads back to, if that name leads to the address too; else anybody could claim any name. */
export const systemReverse: NameResolver = async (address) => {
  const { hostname } = await lookupService(address, 0)
  return (await systemResolve(hostname)).includes(address) ? [hostname] : []
}

export const systemNames: NameService = { resolve: systemResolve, reverse: systemReverse }

const none = (): readonly string[] => []

/** Why a certificate doesn't fit; undefined if it does. @param reverse for hosts without a name; undefined: not allowed */
export async function misnamed(
  certificate: X509Certificate,
  { address, name, others = [] }: Host,
  reverse: NameResolver | undefined,
  resolve = systemResolve,
): Promise<string | undefined> {
  const fields = certificateFields(certificate.raw)
  const isFor = (host: string | undefined): boolean =>
    host !== undefined && isIP(host) === 0 && isForHost(fields, host)
  const plain = address.replace(/^::ffff:/i, '')
  if (isForHost(fields, javaAddress(plain.replace(/%.*/, ''))) || isFor(name)) return undefined
  const elsewhere: string[] = []
  for (const other of new Set(others.filter(isFor))) {
    const addresses = await resolve(other).catch(none)
    if (addresses.includes(plain)) return undefined
    elsewhere.push(`${other} leads to ${addresses.join(', ') || 'no address'}`)
  }
  const [known] =
    name !== undefined && isIP(name) === 0 ? [name] : ((await reverse?.(plain).catch(none)) ?? [])
  if (isFor(known)) return undefined
  const found = [plain, ...(known === undefined ? [] : [known])].join(' or ')
  return [`its certificate is for ${formatNames(certificate)}, and not for ${found}`, ...elsewhere].join('; ')
}

/** TLS-66: whether a certificate would fit one of these hosts, if it came from there. */
export async function namesAnyHost(
  certificate: X509Certificate,
  hosts: readonly string[],
  reverse: NameResolver | undefined,
  resolve: NameResolver,
): Promise<boolean> {
  const fields = certificateFields(certificate.raw)
  if (hosts.some((host) => isForHost(fields, javaAddress(host)))) return true
  const fitting = hosts.map(async (name) => {
    for (const address of await resolve(name))
      if ((await misnamed(certificate, { address, name }, reverse, resolve)) === undefined) return true
    throw new Error(`it doesn't name ${name}`)
  })
  // The first host that fits decides, so that a slow look-up of another one delays nobody.
  return Promise.any(fitting).catch(() => false)
}

/** The hosts of a certificate, for messages. */
export const formatNames = ({ subjectAltName, subject }: X509Certificate): string =>
  subjectAltName ?? subject.replaceAll('\n', ', ')
