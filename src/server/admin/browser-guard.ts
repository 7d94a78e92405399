/**
 * Rejects requests from pages of other sites: a browser could run commands for them, or read responses through DNS
 * rebinding.
 */
import type { AdminRequest } from './admin-message.js'

/** An IPv4 address, or an IPv6 one in brackets. */
const address = /^(\d+\.\d+\.\d+\.\d+|\[[\da-f:.]+\])$/i

/**
 * Why a request is refused; undefined if it is allowed. @param changes whether it would change something @param names this
 * server's own, in lowercase
 */
export function refusalOf(
  { headers, isLocal }: Pick<AdminRequest, 'headers' | 'isLocal'>,
  changes: boolean,
  names: ReadonlySet<string>,
): string | undefined {
  const { host = '' } = headers
  const name = host.replace(/:\d+$/, '').toLowerCase()
  const isKnown = address.test(name) || name === 'localhost' || names.has(name)
  const isBrowser = comesFromBrowser(headers)
  if (!isKnown && (changes || isLocal || isBrowser))
    return `This server doesn't know the name "${name}". Use its address, such as 127.0.0.1`
  if (changes && isBrowser)
    return 'Browsers may not run commands that change something, because other sites could start them. Use curl'
  return undefined
}

/** Pages can't hide these headers when they send a request to another site. */
function comesFromBrowser(headers: AdminRequest['headers']): boolean {
  return (
    headers['origin'] !== undefined ||
    headers['sec-fetch-site'] !== undefined ||
    headers['user-agent']?.startsWith('Mozilla/') === true
  )
}
