/** Recognizes clients of other protocols by their first bytes, so that the log names the mistake. */

const tlsHandshake = 0x16
/** Verbs of HTTP, and the start of HTTP/2. */
const http = /^(GET|HEAD|POST|PUT|DELETE|OPTIONS|PATCH|CONNECT|TRACE|PRI) ?/
/** The first four bytes of a binary header of the PROXY protocol. */
const proxyHeader = 0x0d0a0d0a
/** Servers of an ensemble begin with one of these numbers on each other's election ports. */
const electionVersions: readonly bigint[] = [-65536n, -65535n]
/** Characters of the client's text that a message quotes. */
const maxQuoted = 16

/** TLS-12: whether a TLS connection begins. */
export const isTls = (head: Buffer): boolean => head[0] === tlsHandshake

/**
 * Says what a client speaks, as the start of a sentence about it.
 * @param head its first bytes @returns undefined for the client protocol, and for unknown bytes
 */
export function foreignProtocol(head: Buffer): string | undefined {
  if (isTls(head)) return 'it speaks TLS'
  const start = head.toString('latin1', 0, maxQuoted)
  if (http.test(start)) return 'it speaks HTTP'
  if (start.startsWith('SSH-')) return 'it speaks SSH'
  if (/^\*\d/.test(start)) return 'it speaks the protocol of Redis'
  if (start.startsWith('PROX') || (head.length >= 4 && head.readUInt32BE(0) === proxyHeader))
    return 'it begins with a header of the PROXY protocol, which a load balancer adds'
  if (head.length >= 8 && electionVersions.includes(head.readBigInt64BE(0)))
    return 'it is a server that looks for an election port'
  const [text] = /^[\t\r\n -~]*/.exec(start)!
  return text.length >= 4 ? `it begins with the text ${JSON.stringify(text)}` : undefined
}

/**
 * Why the first bytes on a port for plain text can't be a client's: no greeting is longer than `max` bytes.
 * @param head at least 4 bytes, which are no four-letter word
 */
export function detectNonClient(head: Buffer, max: number): string | undefined {
  const length = head.readInt32BE(0)
  if (length >= 0 && length <= max) return undefined
  if (isTls(head)) return 'it speaks TLS, and this port takes plain text'
  const found = foreignProtocol(head) ?? `it begins with the bytes ${head.toString('hex', 0, maxQuoted)}`
  return `${found}, and this port takes ZooKeeper's client protocol`
}

/**
 * Why the first bytes on a port for the servers of an ensemble can't be a server's.
 * @param starts the first byte of what servers send there
 */
export function detectNonServer(head: Buffer, starts: readonly number[]): string | undefined {
  if (isGreeting(head)) return 'it is a client of ZooKeeper, and this port takes other servers'
  if (starts.includes(head[0]!)) return undefined
  const found = foreignProtocol(head) ?? `it begins with the bytes ${head.toString('hex', 0, maxQuoted)}`
  return `${found}, and this port takes other servers`
}

/** Whether this is a client's handshake: a frame of 44 bytes, or 45 with the readOnly flag, and protocol version 0. */
function isGreeting(head: Buffer): boolean {
  return head.length >= 8 && [44, 45].includes(head.readInt32BE(0)) && head.readInt32BE(4) === 0
}
