/** `zoospec conform` opens its first session before it generates the cases. */
import { createServer } from 'node:net'
import test from 'ava'
import { FirstSession } from '../../../src/conform/suite/first-session.js'
import { connect } from '../../../src/conform/suite/suite-sessions.js'
import { withTarget } from '../../support/with-target.js'
import { openFirstSession } from '../../../src/conform/suite/run/open-target.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { Relay } from '../../support/relay.js'
import { listenFor } from '../../support/sockets.js'
import { runConform } from './run-conform.js'

const at = (port: number) => ({ host: '127.0.0.1', port })

test('a target without sessions gets one connection, and none if a flag names no case', async (t) => {
  let connections = 0
  const port = await listenFor(
    t,
    createServer((socket) => void (connections++, socket.destroy())),
  )
  const { code, text } = await runConform(`${port}`)
  t.is(code, 2)
  t.regex(text, /creates no session/)
  await t.throwsAsync(runConform(`${port}`, '--only', 'no such text'), { message: /^no case has/ })
  t.is(connections, 1)
})

test('a runner continues with the first session, so the target sees no further connection', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const countConnections = async (isEarly: boolean): Promise<number> => {
    let count = 0
    await using relay = await Relay.to(server.port, { listener: createServer(() => count++) })
    const early = isEarly && { firstSession: await openFirstSession(at(relay.port), {}) }
    await withTarget(at(relay.port), { cases: [], ...early }, async () => {})
    return count
  }
  t.is(await countConnections(true), await countConnections(false))
})

test('a first session that may soon expire is closed, and not used', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const client = await connect(at(server.port))
  const late = new FirstSession(client, performance.now() - client.timeOut / 2)
  t.is(await late.take(), undefined)
  await client.closed
})
