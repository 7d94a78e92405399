/** Clients that set a value on a server, and one that shows it. */
import test from 'ava'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { eachFrame, framed, Relay } from '../../support/relay.js'

test('VALUE-20, VALUE-22: a loop shows no older value again, and ends at the newest', async (t) => {
  await using server = await startServer()
  const [writer, reader] = await Promise.all([1, 2].map(() => connect(server.address)))
  await writer!.create('/config', '0')
  const shown: number[] = []
  const showing = (async () => {
    for await (const znode of reader!.watchData('/config')) {
      if (znode !== null) shown.push(Number(znode.data))
      if (shown.at(-1) === 60) return
    }
  })()
  for (let value = 1; value <= 60; value++) {
    if (value % 3 === 0) {
      await writer!.multi([{ delete: '/config' }, { create: '/config', data: String(value) }])
    } else await writer!.setData('/config', String(value))
    if (value === 30) {
      // The reader's session ends behind its back.
      const { id, password } = reader!.session
      await (await connect(server.address, { session: { id, password } })).close()
    }
  }
  await showing
  t.deepEqual(
    shown,
    shown.toSorted((a, b) => a - b),
  )
  t.is(new Set(shown).size, shown.length)
  await Promise.all([writer!.close(), reader!.close()])
})

test('CLIENT-40: a loop hears only of what it shows, also after another loop on its path has ended', async (t) => {
  await using server = await startServer()
  const frames: Buffer[] = []
  await using relay = await Relay.to(server.port, {
    answersTo: (client) =>
      eachFrame(
        (frame) => frames.push(frame) && client.write(framed(frame)),
        () => {},
        2 ** 20,
      ),
  })
  await using writer = await connect(server.address)
  await using reader = await connect(relay.address)
  await writer.multi([{ create: '/data' }, { create: '/list' }])
  const [values, lists] = [reader.watchData('/data'), reader.watchChildren('/list')]
  const events = reader.watch('/data')
  const event = events.next()
  await Promise.all([values.next(), lists.next()])
  await writer.create('/data/first')
  await event
  await events.return()
  const [value, list] = [values.next(), lists.next()]
  await reader.sync()
  frames.length = 0
  await writer.multi([{ create: '/data/child' }, { setData: '/list', data: 'x' }])
  await reader.sync()
  t.deepEqual(
    frames.filter((frame) => frame.readInt32BE(0) === -1),
    [],
  )
  await writer.multi([{ create: '/list/child' }, { setData: '/data', data: 'x' }])
  t.deepEqual([(await value).value?.data.toString(), (await list).value], ['x', ['child']])
})
