/**
 * Resolves the addresses to listen on. Java prefers the first IPv4 address of a name, and other clients may use any, so the
 * server listens on all.
 */
import { lookup } from 'node:dns/promises'
import { connect, isIP, isIPv4, type ListenOptions, type Server } from 'node:net'
import type { NameResolver } from '../platform/peer-network.js'

export const systemResolve: NameResolver = async (name) =>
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
 * Opens a port on all addresses of a name. Rejects if the first address, which Apache would use, is unavailable, or if another
 * process uses the port on one of the others. Ignores other addresses that this machine lacks.
 * @param make creates a server that doesn't listen yet
 * @returns the listening servers; with port 0 all have the first one's port
 */
export async function listenOn(
  { host, port, backlog }: Place,
  make: () => Server,
  resolve: NameResolver = systemResolve,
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

/** The first IPv4 address comes first, as Java prefers it. Null stands for all addresses. */
async function addressesOf(host: string | null, resolve: NameResolver): Promise<readonly (string | null)[]> {
  if (host === null || everywhere.includes(host)) return [null]
  if (isIP(host.split('%')[0]!) !== 0) return [host]
  const found = [...new Set(await resolve(host))]
  const first = found.find((address) => isIPv4(address)) ?? found[0]
  if (first === undefined) throw Object.assign(new Error(`${host} has no address`), { code: 'ENOTFOUND' })
  return [first, ...found.filter((address) => address !== first)]
}

/** Rejects with EADDRINUSE if another program has the port, on every system. */
export async function listen(server: Server, options: ListenOptions & { port: number }): Promise<void> {
  // Except on Linux, a listener on one address may share its port with a listener on all, and takes its connections.
  if (process.platform !== 'linux' && options.port !== 0) await refuseAnsweredPort(options)
  return new Promise((resolve, reject) => {
    server.on('error', reject) // stays registered: accepting may fail later
    server.listen(options, resolve)
  })
}

/** Probes only loopback addresses: any other may belong to another machine. */
async function refuseAnsweredPort({ host = '::', port }: ListenOptions & { port: number }): Promise<void> {
  const address = everywhere.includes(host) ? '127.0.0.1' : host
  if (!/^(127\.[\d.]+|::1|localhost)$/.test(address) || !(await isAnswered(address, port))) return
  const error = new Error(`listen EADDRINUSE: address already in use ${host}:${port}`)
  throw Object.assign(error, { code: 'EADDRINUSE', syscall: 'listen', address: host, port })
}

function isAnswered(host: string, port: number): Promise<boolean> {
  const socket = connect({ host, port, timeout: 1000 })
  return new Promise<boolean>((resolve) => {
    socket.on('connect', () => resolve(true))
    socket.on('error', () => resolve(false)).on('timeout', () => resolve(false))
  }).finally(() => socket.destroy())
}
