/** Other clients don't notice the marks of writes through a lock (LOCK-23). */
import { resolve } from 'node:path'
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { curatorCommand, python, run } from './stock.js'
import { ifInstalled } from '../support/skips.js'

/** A lock and a leader that have written, each with a client that waits. */
async function written() {
  const server = await startServer()
  const client = await connect(server.address)
  const lock = await client.lock('/jobs/nightly', { name: 'ann' })
  const leader = await client.lead('/jobs/leader', 'ann')
  await lock.multi([{ create: '/report' }])
  await leader.multi([{ setData: '/report', data: 'new' }])
  const waiting = [client.lock('/jobs/nightly', { name: 'bob' }), client.lead('/jobs/leader', 'bob')]
  for (const each of waiting) each.catch(() => {})
  for (const folder of ['/jobs/nightly', '/jobs/leader'])
    for await (const names of client.watchChildren(folder))
      if (names!.filter((name) => /-(lock|latch)-\d+$/.test(name)).length === 2) break
  return {
    client,
    address: server.address,
    async [Symbol.asyncDispose]() {
      await client.close()
      await server.stop()
    },
  }
}

const withCurator = ifInstalled(curatorCommand !== undefined, 'Curator', test)
withCurator('LOCK-23: Curator lists the holder and who waits, and no mark', async (t) => {
  await using set = await written()
  const [program, ...args] = curatorCommand!
  const source = resolve('test/interop/CuratorParticipants.java')
  const { output } = await run(program!, [...args, source, set.address, '/jobs/nightly', '/jobs/leader'])
  const lines = output.split('\n').filter((line) => /^(lock|group) /.test(line))
  t.deepEqual(
    lines.map((line) => line.replace(/_c_.*-lock-\d+$/, 'znode')),
    ['lock /jobs/nightly/znode', 'lock /jobs/nightly/znode', 'group ann true', 'group bob false'],
    output,
  )
})

const withKazoo = ifInstalled(python !== undefined, 'kazoo', test)
withKazoo('LOCK-23: kazoo lists the holder and who waits, and no mark', async (t) => {
  await using set = await written()
  const program = resolve('test/interop/kazoo_contenders.py')
  const { output } = await run(python!, [program, set.address, '/jobs/nightly'])
  t.is(output, "['ann', 'bob']\n")
})
