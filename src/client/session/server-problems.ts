/** What is wrong with a server that gives no connection, for people. */

/** Ports for TLS do so, too. */
export const closedSilently =
  'it closed the connection without an answer; if its port is for TLS, the client needs the option tls'

/** The client still waits. */
export const notYet = (isAccepted: boolean): string =>
  isAccepted ? "it accepts the connection, and doesn't answer" : "it hasn't accepted the connection yet"

const tlsAlert = 0x15

/** A server of another protocol often answers with text, or with an alert of TLS. */
export function otherProtocol(bytes: Buffer): string | undefined {
  if (bytes[0] === tlsAlert && bytes[1] === 3) return 'it speaks TLS; expected the option tls'
  const [line = ''] = bytes.toString('latin1', 0, 100).split('\r\n')
  return /^[\x20-\x7e]{4,}$/.test(line) ? `it isn't a ZooKeeper server; it answers "${line}"` : undefined
}
