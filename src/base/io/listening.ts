/**
 * Resolves the addresses to listen on. Java prefers the first IPv4 address of a name, and other clients may use any, so the
 * server listens on all.
 */
import { lookup } from 'node:dns/promises'
import { isIP, isIPv4, type ListenOptions, type Server } from 'node:net'

/** All addresses of a name, in the system's order. */
export type Resolve = (name: string) => Promise<readonly string[]>

export const systemResolve: Resolve = async (name) =>
  (await lookup(name, { all: true })).map(({ address }) => address)

/** Where to listen. `host` null: on every address of the machine. */
export interface Place {
  readonly host: string | null
  readonly port: number
  readonly backlog?: number
}

/** To Java each of them means all addresses, of either kind. */
const everywhere: readonly string[] = ['0.0.0.0', '::', '0:0:0:0:0:0:0:0']
/** Errors for addresses that this machine doesn't have at the moment. */
const notHere: readonly unknown[] = ['EADDRNOTAVAIL', 'EAFNOSUPPORT', 'EINVAL']

/**
 * Opens a port on all addresses of a name. Rejects if Apache's address is unavailable, or if another process uses the
 * port on one of the others. Ignores addresses that this machine lacks. @param make creates a server that doesn't listen
 * yet @returns the listening servers; with port 0 all have the first one's port
 */
export async function listenOn(
  { host, port, backlog }: Place,
  make: () => Server,
  resolve: Resolve = systemResolve,
): Promise<readonly Server[]> {
  const servers: Server[] = []
  try {
    const addresses = await addressesOf(host, resolve)
    for (const address of addresses) {
      const server = make()
      const [first] = servers
      const at = port === 0 && first !== undefined ? portOf(first) : port
      try {
        await listen(server, {
          port: at,
          ...(address === null ? {} : { host: address }),
          ...(backlog === undefined || backlog < 0 ? {} : { backlog }),
        })
        servers.push(server)
      } catch (error) {
        const isOptional = first !== undefined
        if (!isOptional || !(port === 0 || notHere.includes((error as NodeJS.ErrnoException).code)))
          throw error
      }
    }
    return servers
  } catch (error) {
    for (const server of servers) server.close()
    throw error
  }
}

export function portOf(server: Server): number {
  const address = server.address()
  return typeof address === 'object' && address !== null ? address.port : 0
}

/** Apache's address first. */
async function addressesOf(host: string | null, resolve: Resolve): Promise<readonly (string | null)[]> {
  if (host === null || everywhere.includes(host)) return [null]
  if (isIP(host.split('%')[0]!) !== 0) return [host]
  const found = [...new Set(await resolve(host))]
  const first = found.find((address) => isIPv4(address)) ?? found[0]
  if (first === undefined) throw Object.assign(new Error(`${host} has no address`), { code: 'ENOTFOUND' })
  return [first, ...found.filter((address) => address !== first)]
}

function listen(server: Server, options: ListenOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    server.on('error', reject) // for good: accepting may fail later
    server.listen(options, resolve)
  })
}
