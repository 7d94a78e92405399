/** The progress of a slow reader on real sockets. */
// runner: large
import { once } from 'node:events'
import { connect } from 'node:net'
import { connect as connectTls } from 'node:tls'
import test from 'ava'
import { ann, clientWith, secured } from '../../support/secured-server.js'
import { skipUnless } from '../../support/skips.js'
import { until } from '../../support/until.js'
import { run } from '../keys/keyed-server.js'

const onLinux = skipUnless(process.platform === 'linux', 'needs /proc', test)
const host = '127.0.0.1'

for (const kind of ['TCP', 'TLS'])
  onLinux(
    `WIRE-92: the server sees a client read by ${kind}, although its socket does not drain`,
    async (t) => {
      const { server } = await run(t, [...secured, 'nio.sessionlessCnxnTimeout=600000'])
      const { connections, context } = server.core
      const { transport } = context.parts
      const socket =
        kind === 'TCP' ? connect(server.port, host) : connectTls(server.securePort, host, clientWith(ann))
      socket.on('error', () => {})
      const id = 2 // `run` has connected the first client
      await until('the server accepts the connection', () => connections.has(id))
      t.is(transport.send(id, Buffer.alloc(32 << 20), true), 'full')
      await until('the first measurement', () => transport.takeAcknowledged!(id) > 0)
      let acknowledged = 0
      await until('the reading is measured', async () => {
        const fresh = transport.takeAcknowledged!(id)
        if (socket.read(2048) === null) await once(socket, 'readable')
        return (acknowledged += fresh) > 100_000
      })
      socket.destroy()
    },
  )
