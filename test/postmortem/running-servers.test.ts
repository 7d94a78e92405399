/** `postmortem` with addresses: servers that agree under load, and those that don't. */
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { freePort } from '../../src/base/io/free-ports.js'
import { OwnEnsemble } from '../support/own-ensemble.js'
import { run } from './run-postmortem.js'

test('an ensemble whose clients write meanwhile has no finding', async (t) => {
  const ensemble = await OwnEnsemble.start(3)
  t.teardown(() => ensemble.remove())
  const addresses = ensemble.addresses.map(({ host, port }) => `${host}:${port}`).join()
  await using client = await connect(addresses)
  await client.create('/busy')
  let isWriting = true
  const writing = (async () => {
    while (isWriting) {
      await client.create('/busy/child', '', { ephemeral: true })
      await Promise.all([client.setData('/busy', ''), client.delete('/busy/child')])
    }
  })()
  for (let times = 0; times < 10; times++)
    t.regex((await run(addresses)).text, /^3 servers in agreement, \S+ leads; \d znodes compared/)
  isWriting = false
  await writing
})

test('a znode that one server lacks, servers of no ensemble, and a silent one are findings', async (t) => {
  await using one = await startServer()
  await using other = await startServer()
  await using client = await connect(one.address)
  await client.create('/only-here')
  const silent = `127.0.0.1:${await freePort()}`
  const { code, text } = await run(`${one.address},${other.address}`, silent)
  t.is(code, 1)
  t.true(text.includes(`${silent} does not answer\n`), text)
  t.true(text.includes(`${other.address} is standalone`), text)
  t.true(
    text.includes(
      `/only-here differs: ${one.address}: version 0 by 0x2, ACL version 0; ${other.address}: missing\n`,
    ),
    text,
  )
})

test('an ephemeral znode without its session is a finding', async (t) => {
  const ensemble = await OwnEnsemble.start(1, {}, { fourLetterWords: ['*'] })
  t.teardown(() => ensemble.remove())
  const [{ host, port }] = ensemble.addresses as [{ host: string; port: number }]
  await using client = await connect(`${host}:${port}`)
  await client.create('/held', '', { ephemeral: true })
  t.is((await run(String(port))).code, 0)
  ensemble.server(1).tree.get('/held')!.ephemeralOwner = 7n
  t.deepEqual(await run(String(port)), { code: 1, text: '/held outlives its session 0x7\n' })
})
