/** Who is accepted, by what the trust store has and the other side shows. */
// runner: large
import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'
import test from 'ava'
import { silent } from '../../../../src/base/platform/logger.js'
import { PeerTls } from '../../../../src/server/io/peers/peer-tls.js'
import { TlsContext } from '../../../../src/server/io/tls/tls-context.js'
import { defaultTls } from '../../../../src/base/tls/tls-settings.js'
import { Authority } from '../../../support/certificates.js'
import { temporaryFolder } from '../../../support/folders.js'
import { judgedChains } from '../../../support/judged-chains.js'
import { listen } from '../../../support/sockets.js'

/** Long enough for a busy machine. */
const timeout = 60_000

async function side(keyStore: string, trustStore: string): Promise<PeerTls> {
  const settings = defaultTls('ssl.quorum.')
  const store = (location: string) => ({ ...settings.keyStore, location })
  const context = await TlsContext.load(
    {
      ...settings,
      keyStore: store(keyStore),
      trustStore: store(trustStore),
      hostnameVerification: false,
      handshakeTimeoutMs: timeout,
    },
    silent,
  )
  return new PeerTls({
    context,
    isEncrypted: true,
    acceptsPlain: false,
    reloads: false,
    hosts: () => [],
    suspect: async () => undefined,
    timeout,
    logger: silent,
  })
}

/** Whether the acceptor lets the other side in, and the other way round. */
async function meet(acceptor: PeerTls, connector: PeerTls): Promise<[boolean, boolean]> {
  const server = createServer()
  const port = await listen(server)
  const accepted = once(server, 'connection').then(([socket]) => acceptor.accept(socket as Socket))
  const socket = connect(port, '127.0.0.1').on('error', () => {})
  await once(socket, 'connect')
  const connected = connector.connect(socket, '127.0.0.1').then(
    () => true,
    () => (socket.destroy(), false),
  )
  const result = await Promise.all([accepted.then((each) => each !== undefined), connected])
  socket.destroy()
  server.close()
  return result
}

test('TLS-23, TLS-24, TLS-25: a trust store accepts the certificates that it accepts in Java', async (t) => {
  const folder = temporaryFolder(t)
  const anybody = new Authority(folder, 'anybody')
  for (const { name, trusted, shown, accepted } of judgedChains(folder)) {
    const [guard, visitor] = await Promise.all([side(anybody.own, trusted), side(shown, anybody.trusted)])
    const [[asClient], [, asServer]] = [await meet(guard, visitor), await meet(visitor, guard)]
    const found = [...(asClient ? ['client'] : []), ...(asServer ? ['server'] : [])]
    t.deepEqual(found, [...accepted], name)
  }
})
