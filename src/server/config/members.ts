/** The lines `server.N` of a `zoo.cfg`. */
import { colonParts, plainHost, portOf } from './addresses.js'

/** An address that servers reach another at: a host without brackets, and a port. */
export interface MemberAddress {
  readonly host: string
  readonly port: number
}

/** Where a member's clients connect to. */
export interface ClientAddress {
  /** Undefined where only a port is named. */
  readonly host: string | undefined
  readonly port: number
}

/** A line `server.N`. */
export interface Member {
  readonly role: 'participant' | 'observer'
  /** Where it listens while it leads; at least one. */
  readonly quorum: readonly MemberAddress[]
  /** Where it listens for elections; as many. */
  readonly election: readonly MemberAddress[]
  readonly client: ClientAddress | undefined
  /** Where clients connect to by TLS. */
  readonly secureClient?: ClientAddress | undefined
}

/** The format of such a line, after "expected ". */
export const memberShape =
  'HOST:PORT:PORT[:participant|:observer][;[HOST:]PORT[;[HOST:]PORT]]: quorum and election port, role, client port, TLS client port; ports up to 65535; more addresses after |'

/** The member that the value of `server.N` describes; undefined when it is none. */
export function parseMember(value: string): Member | undefined {
  const [servers = '', ...clients] = value.split(';')
  if (clients.length > 2) return undefined
  const addresses = servers.split('|').map(addressOf)
  if (!addresses.every((address) => address !== undefined)) return undefined
  const role = addresses.some((address) => address.role === 'observer') ? 'observer' : 'participant'
  const quorum = addresses.map(({ host, quorumPort }) => ({ host, port: quorumPort }))
  const election = addresses.map(({ host, electionPort }) => ({ host, port: electionPort }))
  const [plain, secure] = clients.map((text) => text.trim())
  const member = { role, quorum, election, client: undefined } as const
  if (plain === undefined) return member
  // The plain port may be empty if a TLS port follows, as in `;;2281`. `'none'` marks an address that is present but invalid.
  const client = plain === '' && secure !== undefined ? undefined : (clientOf(plain) ?? 'none')
  const secureClient = secure === undefined ? undefined : (clientOf(secure) ?? 'none')
  if (client === 'none' || secureClient === 'none') return undefined
  return { ...member, client, ...(secureClient === undefined ? {} : { secureClient }) }
}

interface ServerAddress {
  readonly host: string
  readonly quorumPort: number
  readonly electionPort: number
  readonly role: string
}

/** One address of a member; undefined when it is none. */
function addressOf(address: string): ServerAddress | undefined {
  const [text = '', first, second, role = 'participant', ...rest] = colonParts(address.trim())
  const [host, quorumPort, electionPort] = [plainHost(text), portOf(first), portOf(second)]
  if (host === undefined || quorumPort === undefined || electionPort === undefined) return undefined
  const name = role.toLowerCase()
  const isRole = name === 'participant' || name === 'observer'
  return rest.length === 0 && isRole ? { host, quorumPort, electionPort, role: name } : undefined
}

function clientOf(text: string): ClientAddress | undefined {
  const parts = colonParts(text)
  const port = portOf(parts.at(-1))
  if (port === undefined || parts.length > 2) return undefined
  if (parts.length === 1) return { host: undefined, port }
  const host = plainHost(parts[0]!)
  return host === undefined ? undefined : { host, port }
}

/** A member as Apache writes it, into notifications and `/zookeeper/config`. */
export function memberText({ role, quorum, election, client, secureClient }: Member): string {
  const servers = quorum.map(({ host, port }, at) => `${bracketed(host)}:${port}:${election[at]!.port}`)
  const plain = client === undefined ? '' : `;${clientText(client)}`
  if (secureClient === undefined) return `${servers.join('|')}:${role}${plain}`
  return `${servers.join('|')}:${role}${plain === '' ? ';' : plain};${clientText(secureClient)}`
}

/** A client address as Apache writes it. */
export const clientText = ({ host, port }: ClientAddress): string => `${bracketed(host ?? '0.0.0.0')}:${port}`

/** Whether a client address has no host, or one that means every address of the machine. */
export function isEverywhere(host: string | undefined): host is undefined | '0.0.0.0' | '::' {
  return host === undefined || host === '0.0.0.0' || host === '::'
}

export function isLoopback(host: string): boolean {
  return /^(localhost|127(\.\d{1,3}){3}|::1)$/i.test(host)
}

function bracketed(host: string): string {
  return host.includes(':') ? `[${host}]` : host
}
