/** Lists of servers in container variables: those of the official image, of Bitnami's and of Confluent's. */
import { ConfigError } from '../config-error.js'

const member = String.raw`[^;,\s=]+:\d+:\d+`
/** A semicolon also precedes a client port, so it only separates servers. */
const separator = new RegExp(String.raw`[\s,]+|;+(?=["']?(?:server\.|${member})|[\s,]|$)`, 'i')
/** `HOST:PORT:PORT[:ROLE][::N]` */
const unnamed = new RegExp(String.raw`^(${member}(?::[a-z]+)?)(?:::(\d+))?$`, 'i')

/**
 * The lines `server.N=…` of a list. Servers without a number are numbered from 1 in their order. Throws {@link ConfigError} for
 * anything else. @param from the variable @param clientPort added to servers that aren't lines already
 */
export function memberLines(list: string, from: string, clientPort: string | undefined): readonly string[] {
  const entries = list.split(separator).flatMap((entry) => entry.replace(/^["']+|["']+$/g, '') || [])
  const isOfMembers = (entry: string) => /^dynamicConfigFile|^[^#].*:\d+/.test(entry)
  if (!entries.some(isOfMembers)) throw wrong(from, list)
  // The official image takes any line of zoo.cfg.
  if (entries.every((entry) => /=|^server\.\d+:/i.test(entry))) return entries
  const servers = entries.map((entry) => {
    const [, address, number] = unnamed.exec(entry) ?? []
    if (address === undefined) throw wrong(from, entry)
    return { address, number }
  })
  const hasNumbers = servers.some(({ number }) => number !== undefined)
  const without = servers.find(({ number }) => number === undefined)
  if (hasNumbers && without !== undefined) throw wrong(from, without.address)
  const client = clientPort === undefined ? '' : `;${clientPort}`
  return servers.map(({ address, number }, at) => `server.${number ?? at + 1}=${address}${client}`)
}

/** The lines `KEY.1=…`, `KEY.2=…` for Confluent's lists of groups and weights, whose entries semicolons separate. */
export function numberedLines(key: string, list: string): readonly string[] {
  const plain = list.replace(/^[\s"']+|[\s"';]+$/g, '')
  return plain === '' ? [] : plain.split(';').map((entry, at) => `${key}.${at + 1}=${entry.trim()}`)
}

function wrong(from: string, found: string): ConfigError {
  return new ConfigError(
    `${from} has "${found}"; expected servers such as server.1=zk1:2888:3888;2181 or zk1:2888:3888::1, separated by spaces`,
  )
}
