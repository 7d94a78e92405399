/** Clients that authenticate by SASL: the order of their requests, and the trace of what they prove. */
import test, { type ExecutionContext } from 'ava'
import { service } from '../../spec/service/standard-service.js'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { validateTrace } from '../../src/compare/traces/validate-trace.js'
import { explain } from '../../src/compare/traces/format-rejection.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { outsideOf } from '../../src/server/io/server.js'
import { type SaslMechanism, SaslError } from '../../src/base/sasl/exchange.js'
import { defaultConfig, type ServerConfig } from '../../src/server/config/config.js'
import { Server } from '../../src/server/server.js'
import { hideSecrets } from '../../src/server/io/hide-secrets.js'
import { lineTracer } from '../../src/server/trace/trace-codec.js'
import { temporaryFolder } from '../support/folders.js'
import { logMessagesTo } from '../support/loggers.js'
import { create } from '../support/requests.js'

const createAnns = create('/ann', 0, [{ perms: 31, id: { scheme: 'sasl', id: 'ann' } }])

/** Takes a while for each token: a user's name proves it, and any other text fails. */
const slow: SaslMechanism = () => ({
  async step(token) {
    await new Promise((resolve) => setTimeout(resolve, 20))
    const text = Buffer.from(token).toString()
    if (text === '') return { token: Buffer.from('who?') }
    if (text !== 'ann') throw new SaslError('nobody')
    return { token: null, identity: text }
  },
})

async function serverWith(t: ExecutionContext, given: Partial<ServerConfig>, sasl: SaslMechanism) {
  const config = {
    ...defaultConfig(),
    clientPort: 0,
    dataDir: temporaryFolder(t),
    jaasFile: 'none',
    ...given,
  }
  const lines: string[] = []
  const log: string[] = []
  const logger = logMessagesTo(log, 'warn')
  const tracer = hideSecrets(
    lineTracer('standalone', (line) => lines.push(line)),
    'sha1',
  )
  const server = new Server({ ...outsideOf(config), sasl }, { config, logger, tracer })
  await server.start()
  t.teardown(() => server.stop())
  const isValid = async (): Promise<void> => {
    await server.stop()
    const { rejection } = await validateTrace(service, lines)
    t.is(rejection, undefined, rejection && explain(rejection))
  }
  return { open: (hello = {}) => connectClient({ port: server.port, ...hello }), isValid, log }
}

const token = (text: string) => ({ op: 'sasl', token: Buffer.from(text) }) as const
const get = { op: 'getData', path: '/ann', watch: false } as const

test('AUTHENTICATION-22: requests wait for the mechanism, and have what it proves', async (t) => {
  const { open, isValid } = await serverWith(t, { enforceAuth: true, enforcedSchemes: ['sasl'] }, slow)
  const client = await open()
  const replies = await Promise.all(
    [token(''), token('ann'), createAnns, get].map((each) => client.request(each)),
  )
  t.deepEqual(
    replies.map(({ err }) => err),
    [0, 0, 0, 0],
  )
  await isValid()
})

test('AUTHENTICATION-10, AUTHENTICATION-11: a session’s next connection continues, and proves its identity again', async (t) => {
  const { open, isValid } = await serverWith(t, { saslSuperUsers: ['bob'] }, slow)
  const client = await open()
  for (const each of [token('ann'), createAnns]) await client.request(each)
  t.is((await client.request(get)).err, ErrorCode.Ok)
  const next = await open({ sessionId: client.sessionId, passwd: client.passwd })
  t.is(next.sessionId, client.sessionId)
  t.is((await next.request(get)).err, ErrorCode.NoAuth)
  await isValid()
})

test('AUTHENTICATION-40, AUTHENTICATION-43: a failure closes the connection, and the log says why', async (t) => {
  const { open, isValid, log } = await serverWith(t, {}, slow)
  const client = await open()
  const [refused] = await Promise.all([client.request(token('eve')), t.throwsAsync(client.request(get))])
  t.is(refused.err, ErrorCode.AuthFailed)
  t.deepEqual(log, ['authentication by SASL failed: nobody; connection closed'])
  await isValid()
})

test('AUTHENTICATION-41: a failed client can continue where that is allowed', async (t) => {
  const { open, isValid } = await serverWith(t, { allowSaslFailedClients: true }, slow)
  const client = await open()
  const { err, result } = await client.request(token('eve'))
  t.deepEqual([err, result], [ErrorCode.Ok, { op: 'sasl', token: null }])
  t.is((await client.request({ op: 'exists', path: '/', watch: false })).err, ErrorCode.Ok)
  await isValid()
})

test('a connection that is lost during its authentication does no harm', async (t) => {
  const { open, isValid } = await serverWith(t, {}, slow)
  const client = await open()
  void client.request(token('ann')).catch(() => {})
  client.destroy()
  t.is((await (await open()).request(token('ann'))).err, ErrorCode.Ok)
  await isValid()
})
