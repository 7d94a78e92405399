/** Opens the ports for clients: one for plain text, one for TLS, or both. */
import type { ServerConfig } from './config/config.js'
import type { Inbound, Listener } from './outside.js'

/** The numbers of the open ports; -1 for a port that is not configured. */
export interface ClientPorts {
  readonly port: number
  readonly securePort: number
}

/** The open ports, for log lines. */
export const openPortsOf = ({ port, securePort }: ClientPorts): Partial<ClientPorts> => ({
  ...(port === -1 ? {} : { port }),
  ...(securePort === -1 ? {} : { securePort }),
})

/** Rejects if a port can't be opened; none is open then. */
export async function openClientPorts(
  listener: Listener,
  inbound: Inbound,
  config: ServerConfig,
): Promise<ClientPorts> {
  const { clientPort, clientPortAddress, secureClientPort, secureClientPortAddress } = config
  const { clientPortListenBacklog: backlog } = config
  const open = async (kind: 'plain' | 'secure', port: number | null, host: string | null) =>
    port === null ? -1 : listener.listen(inbound, port, host, backlog, kind)
  try {
    return {
      port: await open('plain', clientPort, clientPortAddress),
      securePort: await open('secure', secureClientPort, secureClientPortAddress),
    }
  } catch (error) {
    listener.stopAccepting()
    throw error
  }
}
