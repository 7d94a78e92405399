/** What a connection still reads and sends while it, or its session, is ending. */
import test from 'ava'
import { JuteWriter, writeRequest } from '../../src/core/wire/index.js'
import { asked, hex } from '../support/bad-input.js'
import { Bench } from '../support/bench.js'
import { create, exists } from '../support/requests.js'

const notification = -1

const endings = { 'a bad frame': hex('ffffffff'), 'an unknown operation': asked(9, 9999) }

for (const [what, bytes] of Object.entries(endings)) {
  test(`SERVICE-40: after ${what}, earlier writes still fire the connection’s watches`, (t) => {
    const bench = new Bench()
    bench.connect(1)
    bench.send(1, 1, exists('/a', true), create('/a'))
    bench.core.bytesReceived(1, bytes)
    bench.durable()
    t.deepEqual(
      bench.xids(1).filter((xid) => xid !== 9),
      [1, notification, 2],
    )
    t.deepEqual(bench.ended, [1])
  })

  test(`WATCHER-70: after ${what}, the watches of earlier reads end with the connection`, (t) => {
    const bench = new Bench()
    for (const id of [1, 2]) {
      bench.connect(id)
      bench.send(id, 1, exists('/set', true), create(`/${id}`), exists('/waiting', true))
      bench.core.bytesReceived(id, bytes)
      if (id === 2) bench.core.connectionClosed(id)
      bench.durable()
      t.is(bench.core.state.watches.total, 0)
    }
  })
}

test('SESSION-32: the requests of an expiring session are skipped whole, wherever their bytes are cut', (t) => {
  const writer = new JuteWriter()
  for (const xid of [1, 2]) writeRequest(writer, xid, create(`/node-${xid}`))
  const bytes = Buffer.from(writer.take())
  for (let cut = 1; cut < bytes.length; cut++) {
    const bench = new Bench()
    bench.connect(1)
    bench.wait(20_000)
    for (const part of [bytes.subarray(0, cut), bytes.subarray(cut)]) bench.core.bytesReceived(1, part)
    const { fault, splitter } = bench.core.connections.get(1)!.input
    t.deepEqual([fault, splitter!.buffered], ['', 0], `cut at ${cut}`)
    t.deepEqual(
      bench.logged.map(({ txn }) => txn.op),
      ['createSession', 'closeSession'],
    )
  }
})
