/** Keys for ports, connections and requests. */
import { readFileSync } from 'node:fs'
import type { ExecutionContext } from 'ava'
import { ErrorCode, openAcl } from '../../../spec/vocabulary/index.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { freePort } from '../../../src/base/io/free-ports.js'
import { startServer } from '../../../src/server/io/server.js'
import { Bench } from '../../support/bench.js'
import { temporaryFolder } from '../../support/folders.js'
import { isReached } from '../../support/sockets.js'
import { configOf, create, type Effects, errOf, run, say } from './keyed-server.js'
import { until } from '../../support/until.js'

/** Whether a connection that has a request in progress has to wait. */
function isHeld(lines: readonly string[]): boolean {
  const bench = new Bench(configOf(lines))
  bench.connect(1)
  bench.send(1, 1, create('/a'), create('/b'), create('/c'))
  return bench.core.connections.get(1)!.awaits === 'throttle'
}

export const connectionKeys: Effects = {
  async clientPort(t) {
    const port = await freePort()
    const config = configOf([`clientPort=${port}`, 'clientPortAddress=127.0.0.1'])
    const server = await startServer({ config, dataDir: temporaryFolder(t) })
    t.teardown(() => server.kill())
    t.is(server.port, port)
  },
  async clientPortAddress(t) {
    const config = configOf(['clientPortAddress=127.0.0.2'])
    // A port that the system picks for one address may be another test's on the other address.
    const server = await startServer({ config, dataDir: temporaryFolder(t), port: await freePort() })
    t.teardown(() => server.kill())
    t.true(await isReached(server.port, '127.0.0.2'))
    t.false(await isReached(server.port, '127.0.0.1'))
  },
  async clientPortListenBacklog(t) {
    const { server } = await run(t, ['clientPortListenBacklog=7', '4lw.commands.whitelist=conf'])
    t.true((await say(server.port, 'conf')).includes('clientPortListenBacklog=7\n'))
  },
  async clientTcpKeepAlive(t) {
    t.true(await hasKeepAliveTimer(t, ['clientTcpKeepAlive=true']))
    t.false(await hasKeepAliveTimer(t, []))
  },
  async maxClientCnxns(t) {
    const { server } = await run(t, ['maxClientCnxns=1'])
    await t.throwsAsync(connectClient({ port: server.port }))
  },
  async maxCnxns(t) {
    const { server } = await run(t, ['maxCnxns=1'])
    await t.throwsAsync(connectClient({ port: server.port }))
  },
  async 'nio.sessionlessCnxnTimeout'(t) {
    const { server } = await run(t, ['nio.sessionlessCnxnTimeout=50', 'tickTime=100'])
    t.is(await say(server.port, Buffer.from([0])), '')
  },
  async 'jute.maxbuffer'(t) {
    const { client } = await run(t, ['jute.maxbuffer=0x64'])
    t.is(await errOf(client, create('/small', 0, openAcl, Buffer.alloc(40))), ErrorCode.Ok)
    await t.throwsAsync(client.request(create('/large', 0, openAcl, Buffer.alloc(100))))
  },
  async globalOutstandingLimit(t) {
    t.false(isHeld([]))
    t.true(isHeld(['globalOutstandingLimit=1']))
  },
  async '4lw.commands.whitelist'(t) {
    t.is(await say((await run(t, ['4lw.commands.whitelist=ruok'])).server.port, 'ruok'), 'imok')
    t.not(await say((await run(t, [])).server.port, 'ruok'), 'imok')
  },
  /** `ensemble/read-only.test.ts` has its effect on members. */
  async 'readonlymode.enabled'(t) {
    t.regex(await say((await run(t, [])).server.port, 'isro'), /not in the whitelist/)
    t.is(await say((await run(t, ['readonlymode.enabled=true'])).server.port, 'isro'), 'rw')
  },
}

/** Whether the system runs a keep-alive timer (2) for the server's end of a connection. */
async function hasKeepAliveTimer(t: ExecutionContext, lines: readonly string[]): Promise<boolean> {
  const { server } = await run(t, lines)
  const port = server.port.toString(16).toUpperCase().padStart(4, '0')
  const readTimer = () =>
    ['/proc/net/tcp', '/proc/net/tcp6']
      .flatMap((file) => readFileSync(file, 'utf8').split('\n'))
      .map((line) => line.trim().split(/\s+/))
      .find(([, local, , state]) => local?.endsWith(`:${port}`) === true && state === '01')?.[5]
  let timer = ''
  // The retransmission timer (1) hides it until the client has acknowledged the handshake.
  await until('the connection is idle', () => !(timer = readTimer() ?? '01').startsWith('01'))
  return timer.startsWith('02')
}
