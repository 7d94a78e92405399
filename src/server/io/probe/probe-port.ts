/** Asks a server for its mode at a port for clients, by plain text or by TLS. */
import { connect as connectPlain, type Socket } from 'node:net'
import { connect as connectSecurely, type ConnectionOptions } from 'node:tls'
import { nameHost } from '../../../base/io/tls-options.js'
import { addressText, reasonOf } from '../../../base/platform/connect-first.js'
import { type Finding, notServing, parseNotServing } from './finding.js'

export interface ProbedPort {
  readonly host: string
  readonly port: number
  /** `plain` ports are tried by TLS, too, if they close the connection without an answer. */
  readonly kind: 'plain' | 'secure'
  /** The certificate to show. */
  readonly tls: ConnectionOptions
}

interface Conversation {
  readonly answer: string
  /** Whether the other side has taken part in a TLS handshake. */
  readonly speaksTls: boolean
  /** Why there is no more; undefined if the other side has closed the connection. */
  readonly failure: string | undefined
}

/** @param timeout milliseconds for everything together */
export async function probePort(probed: ProbedPort, timeout: number): Promise<Finding> {
  const { host, port, kind, tls } = probed
  const end = performance.now() + timeout
  const left = (): number => Math.max(1, end - performance.now())
  const where = addressText({ host, port })
  if (kind === 'plain') {
    const plain = await converse(connectPlain({ host, port }), 'connect', left())
    if (plain.answer !== '' || plain.failure !== undefined) return findingOf(plain, where)
  }
  // The server isn't verified: `srvr` reveals no secret, and a certificate seldom names the loopback address.
  const socket = connectSecurely({ ...tls, ...nameHost(host), port, rejectUnauthorized: false })
  return findingOf(await converse(socket, 'secureConnect', left()), where)
}

function findingOf({ answer, speaksTls, failure }: Conversation, where: string): Finding {
  const mode = /^Mode: (.+)$/m.exec(answer)?.[1]
  if (mode !== undefined) return { kind: 'mode', mode, answer, voters: /^Voters: (.+)$/m.exec(answer)?.[1] }
  if (answer.includes(notServing)) return parseNotServing(answer)
  if (answer.includes('not in the whitelist'))
    return { kind: 'alive', reason: `${where} refuses srvr; expected it in 4lw.commands.whitelist` }
  if (answer !== '') {
    const [line = ''] = answer.split(/\r?\n/)
    const found = JSON.stringify(line.slice(0, 60))
    return { kind: 'silent', reason: `${where} is no port for ZooKeeper's clients: it answers ${found}` }
  }
  if (speaksTls)
    return {
      kind: 'alive',
      reason: `${where} speaks TLS, and serves only clients with a certificate that it accepts; expected one by --cert and --key`,
    }
  const why =
    failure ??
    'it closes the connection without an answer, as at a limit of connections (maxClientCnxns, maxCnxns)'
  return { kind: 'silent', reason: `no server answers on ${where}: ${why}` }
}

/** Sends `srvr`, and reads until the connection ends. The line's end makes five bytes, which a port for TLS needs to refuse them. */
function converse(
  socket: Socket,
  opened: 'connect' | 'secureConnect',
  timeout: number,
): Promise<Conversation> {
  return new Promise((resolve) => {
    let [answer, speaksTls, failure] = ['', false, undefined as string | undefined]
    const timer = setTimeout(() => {
      failure = `no answer within ${Math.ceil(timeout / 1000)} s`
      socket.destroy()
    }, timeout)
    // Keys are agreed on before a server can refuse the certificate.
    socket.once('keylog', () => (speaksTls = true))
    socket.once(opened, () => socket.write('srvr\n'))
    socket.on('data', (bytes: Buffer) => (answer += bytes.toString()))
    socket.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code?.includes('_ALERT_') === true) speaksTls = true
      else if (error.code !== 'ECONNRESET' && error.code !== 'EPIPE') failure = reasonOf(error)
    })
    socket.on('close', () => {
      clearTimeout(timer)
      resolve({ answer, speaksTls, failure })
    })
  })
}
