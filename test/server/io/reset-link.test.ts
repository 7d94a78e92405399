/** A reset of a connection between servers, on real sockets. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect, TLSSocket } from 'node:tls'
import test from 'ava'
import { freePort } from '../../../src/base/io/free-ports.js'
import { ignoreEvents } from '../../../src/base/platform/connect-first.js'
import { SocketPeerNetwork, type SocketSecurity } from '../../../src/server/io/peers/socket-peer-network.js'
import { Authority } from '../../support/certificates.js'
import { temporaryFolder } from '../../support/folders.js'

const encrypted = (pem: Buffer): SocketSecurity => ({
  opened: () => () => {},
  accept: async (socket) => new TLSSocket(socket, { isServer: true, key: pem, cert: pem }),
  async connect(socket) {
    const secured = connect({ socket, rejectUnauthorized: false })
    await once(secured, 'secureConnect')
    return secured
  },
})

for (const kind of ['plain', 'TLS'])
  test(`BROADCAST-69: a reset ends a ${kind} connection on both sides`, async (t) => {
    const pem = () => readFileSync(new Authority(temporaryFolder(t)).issue('server'))
    const network = new SocketPeerNetwork(undefined, kind === 'TLS' ? encrypted(pem()) : undefined)
    const address = { host: '127.0.0.1', port: await freePort() }
    let leaderEnded!: () => void
    const hasLeaderEnded = new Promise<void>((resolve) => (leaderEnded = resolve))
    const port = await network.listen(address, (link) => ({
      ...ignoreEvents,
      // The learner answers the first byte. So it has nothing left to read, and only a reset causes an error.
      received: ([byte]) => (byte === 0 ? link.send(Buffer.of(0)) : link.reset!()),
      ended: () => leaderEnded(),
    }))
    t.teardown(() => port.close())
    const why = await new Promise((ended, reject) => {
      network
        .connect(address, 0, (link) => ({ ...ignoreEvents, received: () => link.send(Buffer.of(1)), ended }))
        .then((link) => link.send(Buffer.of(0)), reject)
    })
    t.is(why, 'reset by the other side')
    await hasLeaderEnded
  })
