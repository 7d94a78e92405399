/** The log names clients that the admin server can't serve. */
import { readFileSync } from 'node:fs'
import { createConnection } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import { adminFor, ask } from '../../support/admin.js'
import type { LogLine } from '../../support/loggers.js'
import { authority, stranger } from '../../support/secured-server.js'
import { eventually } from '../../support/until.js'
import { run } from '../keys/keyed-server.js'
import { withSlashes } from '../../support/with-slashes.js'

const own = authority.issue('admin')
const secure = [
  `ssl.quorum.keyStore.location=${withSlashes(own)}`,
  `ssl.quorum.trustStore.location=${withSlashes(authority.trusted)}`,
  'admin.forceHttps=true',
]

async function open(t: ExecutionContext, settings: readonly string[]) {
  const { server } = await run(t, settings)
  const refusals: LogLine[] = []
  const warn = (fields: LogLine['fields'], message: string) =>
    void refusals.push({ level: 'warn', fields, message })
  const port = await adminFor(t, server, null, { debug() {}, info() {}, error() {}, warn })
  return { port, refusals }
}

/** Waits for the only refusal. */
async function refusal(t: ExecutionContext, refusals: readonly LogLine[]): Promise<LogLine> {
  t.true(await eventually(() => refusals.length > 0))
  t.is(refusals.length, 1)
  t.regex(String(refusals[0]!.fields['peer']), /^127\.0\.0\.1:\d+$/)
  return refusals[0]!
}

test('TLS on the admin port for plain text is named, and HTTP is answered', async (t) => {
  const { port, refusals } = await open(t, [])
  t.is((await ask(port, '/commands/ruok')).status, 200)
  await t.throwsAsync(ask(port, '/commands/ruok', { tls: { ca: readFileSync(authority.trusted) } }))
  t.regex((await refusal(t, refusals)).message, /it speaks TLS, and this port takes plain text$/)
})

test('HTTP on the admin port for TLS is named, and a health check is no refusal', async (t) => {
  const { port, refusals } = await open(t, secure)
  await new Promise<void>((resolve) => {
    const socket = createConnection({ port, host: '127.0.0.1' }, () => socket.end())
    socket.on('close', () => resolve()).resume()
  })
  await t.throwsAsync(ask(port, '/commands/ruok'))
  t.regex((await refusal(t, refusals)).message, /it speaks HTTP, and this port takes TLS$/)
})

test('a refused certificate on the admin port is logged with its subject', async (t) => {
  const { port, refusals } = await open(t, [...secure, 'admin.needClientAuth=true'])
  const [ca, cert] = [readFileSync(authority.trusted), readFileSync(stranger)]
  await t.throwsAsync(ask(port, '/commands/ruok', { tls: { ca, cert, key: cert } }))
  const { fields, message } = await refusal(t, refusals)
  t.is(fields['subject'], 'CN=bob')
  t.regex(message, /certificate is not accepted/)
})
