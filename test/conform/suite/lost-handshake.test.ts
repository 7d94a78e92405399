/** A server that loses a handshake at times violates one rule, whichever case it hits. */
import test from 'ava'
import { hello } from '../../../src/conform/suite/bytes/by-hand.js'
import { runExchange } from '../../../src/conform/suite/bytes/run-exchange.js'
import { startFaultyServer } from '../../support/faulty-server.js'

test('SERVICE-10: an unanswered handshake violates the rule of a case of bytes only if that case has its own', async (t) => {
  const server = await startFaultyServer({ drops: (_, op) => op === 'connect' })
  t.teardown(() => server.stop())
  const address = { host: '127.0.0.1', port: server.port }
  const usual = { rule: 'WIRE-22', title: 'own' }
  const [ofUsual, ofOwn] = await Promise.all(
    [usual, { ...usual, hello: hello({ old: true }) }].map((each) => runExchange(address, each, 200)),
  )
  t.like(ofUsual!.wrong, { code: 'unanswered connect', rule: 'SERVICE-10' })
  t.like(ofOwn!.wrong, { code: 'unanswered connect', rule: undefined })
})
