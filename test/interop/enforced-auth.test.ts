/**
 * WIRE-58 on this server and, where it is installed, on Apache ZooKeeper: what both answer a client that has not proved
 * what `enforce.auth.schemes` asks for.
 */
import test from 'ava'
import { startServer } from '../../src/server/io/embedded-server.js'
import { isApacheInstalled, startApache } from './apache.js'
import { ask, buffer, headerOf, hello, int, no, ping, talk } from './bytes.js'
import { skipMissing } from '../support/skips.js'

const get = ask(7, 4, buffer('/'), no)
const prove = (scheme: string) => ask(6, 100, int(0), buffer(scheme), buffer('ann:secret'))

/** Requests after the handshake. */
const requests: Readonly<Record<string, readonly Buffer[]>> = {
  getData: [get],
  'two requests': [get, get],
  ping: [ping],
  closeSession: [ask(7, -11)],
  whoAmI: [ask(7, 107)],
  'an unknown type': [ask(7, 999)],
  'a record that is none': [ask(7, 4)],
  'sasl, then getData': [ask(6, 102, buffer('')), get],
  'auth by address, then getData': [prove('ip'), get],
  'auth by an unknown scheme': [prove('nosuch'), get],
  'auth by digest, then getData and closeSession': [prove('digest'), get, ask(8, -11)],
}

/** Each reply's xid and error, and whether the server closed the connection. */
async function answers(port: number): Promise<Record<string, unknown>> {
  const all: Record<string, unknown> = {}
  for (const [name, frames] of Object.entries(requests)) {
    const { frames: heard, closed } = await talk(port, [hello(), ...frames], 10)
    const replies = heard.slice(1).map(headerOf)
    all[name] = [closed, ...replies.map(({ xid, zxid, err }) => (err === 0 ? [xid, err] : [xid, err, zxid]))]
  }
  return all
}

const refused = (xid: number) => [true, [xid, -124, 0n]]
const expected = {
  getData: refused(7),
  'two requests': refused(7),
  ping: refused(-2),
  closeSession: refused(7),
  whoAmI: refused(7),
  'an unknown type': refused(7),
  'a record that is none': refused(7),
  'sasl, then getData': [true, [6, 0], [7, -124, 0n]],
  'auth by address, then getData': [true, [6, 0], [7, -124, 0n]],
  'auth by an unknown scheme': [true, [6, -115, 0n]],
  'auth by digest, then getData and closeSession': [true, [6, 0], [7, 0], [8, 0]],
}

test('WIRE-58: every request of an unauthenticated client is refused, on zoospec', async (t) => {
  const config = { 'enforce.auth.enabled': true, 'enforce.auth.schemes': 'digest' }
  const server = await startServer({ config })
  t.teardown(() => server.stop())
  t.deepEqual(await answers(server.port), expected)
})

if (!isApacheInstalled) {
  skipMissing('WIRE-58', 'zookeeper')
} else {
  test('WIRE-58: every request of an unauthenticated client is refused, on Apache ZooKeeper', async (t) => {
    const apache = await startApache(undefined, ['enforce.auth.enabled=true', 'enforce.auth.schemes=digest'])
    t.teardown(() => apache.stop())
    t.deepEqual(await answers(apache.port), expected)
  })
}
