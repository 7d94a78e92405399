/** Connects to a server that has several addresses. */
import type { Link, LinkListener, PeerAddress, PeerNetwork } from './peer-network.js'

/** None of a server's addresses can be reached. */
export class UnreachableError extends Error {
  override readonly name = 'Unreachable'
}

/**
 * Tries all addresses at once, because a silent one takes long to fail, and uses the first that answers. @throws
 * Unreachable with each address and its reason
 */
export async function connectFirst(
  network: PeerNetwork,
  addresses: readonly PeerAddress[],
  timeout: number,
  listener: (link: Link) => LinkListener,
): Promise<Link> {
  let first: number | undefined
  const attempts = addresses.map(async (address, at) => {
    const link = await network.connect(address, timeout, (made) => {
      if (first !== undefined) return ignoreEvents
      first = at
      return listener(made)
    })
    if (first === at) return link
    link.close()
    throw new Error('another address connected first')
  })
  try {
    return await Promise.any(attempts)
  } catch (error) {
    const { errors } = error as AggregateError
    throw new UnreachableError(
      addresses.map((address, at) => `${addressText(address)} (${reasonOf(errors[at])})`).join(', '),
    )
  }
}

/** An address as people write it. */
export function addressText({ host, port }: PeerAddress): string {
  if (host === null) return `port ${port} of every address`
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}

/** An error's reason, without the address, which the caller has named already. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  const { code } = error as { readonly code?: unknown }
  return typeof code === 'string' ? (reasons[code] ?? code) : error.message
}

const reasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'nobody listens there',
  ETIMEDOUT: 'no answer',
  EHOSTUNREACH: 'no way to this host',
  ENETUNREACH: 'no way to this network',
  ECONNRESET: 'reset by the other side',
  ENOTFOUND: 'no host has this name',
  EAI_AGAIN: 'the name can’t be resolved now',
  EADDRINUSE: 'another process listens there',
  EADDRNOTAVAIL: 'this machine has no such address',
  EACCES: 'this user may not listen there',
}

/** Ignores a connection. */
export const ignoreEvents: LinkListener = { received: () => {}, drained: () => {}, ended: () => {} }
