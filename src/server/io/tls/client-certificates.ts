/** TLS-66: tells whether another server's certificate may be a client's. Its holder could otherwise join, and read every znode. */
import type { X509Certificate } from 'node:crypto'
import { hasAdmin, type ServerConfig } from '../../config/config.js'
import { readStore } from './store-file.js'
import type { Trust } from './trust.js'

/** Why a chain may be a client's; undefined if it can't be. @param servers the trust that has accepted it from a server */
export type ClientSuspicion = (
  certificates: readonly X509Certificate[],
  servers: Trust,
) => Promise<string | undefined>

/** It reads the clients' trust store at each call, because the file may change, and only unlisted servers get this far. */
export const suspectClients =
  (config: ServerConfig): ClientSuspicion =>
  async (certificates, servers) => {
    if (hasAdmin(config) && config.adminNeedClientAuth) return 'the admin server accepts it from clients too'
    const name = config.tls.serverTrustStore.location === null ? 'trustStore' : 'server.trustStore'
    const store = name === 'trustStore' ? config.tls.trustStore : config.tls.serverTrustStore
    const { location } = store
    // Another member may have a port for clients, and trust this authority there.
    if (location === null) return 'no ssl.trustStore tells it from the certificate of a client'
    const content = await readStore({ ...store, location }, `ssl.${name}`)
    const anchors = content.certificates.flatMap(({ certificate, isTrusted }) =>
      isTrusted ? certificate : [],
    )
    const refusal = servers.forAnchors(anchors).refusalOf({ certificates, use: 'client', isVerified: false })
    return refusal === undefined ? `ssl.${name} accepts it from clients too` : undefined
  }
