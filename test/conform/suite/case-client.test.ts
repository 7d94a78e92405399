/** A case's client notices when the suite itself has neglected its session, so that an expiry isn't blamed on the server. */
// runner: alone, large
import test from 'ava'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { CaseClient } from '../../../src/conform/suite/case-client.js'
import { serveFor } from '../../support/server.js'

let now = 0
performance.now = () => now

for (const [next, act] of [
  ['a ping', (client: CaseClient) => client.keepAlive()],
  ['a request', (client: CaseClient) => client.send({ op: 'sync', path: '/' })],
] as const)
  test.serial(`${next} after a stall of more than half the timeout marks the client as late`, async (t) => {
    now = 0
    const { port } = await serveFor(t)
    const connected = await connectClient({ port, timeOut: 30_000 })
    t.teardown(() => connected.destroy())
    const client = new CaseClient(1, 'a', connected, 1, 30_000)
    const half = connected.response!.timeOut / 2
    now += half
    act(client)
    t.false(client.wasLate)
    now += half + 1
    act(client)
    t.true(client.wasLate)
  })
