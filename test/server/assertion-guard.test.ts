/** A failed assertion stops a server by itself, without an uncaught error that ends the process. */
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { AssertionError } from '../../src/core/assert.js'
import { protocolVersion } from '../../src/core/broadcast/learner-handler.js'
import { temporaryFolder } from '../support/folders.js'
import { serveFor } from '../support/server.js'
import { ScriptedPeer, sids } from '../support/simulation/scripted-peer.js'

const failure = new AssertionError('SERVICE-20', 'a claim')
const fail = (): never => {
  throw failure
}

for (const input of ['bytesReceived', 'logDurable', 'tick'] as const) {
  test(`a failed assertion in ${input} stops a standalone server, which keeps its earlier writes`, async (t) => {
    const dataDir = temporaryFolder(t)
    const { server, port } = await serveFor(t, { dataDir, config: { tickTime: 400 } })
    const client = await connect(`127.0.0.1:${port}`)
    t.teardown(() => client.close())
    await client.create('/before', '')
    const { core } = server
    const receive = core.bytesReceived.bind(core)
    core[input] = fail
    if (input === 'bytesReceived') {
      // The write is in the log's buffer when the assertion fails.
      core.bytesReceived = (id, bytes) => {
        receive(id, bytes)
        fail()
      }
    }
    if (input !== 'tick') await t.throwsAsync(client.create('/during', ''))
    await t.throwsAsync(server.stopped, { is: failure })
    const { tree } = (await serveFor(t, { dataDir, port })).server.core.state
    t.truthy(tree.get('/before'))
    t.is(tree.get('/during') !== undefined, input === 'logDurable')
  })
}

for (const role of ['learner', 'leader']) {
  test(`a failed assertion in a disk write stops a ${role}, and not only its role`, async (t) => {
    const peer = await ScriptedPeer.start(sids.voter)
    Object.assign(peer.subject.epochs, { writeAccepted: async () => fail() })
    const info = { acceptedEpoch: 0, sid: BigInt(sids.peer), protocolVersion, configVersion: 0n }
    await t.throwsAsync(
      role === 'learner'
        ? peer.lead([{ type: 'LEADERINFO', epoch: 1, protocolVersion }])
        : peer.follow([{ type: 'FOLLOWERINFO', ...info }]),
    )
    await t.throwsAsync(peer.pass(5000), { is: failure })
  })
}
