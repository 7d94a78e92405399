/** Servers and clients with certificates, for tests of TLS. */
import { readFileSync } from 'node:fs'
import { connect, type ConnectionOptions } from 'node:tls'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { Authority } from './certificates.js'
import { withSlashes } from './with-slashes.js'

const folder = new ScratchFolder('certificates')
process.once('exit', () => folder.remove())

/** The folder of all certificates. */
export const certificates = folder.path
export const authority = new Authority(certificates)
export const ownKeyStore = authority.issue('server')
/** A client that the server knows, and one that another authority vouches for. */
export const ann = authority.issue('ann', { names: ['DNS:elsewhere.example'] })
export const stranger = new Authority(certificates, 'others').issue('bob')

/** The lines of `zoo.cfg` for a port for TLS. */
export const secured: readonly string[] = [
  'secureClientPort=0',
  'secureClientPortAddress=127.0.0.1',
  `ssl.keyStore.location=${withSlashes(ownKeyStore)}`,
  `ssl.trustStore.location=${withSlashes(authority.trusted)}`,
]

/** The options of a client with a certificate, or without one. */
export function clientWith(keyStore?: string): ConnectionOptions {
  const ca = readFileSync(authority.trusted)
  if (keyStore === undefined) return { ca }
  const pem = readFileSync(keyStore)
  return { ca, key: pem, cert: pem }
}

/** What a client finds. */
interface Answer {
  /** The answer to `srvr`; empty if the server closes the connection without one. */
  readonly text: string
  readonly protocol: string | null
  readonly cipher: string
  /** The server's certificate. */
  readonly subject: string
}

/** Asks `srvr` by TLS. */
export function ask(port: number, keyStore?: string, host = '127.0.0.1'): Promise<Answer> {
  return new Promise((resolve) => {
    const checkServerIdentity = (): undefined => undefined
    const socket = connect({ ...clientWith(keyStore), port, host, checkServerIdentity })
    let answer = { text: '', protocol: null as string | null, cipher: '', subject: '' }
    socket.on('secureConnect', () => {
      const [protocol, cipher] = [socket.getProtocol(), socket.getCipher().name]
      answer = { ...answer, protocol, cipher, subject: String(socket.getPeerCertificate().subject.CN) }
      socket.write('srvr')
    })
    socket.on('data', (bytes) => (answer.text += bytes.toString()))
    socket.on('error', () => {})
    socket.on('close', () => resolve(answer))
  })
}

export const isServed = async (port: number, keyStore?: string, host?: string): Promise<boolean> =>
  (await ask(port, keyStore, host)).text.startsWith('Zookeeper version')
