/** Reads the servers of a client: `a:2181,b:2181/chroot`, with IPv6 addresses in brackets, also after `zk://` or `zookeeper://`. */
import { pathProblem } from '../core/tree/paths.js'

export interface ServerAddress {
  readonly host: string
  readonly port: number
}

interface Servers {
  readonly addresses: readonly ServerAddress[]
  /** The znode below which the client works; empty for the root. */
  readonly chroot: string
}

const usualPort = 2181
const schemes: ReadonlySet<string> = new Set(['zk://', 'zookeeper://'])

/** @throws TypeError that names the part that can't be used */
export function readServers(text: string): Servers {
  if (typeof text !== 'string')
    throw new TypeError(`the servers must be a string such as "a:2181,b:2181", not ${typeof text}`)
  const [scheme = ''] = /^\s*[a-z][a-z\d+.-]*:\/\//i.exec(text) ?? []
  const rest = text.slice(scheme.length)
  const [hosts = ''] = rest.split('/')
  // A password may contain a slash, so in a URL an `@` counts as credentials even where the chroot would be.
  if ((scheme === '' ? hosts : rest).includes('@')) throw withCredentials()
  try {
    if (scheme !== '') checkUrl(scheme.trim(), rest)
    return readParts(rest, text)
  } catch (error) {
    throw rest.includes('@') ? withCredentials() : error
  }
}

/** This error doesn't quote the connection string, because the password would end up in logs. */
function withCredentials(): TypeError {
  const option = "auth: [{ scheme: 'digest', credentials: 'user:password' }]"
  return new TypeError(
    `the servers can't have credentials, as before "@"; expected HOST:PORT,.../CHROOT, and the option ${option}`,
  )
}

/** Rejects unknown schemes and queries. The errors omit the query, which may have secrets too. */
function checkUrl(scheme: string, rest: string): void {
  const [shown] = rest.split('?')
  if (!schemes.has(scheme.toLowerCase()))
    throw new TypeError(
      `"${scheme}${shown}": ${scheme} is unknown; expected zk://, zookeeper:// or HOST:PORT,...`,
    )
  if (rest.includes('?'))
    throw new TypeError(
      `"${scheme}${shown}": there are no options after "?"; connect takes them as its second argument`,
    )
}

function readParts(servers: string, text: string): Servers {
  if (servers.includes('://')) throw new TypeError(`"${text}": zk:// comes once, before the first server`)
  const slash = servers.indexOf('/')
  const hosts = slash === -1 ? servers : servers.slice(0, slash)
  const chroot = slash === -1 ? '' : servers.slice(slash).replace(/^\/$/, '')
  if (chroot.includes(',')) {
    const [first] = hosts.split(',')
    throw new TypeError(
      `"${text}": the chroot comes once, after the last server: ${first},...${chroot.split(',')[0]}`,
    )
  }
  const problem = chroot === '' ? undefined : pathProblem(chroot)
  if (problem !== undefined)
    throw new TypeError(`"${text}": the chroot ${chroot} is not a valid path: ${problem}`)
  const addresses = hosts
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map((part) => readAddress(part, text))
  if (addresses.length === 0) throw new TypeError(`"${text}" names no server; expected HOST:PORT,...`)
  return { addresses, chroot }
}

function readAddress(part: string, text: string): ServerAddress {
  const [, inBrackets, plain, digits] = /^(?:\[([^\]]+)\]|([^:[\]]+))(?::(\d+))?$/.exec(part) ?? []
  const host = inBrackets ?? plain
  const port = digits === undefined ? usualPort : Number(digits)
  if (host === undefined)
    throw new TypeError(
      `"${text}": "${part}" is not a server address; expected HOST:PORT, or [ADDRESS]:PORT for an IPv6 address`,
    )
  if (port < 1 || port > 65_535) throw new TypeError(`"${text}": port ${port} is not between 1 and 65535`)
  return { host, port }
}
