/** The log tells who was refused or disconnected, of which session, and why; not more often than somebody can read. */
import test, { type ExecutionContext } from 'ava'
import { ConnectionClosedError } from '../../src/client/recorded-events.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { passwordOf } from '../../src/core/session/password.js'
import { formatHex } from '../../src/core/tree/zxid.js'
import { defaultConfig } from '../../src/server/config/config.js'
import type { LogLine } from '../support/loggers.js'
import { run } from './keys/keyed-server.js'
import { serveFor } from '../support/server.js'
import { eventually, until } from '../support/until.js'

/** Waits for a line with such a message, and returns its fields. */
async function fieldsOf(
  t: ExecutionContext,
  lines: readonly LogLine[],
  said: RegExp,
): Promise<LogLine['fields']> {
  const find = () => lines.find(({ message }) => said.test(message))
  t.true(
    await eventually(() => find() !== undefined),
    `${said} in ${lines.map(({ message }) => message).join('; ')}`,
  )
  return find()!.fields
}

test('a refused session is logged with its client and the reason', async (t) => {
  const { port, lines } = await serveFor(t)
  const gone = 0x1234n
  await (
    await connectClient({ port, sessionId: gone, passwd: passwordOf(gone) })
  ).closed
  const expired = await fieldsOf(
    t,
    lines,
    /^session refused: it has expired or was closed; connection closed$/,
  )
  t.is(expired['session'], formatHex(gone))
  t.regex(String(expired['peer']), /^127\.0\.0\.1:\d+$/)
  const { sessionId } = await connectClient({ port })
  await (
    await connectClient({ port, sessionId, passwd: Buffer.alloc(16) })
  ).closed
  t.is((await fieldsOf(t, lines, /^session refused: wrong password/))['session'], formatHex(sessionId))
})

test('a connection that its session no longer uses is logged with the new one', async (t) => {
  const { port, lines } = await serveFor(t)
  const { sessionId, passwd, closed } = await connectClient({ port, timeOut: 8000 })
  const again = await connectClient({ port, timeOut: 8000, sessionId, passwd })
  await closed
  const fields = await fieldsOf(
    t,
    lines,
    /^connection closed: its session has a new one from 127\.0\.0\.1:\d+$/,
  )
  t.is(fields['session'], formatHex(sessionId))
  again.destroy()
  t.is((await fieldsOf(t, lines, /^client disconnected without closing/))['session'], formatHex(sessionId))
})

test('an expired session is logged with its client, if it is still connected', async (t) => {
  const config = { ...defaultConfig(), tickTime: 50, minSessionTimeout: 100 }
  const { port, lines } = await serveFor(t, { config })
  const silent = await connectClient({ port, timeOut: 100 })
  await silent.closed
  const fields = await fieldsOf(t, lines, /^session expired: nothing from its client for 100 ms/)
  t.is(fields['session'], formatHex(silent.sessionId))
  t.regex(String(fields['peer']), /^127\.0\.0\.1:\d+$/)
})

test('each expiry is logged with its id and timeout, and without a cause that the server can’t know', async (t) => {
  const config = { ...defaultConfig(), tickTime: 50, minSessionTimeout: 100 }
  const { port, lines } = await serveFor(t, { config })
  const clients = await Promise.all(Array.from({ length: 12 }, () => connectClient({ port, timeOut: 700 })))
  for (const client of clients) client.destroy()
  const expired = () => lines.filter(({ message }) => message.startsWith('session expired'))
  await until('all have expired', () => expired().length === clients.length)
  t.deepEqual(
    new Set(expired().map(({ fields }) => fields['session'])),
    new Set(clients.map(({ sessionId }) => formatHex(sessionId))),
  )
  for (const { message } of expired()) t.regex(message, /no activity is known within its timeout of 700 ms/)
})

test('a throttled handshake is counted once, and logged', async (t) => {
  const { server, lines } = await run(t, [
    'connection_throttle_tokens=1',
    'connection_throttle_fill_time=9999999',
  ])
  await t.throwsAsync(connectClient({ port: server.port }), { instanceOf: ConnectionClosedError })
  t.is(server.core.context.metrics.rejected.value, 1)
  await fieldsOf(t, lines, /too many sessions are opened at once/)
})

test('a hundred clients that vanish take a few lines', async (t) => {
  const { port, lines } = await serveFor(t, { config: { ...defaultConfig(), maxClientCnxns: 0 } })
  const clients = await Promise.all(Array.from({ length: 100 }, () => connectClient({ port, timeOut: 8000 })))
  for (const client of clients) client.destroy()
  await fieldsOf(t, lines, /^client disconnected/)
  await Promise.all(clients.map(({ closed }) => closed))
  t.true(lines.filter(({ message }) => message.startsWith('client disconnected')).length <= 5)
})
