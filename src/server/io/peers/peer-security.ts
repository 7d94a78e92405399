/** The networks between the servers of an ensemble, encrypted and authenticated as `zoo.cfg` demands. */
import type { Clock } from '../../../base/platform/clock.js'
import type { Logger } from '../../../base/platform/logger.js'
import type { PeerNetwork } from '../../../base/platform/peer-network.js'
import { ConfigError } from '../../config/config-error.js'
import type { ServerConfig } from '../../config/config.js'
import {
  AuthenticatedNetwork,
  type AuthenticationOptions,
} from '../../ensemble/authentication/authenticated-network.js'
import { introductionTimeout } from '../../ensemble/election-service.js'
import { TlsError } from '../../../base/tls/tls-settings.js'
import { peerMechanisms } from './peer-mechanisms.js'
import { PeerTls } from './peer-tls.js'
import { SocketPeerNetwork } from './socket-peer-network.js'
import { suspectClients } from '../tls/client-certificates.js'
import { type NameService, systemNames } from '../tls/named-host.js'
import { TlsContext } from '../tls/tls-context.js'

/** One network for each kind of port. */
interface PeerNetworks {
  readonly election: PeerNetwork
  readonly quorum: PeerNetwork
}

/** Throws {@link ConfigError} where a file is missing or wrong. @param hosts those of the ensemble's servers */
export async function peerNetworks(
  config: ServerConfig,
  hosts: () => readonly string[],
  clock: Clock,
  logger: Logger,
  names = systemNames,
): Promise<PeerNetworks> {
  const { quorumSasl, serverRequireSasl } = config
  const network = new SocketPeerNetwork(names.resolve, await tlsOf(config, hosts, names, logger))
  if (!quorumSasl) return { election: network, quorum: network }
  const shared = {
    ...(await peerMechanisms(config, hosts)),
    isRequired: serverRequireSasl,
    timeout: introductionTimeout(config),
    clock,
    logger,
  }
  const authenticated = (port: AuthenticationOptions['port']) =>
    new AuthenticatedNetwork(network, { ...shared, port })
  return { election: authenticated('election'), quorum: authenticated('quorum') }
}

async function tlsOf(
  config: ServerConfig,
  hosts: () => readonly string[],
  names: NameService,
  logger: Logger,
): Promise<PeerTls | undefined> {
  const { sslQuorum, portUnification, sslQuorumReloadCertFiles, quorumTls } = config
  if (!sslQuorum && !portUnification) return undefined
  try {
    const context = await TlsContext.load(quorumTls, logger)
    return new PeerTls({
      context,
      isEncrypted: sslQuorum,
      acceptsPlain: portUnification,
      reloads: sslQuorumReloadCertFiles,
      hosts,
      suspect: suspectClients(config),
      names,
      timeout: quorumTls.handshakeTimeoutMs,
      logger,
    })
  } catch (error) {
    if (!(error instanceof TlsError)) throw error
    throw new ConfigError(error.message)
  }
}
