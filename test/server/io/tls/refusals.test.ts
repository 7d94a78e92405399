/** What the log and the client learn about a refused TLS connection. */
import { createConnection, type Socket } from 'node:net'
import { connect } from 'node:tls'
import test from 'ava'
import { resetSocket } from '../../../../src/base/io/reset-socket.js'
import { handshakeFault } from '../../../../src/server/io/tls/handshakes.js'
import type { LogLine } from '../../../support/loggers.js'
import { run } from '../../keys/keyed-server.js'
import { clientWith, isServed, secured, stranger } from '../../../support/secured-server.js'
import { eventually } from '../../../support/until.js'

const refusals = (lines: readonly LogLine[]): readonly LogLine[] =>
  lines.filter(({ message }) => message.startsWith('TLS connection refused: '))

for (const clientAuth of ['need', 'want'] as const)
  test(`with clientAuth=${clientAuth} a refused certificate is logged with address, subject and reason`, async (t) => {
    const { server, lines } = await run(t, [...secured, `ssl.clientAuth=${clientAuth}`])
    t.false(await isServed(server.securePort, stranger))
    t.true(await eventually(() => refusals(lines).length > 0))
    const { fields, message } = refusals(lines)[0]!
    t.is(fields['subject'], 'CN=bob')
    t.regex(String(fields['peer']), /^127\.0\.0\.1:\d+$/)
    t.regex(message, /certificate/)
  })

test('a health check that only connects is no refusal, whether it ends the connection or resets it', async (t) => {
  const { server, lines } = await run(t, secured)
  for (const end of [(socket: Socket) => socket.end(), (socket: Socket) => socket.destroy(), resetSocket])
    await new Promise<void>((resolve) => {
      const socket = createConnection({ port: server.securePort, host: '127.0.0.1' }, () => end(socket))
      socket.on('close', () => resolve()).resume()
    })
  t.false(await isServed(server.securePort, stranger))
  t.true(await eventually(() => refusals(lines).length > 0))
  t.is(refusals(lines).length, 1)
})

test('many refusals for one reason do not hide another reason', async (t) => {
  const { server, lines } = await run(t, secured)
  for (let i = 0; i < 8; i++) t.false(await isServed(server.securePort, stranger))
  t.false(await isServed(server.securePort))
  t.true(
    await eventually(() =>
      refusals(lines).some(({ message }) => message.endsWith('it shows no certificate')),
    ),
  )
  t.is(refusals(lines).filter(({ fields }) => fields['subject'] === 'CN=bob').length, 5)
})

test('a client without a certificate gets the alert of TLS that demands one', async (t) => {
  const { server } = await run(t, secured)
  const socket = connect({ ...clientWith(), port: server.securePort, host: '127.0.0.1' })
  const error = await new Promise<Error>((resolve) => socket.on('error', resolve))
  t.regex(error.message, /alert certificate required/)
})

test('a client with a refused certificate sees the end of TLS, and no reset', async (t) => {
  const { server } = await run(t, secured)
  const socket = connect({ ...clientWith(stranger), port: server.securePort, host: '127.0.0.1' })
  socket.on('secureConnect', () => socket.write('srvr'))
  const error = await new Promise<Error | undefined>((resolve) =>
    socket
      .on('error', resolve)
      .on('end', () => resolve(undefined))
      .resume(),
  )
  t.is(error, undefined)
})

test('a client whose versions of TLS are all too old is reported as such', async (t) => {
  const { server, lines } = await run(t, secured)
  const old = { minVersion: 'TLSv1', maxVersion: 'TLSv1.1', ciphers: 'ALL@SECLEVEL=0' } as const
  const socket = connect({ ...old, port: server.securePort, host: '127.0.0.1' })
  await new Promise((resolve) => socket.on('error', resolve))
  t.true(
    await eventually(() =>
      refusals(lines).some(({ message }) => /no version or cipher of TLS/.test(message)),
    ),
  )
})

test('a client’s alert about the server’s certificate is explained', (t) => {
  const fault = (reason: string) => handshakeFault(Object.assign(new Error('error:0A000418'), { reason }))
  t.regex(fault('tlsv1 alert unknown ca'), /doesn't accept this server's certificate \(unknown ca\)/)
  t.regex(fault('sslv3 alert certificate unknown'), /\(certificate unknown\)/)
  t.is(fault('bad record mac'), 'no TLS connection (bad record mac)')
})
