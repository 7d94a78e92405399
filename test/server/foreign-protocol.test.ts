/** Clients of other protocols are named in the log, on the port for plain text and on the one for TLS. */
import test from 'ava'
import { foreignProtocol } from '../../src/core/wire/foreign-protocol.js'
import { secured } from '../support/secured-server.js'
import { eventually } from '../support/until.js'
import { run, say } from './keys/keyed-server.js'

const text = (value: string): Buffer => Buffer.from(value, 'latin1')
const tlsHello = Buffer.from('1603010200010001fc0303', 'hex')

const strangers: readonly [bytes: Buffer, found: string][] = [
  [text('GET /metrics HTTP/1.1\r\n\r\n'), 'it speaks HTTP'],
  [text('PRI * HTTP/2.0\r\n\r\n'), 'it speaks HTTP'],
  [text('SSH-2.0-OpenSSH_9.2\r\n'), 'it speaks SSH'],
  [text('*1\r\n$4\r\nPING\r\n'), 'it speaks the protocol of Redis'],
  [text('PROXY TCP4 10.0.0.1 10.0.0.2 40000 2181\r\n'), 'it begins with a header of the PROXY protocol'],
  [Buffer.from('0d0a0d0a000d0a515549540a', 'hex'), 'it begins with a header of the PROXY protocol'],
  [Buffer.from('ffffffffffff00000000000000000001', 'hex'), 'it is a server that looks for an election port'],
  [text('RUOK\r\n'), String.raw`it begins with the text "RUOK\r\n"`],
]

test('a client of another protocol is named on the port for plain text, and jute.maxbuffer is not blamed', async (t) => {
  const { server, lines } = await run(t, [])
  const all = [...strangers, [tlsHello, 'it speaks TLS, and this port takes plain text'] as const]
  for (const [bytes, found] of all) {
    t.is(await say(server.port, bytes), '')
    const isNamed = () => lines.some(({ message }) => message.startsWith(`connection closed: ${found}`))
    t.true(await eventually(isNamed), `${found} in ${JSON.stringify(lines)}`)
  }
  t.false(lines.some(({ message }) => message.includes('jute.maxbuffer')))
})

test('a client of another protocol is named on the port for TLS', async (t) => {
  const { server, lines } = await run(t, secured)
  const greeting = Buffer.concat([Buffer.from([0, 0, 0, 45]), Buffer.alloc(45)])
  const all = [...strangers, [greeting, 'it speaks plain text'] as const]
  for (const [bytes, found] of all) {
    t.is(await say(server.securePort, bytes), '')
    const isNamed = () =>
      lines.some(
        ({ message, fields }) =>
          message.startsWith(`TLS connection refused: ${found}`) &&
          message.endsWith(', and this port takes TLS') &&
          String(fields['peer']).startsWith('127.0.0.1:'),
      )
    t.true(await eventually(isNamed), `${found} in ${JSON.stringify(lines)}`)
  }
})

test('a client of another protocol is named on a port for both TLS and plain text', async (t) => {
  const { server, lines } = await run(t, [...secured, 'client.portUnification=true'])
  for (const [bytes, found] of strangers) {
    t.is(await say(server.port, bytes), '')
    const isNamed = () => lines.some(({ message }) => message.startsWith(`connection closed: ${found}`))
    t.true(await eventually(isNamed), `${found} in ${JSON.stringify(lines)}`)
  }
})

test('an empty first frame, and bytes without a meaning, are no greeting of a client', async (t) => {
  const { server, lines } = await run(t, [])
  for (const [bytes, found] of [
    ['00000000', /its first frame is no client's greeting: .*found 0 bytes/],
    ['7f010203', /it begins with the bytes 7f010203, and this port takes ZooKeeper's client protocol/],
  ] as const) {
    t.is(await say(server.port, Buffer.from(bytes, 'hex')), '')
    t.true(await eventually(() => lines.some(({ message }) => found.test(message))), JSON.stringify(lines))
  }
})

test('the greeting of a client is no other protocol', (t) => {
  t.is(foreignProtocol(Buffer.from('0000002d0000000000000000', 'hex')), undefined)
})
