/** Clients that set a value on a server, and one that shows it. */
import test from 'ava'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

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
